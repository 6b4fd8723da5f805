package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.spi.ReplicaSettings;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated queues of a cluster, as one node sees them. Such a queue is a {@link LiveQueue} on
 * the node that leads its group. The default methods are those of a node that is alone.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #chooseGroup} and {@link #remove} block.
 */
public interface QueueReplication {
    /** The replication of a node that is alone. */
    QueueReplication NONE = new QueueReplication() {};

    /** Returns whether a queue of this name is replicated, with or without a leader. */
    default boolean exists(String name) {
        return false;
    }

    /** Returns the leader of a queue; empty during an election, and without a majority. */
    default Optional<Member> leader(String name) {
        return Optional.empty();
    }

    /** Returns the leader of a group, if it has one. */
    default Optional<Member> leaderOf(String group) {
        return Optional.empty();
    }

    /**
     * Adds a listener for the names of queues that appear, vanish or change their leader. It must
     * not block.
     */
    default void watch(Consumer<String> listener) {}

    /** Returns a queue if this node leads it. */
    default @Nullable LiveQueue find(String name) {
        return null;
    }

    /** Returns the queues that this node leads. */
    default Collection<LiveQueue> all() {
        return List.of();
    }

    /**
     * Returns the queues of a name in the groups that this node leads, by group, whatever the
     * registry says of them.
     */
    default Map<String, LiveQueue> hosted(String name) {
        return Map.of();
    }

    /** Returns, once, the queues that the replicas on this node had at its start, by group. */
    default Map<String, List<StoredQueue>> restored() {
        return Map.of();
    }

    /** Returns the number of running nodes, each of which can hold a replica. */
    default int nodes() {
        return 1;
    }

    /** Returns a group for a new queue, which is founded if necessary. */
    default String chooseGroup(String name, int replicas) {
        throw MpregRequestException.field(
                "replicas",
                "queue '"
                        + name
                        + "' needs "
                        + replicas
                        + " nodes, but this node is in no cluster; set mpreg.cluster.seeds, or ask for 1");
    }

    /** Throws if a queue cannot have a fixed number of replicas now. */
    default void admitNumber(String name) {}

    /** Returns whether a group has a queue. It fails unless this node leads it and has read it. */
    default CompletableFuture<Boolean> has(String group, String name) {
        return CompletableFuture.completedFuture(false);
    }

    /** Stores a queue in a group that this node leads; the result is false if it is there. */
    default CompletableFuture<Boolean> create(String group, StoredQueue queue) {
        return CompletableFuture.completedFuture(false);
    }

    /**
     * Removes a queue that this node leads, with its messages. If it is open, its consumers learn
     * that it is deleted.
     */
    default void remove(String group, LiveQueue queue) {}

    /** Puts a queue in the place of the closed one that it was rebuilt from. */
    default void reopen(String group, LiveQueue rebuilt) {}

    /**
     * Returns whether a new queue can get three replicas, as it can in a group that misses one
     * node.
     */
    default boolean takesThree() {
        return false;
    }

    /** Returns the number of replicas that the settings give a new queue now. */
    default int replicas(ReplicaSettings settings, String queue) {
        return settings.isAuto(queue) && takesThree() ? 3 : settings.replicas(queue, nodes());
    }
}
