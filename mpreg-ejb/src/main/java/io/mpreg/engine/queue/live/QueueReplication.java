package io.mpreg.engine.queue.live;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated queues of a cluster, as one node sees them. Such a queue is a {@link LiveQueue} on
 * the node that leads it. The default methods are those of a node that is alone.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #create} and {@link #delete} block.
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

    /** Returns the names of all replicated queues. */
    default Set<String> names() {
        return Set.of();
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

    /** Returns the user or application that made each replicated queue. */
    default List<String> makers() {
        return List.of();
    }

    /** Creates a queue at the leader of its group; returns false if it exists. */
    default boolean create(String name, QueueSettings settings, String maker) {
        throw MpregRequestException.field(
                "replicas",
                "queue '"
                        + name
                        + "' needs "
                        + settings.replicas()
                        + " nodes, but this node is in no cluster; set mpreg.cluster.seeds, or ask for 1");
    }

    /** Deletes a queue; returns false unless this node leads it. */
    default boolean delete(String name) {
        return false;
    }

    /** Returns the definition of a queue in this node's replica, which may be behind. */
    default Optional<StoredQueue> definition(String name) {
        return Optional.empty();
    }
}
