package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.queue.spi.client.InheritedSend;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The parked messages as transactions and ordered sends see them. The default methods are those of
 * a node that is alone, and so parks nothing.
 */
public interface ParkedSends {

    ParkedSends NONE = new ParkedSends() {};

    /** Returns whether parked sends wait, which later ones must not overtake. */
    default boolean isAhead(String target) {
        return false;
    }

    /** Offers a batch to the owner of a shared queue, unless parked sends are ahead of it. */
    default CompletableFuture<List<SendOutcome>> offer(SendBatch batch) {
        throw new IllegalStateException("a node that is alone shares no queue");
    }

    /** Stores a send for a shared queue on this node, which forwards it. */
    default CompletableFuture<SendReceipt> park(String target, SendBatch.Item item) {
        throw new IllegalStateException("a node that is alone shares no queue");
    }

    /** Throws the owner's refusal of an earlier message that still waits here. */
    default void checkRoom(String target) {}

    /** Throws if a queue is known to be full and to have only orphans. */
    default void checkOrphans(String target) {}

    /** Announces an additional copy. If a refused message is ahead of it, the queue ends. */
    default void expectAdditional(String target) {}

    /**
     * Throws if a queue is replicated and has no leader, so that a message would stay on this disk
     * alone.
     *
     * @param waits true to wait for an election
     */
    default void checkMajority(String target, boolean waits) {}

    /** Throws if a queue exists or may exist, and this node knows no owner of it. */
    default void checkOwner(String target) {}

    /**
     * Forwards the messages that a transaction has stored, and waits while their owners take them.
     */
    default void forward(Collection<String> targets) {}

    /**
     * Returns those of some messages that wait here, each with its queue.
     *
     * @param all the messages that count if their queue is or may be replicated
     * @param ordered those of them that count for any queue
     */
    default Map<Ulid, String> unconfirmed(Supplier<Set<Ulid>> all, Supplier<Set<Ulid>> ordered) {
        return Map.of();
    }

    /**
     * Returns the queues that are or may be replicated, and for which commits from before this
     * node's start wait and were not {@linkplain #takeInherited taken}.
     */
    default List<String> inherited() {
        return List.of();
    }

    /**
     * Passes the messages of those commits to a reader in order. They are taken unless it throws.
     */
    default void takeInherited(String target, Consumer<Iterator<InheritedSend>> reader) {}

    /**
     * Gives the messages to their queues, even to full ones, because the node leaves. It blocks for
     * a moment.
     */
    default void handOver() {}

    /** Lets the messages of commits enter their replicated queues, even full ones. */
    default void forceCommits() {}

    /** Returns those of some messages that wait here for a queue that is or may be replicated. */
    default Set<Ulid> waiting(String target, Set<Ulid> messages) {
        return Set.of();
    }
}
