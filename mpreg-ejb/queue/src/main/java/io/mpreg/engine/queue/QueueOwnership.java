package io.mpreg.engine.queue;

import io.mpreg.engine.cluster.spi.DefinitionGate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node's part in the ownership of its cluster's queues. The default methods are those of a node
 * that is alone.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface QueueOwnership {

    /**
     * A change of a queue's number of replicas that has not ended.
     *
     * @param obstacle the reason for which its last attempt has failed; empty for none
     */
    record PendingReplicas(int wanted, String obstacle) {}

    /** Returns the queues that no member owns or leads, sorted. */
    default List<String> ownerless() {
        return List.of();
    }

    /** Returns the reason why no node serves one of these, with the remedy. */
    default String whyOwnerless(String queue) {
        return "";
    }

    /** Returns the queues without replicas that a member owns, sorted. */
    default List<String> ownedBy(String node) {
        return List.of();
    }

    /**
     * Gives the queues of a node that is gone for good to the members, where they start empty, and
     * returns their names. No transaction waits for its holds any more. It blocks.
     */
    default List<String> replaceOwner(String node) {
        return List.of();
    }

    /** Returns whether the registry of the cluster lacks this node's definition of a queue. */
    default boolean isProvisional(String name) {
        return false;
    }

    /** Tells the other members not to hand their queues to this node, which is about to stop. */
    default void announceLeaving() {}

    /** Tells the other members whether this node's disk can take their queues. */
    default void announceSpace(boolean usable) {}

    /**
     * Gives this node's queues to the other members, and takes none of theirs. It blocks for a
     * bounded time.
     */
    default void handOver() {}

    /**
     * Sets whether the hand-over goes on, without a limit of time, until this node has no queue.
     */
    default void drain(boolean now) {}

    /**
     * Returns the queues that this node has not handed over, each with the reason for its last
     * failure or an empty text.
     */
    default Map<String, String> unmoved() {
        return Map.of();
    }

    /**
     * Returns the queues that are held back because they stem from an old data folder, each with
     * the remedy.
     */
    default Map<String, String> heldBack() {
        return Map.of();
    }

    /** Lets those queues go on. It blocks. */
    default void releaseHeldBack() {}

    /** Returns the change of a queue's number of replicas, if one is pending. */
    default Optional<PendingReplicas> replicaChange(String name) {
        return Optional.empty();
    }

    /** Takes the queues of other members again after {@link #handOver}. */
    default void stay() {}

    /** Returns the gate of the messages that need all bindings of the cluster. */
    default Optional<DefinitionGate> gate() {
        return Optional.empty();
    }
}
