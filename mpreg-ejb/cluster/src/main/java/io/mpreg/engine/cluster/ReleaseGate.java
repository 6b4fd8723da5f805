package io.mpreg.engine.cluster;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import java.lang.System.Logger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The release level of the cluster, as this node knows it. A feature asks here before it sends or
 * stores anything that an older release would misread. The level never falls, so a positive answer
 * stays true. A node without a cluster has no gate and all features.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public final class ReleaseGate {
    private static final Logger LOG = System.getLogger(ReleaseGate.class.getName());

    private final Cluster cluster;
    private volatile ReleaseLevel level = ReleaseLevel.PREVIOUS;

    ReleaseGate(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the level. A node that is not current may not have heard of a raise. */
    public ReleaseLevel level() {
        return level;
    }

    /** Returns whether all nodes, present and future, run a release or a later one. */
    public boolean hasReached(ReleaseLevel needed) {
        return !level.isBelow(needed);
    }

    /**
     * Refuses a feature until the cluster has reached a level.
     *
     * @param feature the subject of the message, such as {@code the field 'kind'}
     * @throws MpregException {@code UNAVAILABLE}, with the nodes that hold the level back
     */
    public void require(ReleaseLevel needed, String feature) {
        ReleaseLevel present = level;
        if (present.isBelow(needed)) {
            List<String> nodes = nodesBelow(needed);
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE,
                    feature
                            + " needs the release level "
                            + needed
                            + ", and the cluster is at "
                            + present
                            + (nodes.isEmpty()
                                    ? "; try again when the registry has a leader and all nodes have joined it"
                                    : "; upgrade and start the nodes "
                                            + nodes
                                            + ", or run 'mpreg node forget' for those that are gone for good"),
                    Map.of("nodes", nodes, "uncertain", false));
        }
    }

    /** Returns the nodes, running or not, that are not known to have reached a release, sorted. */
    public List<String> nodesBelow(ReleaseLevel needed) {
        Map<String, ReleaseLevel> nodes = new TreeMap<>(cluster.standing().releases());
        cluster.members().forEach(member -> nodes.put(member.node(), cluster.release(member)));
        nodes.values().removeIf(release -> !release.max(level).isBelow(needed));
        return List.copyOf(nodes.keySet());
    }

    /** Takes the level from the registry's copy on the disk, before the cluster starts. */
    public synchronized void restore(ReleaseLevel stored) {
        level = level.max(stored);
    }

    /** Takes a level that the registry has got. A lower one has no effect. */
    public synchronized void raise(ReleaseLevel next) {
        if (level.isBelow(next)) {
            level = next;
            LOG.log(
                    Logger.Level.INFO,
                    "the cluster has reached the release level {0}; older nodes can no longer join it",
                    next);
        }
    }
}
