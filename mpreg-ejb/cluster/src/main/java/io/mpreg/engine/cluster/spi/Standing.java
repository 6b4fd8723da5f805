package io.mpreg.engine.cluster.spi;

import java.util.Map;
import java.util.Set;

/**
 * This node's knowledge of its cluster. A view says who answers now; only the standing says whether
 * that is everybody.
 *
 * <p><b>Threads.</b> Thread-safe. No method blocks.
 */
public interface Standing extends Freshness {

    /**
     * Returns whether this node would know it if it were forgotten. It is cheap enough for each
     * step.
     */
    default Belonging belonging() {
        return Belonging.SURE;
    }

    /** Returns the ids of all nodes of the cluster, running or not, this one included. */
    Set<String> nodes();

    /** Returns the release that each node in the registry is known to have reached. */
    default Map<String, ReleaseLevel> releases() {
        return Map.of();
    }

    /**
     * Returns the nodes of which the cluster needs a majority, running or not; none while this node
     * knows of no registry.
     */
    default Set<String> voters() {
        return nodes();
    }

    /** Returns the votes of the cluster as they are now. */
    default Quorum quorum() {
        return Quorum.of(voters());
    }

    /**
     * Returns whether a majority may be serving without this node. Its nodes may just as well be
     * down, so this node makes way for them, and goes on with its own work.
     */
    default boolean mayBeOutvoted() {
        return !isCurrent() && (quorum().isSeated() || quorum().isMajority(away()));
    }

    /** Returns the nodes that are not in the view. They may hold what no member has. */
    Set<String> away();

    /** Returns the nodes that are away without an orderly stop. A listing names them as silent. */
    default Set<String> missing() {
        return away();
    }

    /** Returns the nodes without those that have stopped in order, and have long stayed away. */
    default Set<String> expected() {
        return nodes();
    }

    /** Returns whether a node is away after an orderly stop. */
    default boolean hasStopped(String node) {
        return away().contains(node) && !missing().contains(node);
    }
}
