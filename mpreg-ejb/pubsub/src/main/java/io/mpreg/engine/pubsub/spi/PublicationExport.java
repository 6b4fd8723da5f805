package io.mpreg.engine.pubsub.spi;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.route.Target;
import io.mpreg.engine.route.UnifiedMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The publisher's port to other clusters.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public interface PublicationExport {

    /**
     * Sends an unguaranteed message without blocking, and returns the number of target clusters.
     *
     * @param targets the targets of its route
     */
    int forward(Caller publisher, UnifiedMessage message, List<Target> targets);

    /**
     * Chooses the target clusters of a guaranteed message; empty if it has none.
     *
     * @throws io.mpreg.api.MpregRequestException if they cannot make up its quorum
     */
    Optional<Shipment> plan(Caller publisher, UnifiedMessage message, int acks);

    /**
     * Returns whether a publisher stands for another cluster. Its copies for a queue without an
     * owner are parked, because a refusal would hold up all messages of that cluster.
     */
    boolean isArrival(Caller publisher);

    /** The way of one guaranteed message to its target clusters. */
    interface Shipment {
        int clusters();

        /** Reports a failed write for each link queue that this node knows to be full. */
        void checkRoom(BiConsumer<String, CompletableFuture<?>> refusals);

        /**
         * Writes to each link queue that lacks the message, even beyond its limit. It reports these
         * writes, and returns a future that completes when the quorum, if any, is reached.
         */
        CompletableFuture<?> store(
                Predicate<String> lacking, BiConsumer<String, CompletableFuture<?>> writes);
    }
}
