package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.cache.region.RegionDefinition;
import java.util.Comparator;

/**
 * The definition of a region with its identity in the cluster.
 *
 * @param time the hybrid clock at its creation
 * @param node the id of the node that created it
 */
public record DatedDefinition(RegionDefinition definition, long time, String node) {
    /** The order in which rival definitions win: configured ones first, then older ones. */
    public static final Comparator<DatedDefinition> PRECEDENCE =
            Comparator.<DatedDefinition, Boolean>comparing(one -> !one.definition.configured())
                    .thenComparingLong(DatedDefinition::time)
                    .thenComparing(DatedDefinition::node);

    public String name() {
        return definition.name();
    }

    /** Returns a hash that is equal on all nodes. */
    public long fingerprint() {
        return (31 * time + node.hashCode()) * (2L * name().hashCode() + 1);
    }
}
