package io.mpreg.api.replica;

import java.util.List;
import java.util.Optional;

/**
 * The replicas of a cluster's queues. A command returns when the new placement is stored; the data
 * follows while the queues serve.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#FORBIDDEN} for a command without the operator
 * role, {@link io.mpreg.api.ErrorCode#UNAVAILABLE} while a group has no leader.
 *
 * @since 0.2
 */
public interface ReplicaClient {
    /** Returns all groups, sorted by id. */
    List<ReplicaGroup> groups();

    /**
     * Moves a queue, with the other queues of its group, and returns the group's id.
     *
     * @param leader the node that is to lead; empty for any
     */
    String place(String queue, List<String> nodes, Optional<String> leader);

    /** Moves all replicas of a node, running or not, to other nodes, and returns their number. */
    int replace(String node);

    /**
     * Evens out replicas and leaders over the running nodes, and returns the number of groups that
     * change.
     */
    int rebalance();
}
