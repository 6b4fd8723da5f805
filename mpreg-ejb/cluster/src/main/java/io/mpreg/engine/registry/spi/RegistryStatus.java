package io.mpreg.engine.registry.spi;

import java.util.List;
import java.util.Optional;

/**
 * The registry as one node sees it.
 *
 * @param id the registry's id; empty until the node has joined one
 * @param index the log index of the last change that the node has
 * @param provisional the number of the node's definitions and deletions that the registry does not
 *     have yet
 * @param obstacle what keeps the node from being current, and the remedy; empty if it is current
 * @param nodes all nodes that the cluster knows, by id
 * @param level the cluster's release level
 * @param heldBackBy the nodes, running or not, that keep the level below this node's release
 * @param takeover the nodes of a pair; none in another cluster
 */
public record RegistryStatus(
        String id,
        Optional<String> leader,
        List<String> voters,
        long index,
        boolean current,
        int provisional,
        String obstacle,
        List<Node> nodes,
        String level,
        List<String> heldBackBy,
        List<PairNode> takeover) {
    /** The states of a node. */
    public enum State {
        /** It is a member, and holds a lease. */
        CURRENT,
        /** It is a member, and is not known to hold a lease. */
        BEHIND,
        /** It is a member, and has announced its stop. */
        STOPPING,
        /** It has stopped in order. */
        STOPPED,
        /** It has left without a word. */
        AWAY
    }

    /**
     * A node of the cluster.
     *
     * @param index the log index that it is known to have; 0 if none is known
     */
    public record Node(String node, State state, long index) {}
}
