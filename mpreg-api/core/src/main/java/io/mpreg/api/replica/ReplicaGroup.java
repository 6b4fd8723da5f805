package io.mpreg.api.replica;

import java.util.List;
import java.util.Optional;

/**
 * A set of replicas with one log, which several queues share.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param size the number of replicas that the group should have
 * @param leader the node that serves the queues; empty during an election and without a majority
 * @param term the number of the last election
 * @param nodes the nodes that have a replica
 * @param behind the nodes whose replicas are silent or catching up
 * @param movingTo the nodes after the move that is under way; otherwise empty
 * @param queues the queues that the caller may see
 * @since 0.2
 */
public record ReplicaGroup(
        String id,
        int size,
        Optional<String> leader,
        int term,
        List<String> nodes,
        List<String> behind,
        List<String> movingTo,
        List<String> queues) {
    public ReplicaGroup {
        nodes = List.copyOf(nodes);
        behind = List.copyOf(behind);
        movingTo = List.copyOf(movingTo);
        queues = List.copyOf(queues);
    }

    /**
     * Returns whether the group has a leader and all its replicas, and none is behind or moving.
     */
    public boolean isHealthy() {
        return leader.isPresent() && nodes.size() == size && behind.isEmpty() && movingTo.isEmpty();
    }
}
