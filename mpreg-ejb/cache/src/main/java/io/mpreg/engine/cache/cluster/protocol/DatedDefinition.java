package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.engine.cache.region.RegionDefinition;
import java.util.Comparator;

/**
 * The definition of a region with its identity in the cluster.
 *
 * @param time the hybrid clock at its creation
 * @param node the id of the node that created it
 * @param provisional whether it was made apart from the cluster, which may have another one
 */
public record DatedDefinition(
        RegionDefinition definition, long time, String node, boolean provisional) {
    /**
     * The order in which rival definitions win: the cluster's, then configured ones, then older
     * ones.
     */
    public static final Comparator<DatedDefinition> PRECEDENCE =
            Comparator.<DatedDefinition, Boolean>comparing(DatedDefinition::provisional)
                    .thenComparing(one -> !one.definition.configured())
                    .thenComparingLong(DatedDefinition::time)
                    .thenComparing(DatedDefinition::node);

    public String name() {
        return definition.name();
    }

    /** Returns this definition as one of the cluster. */
    public DatedDefinition confirmed() {
        return new DatedDefinition(definition, time, node, false);
    }

    /** Returns a hash that is equal on all nodes. */
    public long fingerprint() {
        return (31 * time + node.hashCode()) * (2L * name().hashCode() + 1);
    }
}
