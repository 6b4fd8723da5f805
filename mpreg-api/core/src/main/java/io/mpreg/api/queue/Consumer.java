package io.mpreg.api.queue;

import io.mpreg.api.Registration;
import io.mpreg.api.stream.StreamStart;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The handle of a registered consumer.
 *
 * <p>A closed consumer gets no more deliveries. Deliveries that its listener already has can still
 * be settled within the queue's acknowledgement timeout, and go to no other consumer meanwhile.
 * Messages addressed to all consumers stop waiting for it.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.1
 */
public interface Consumer extends Registration {

    /** Returns the queue it consumes from. */
    String queue();

    /**
     * Returns where its group stood in a stream when the consumer was started: at {@link
     * ConsumerSpec#from()} if the group was new. Empty for a queue that is no stream, and while the
     * consumer waits for its node.
     */
    default Optional<StreamStart> start() {
        return Optional.empty();
    }

    /**
     * Returns whether its group may lack messages from before this consumer's start or last
     * reconnection: the group was deleted as unused, or was a full orphan. Only the first consumer
     * after a deletion is told. A {@linkplain io.mpreg.api.MpregClient#declarations declared} group
     * has no such gap.
     *
     * @since 0.6
     */
    default boolean truncated() {
        return false;
    }

    /**
     * Allows that many more unsettled deliveries, beyond its prefetch.
     *
     * @param deliveries at least 1
     */
    void request(int deliveries);

    /**
     * Returns a stage that completes when the consumer is closed or replaced, or ends with its
     * client or node. The stage fails with {@link io.mpreg.api.ErrorCode#NOT_FOUND} if the queue is
     * deleted, and with {@link io.mpreg.api.ErrorCode#CONFLICT} if the consumer is disconnected or
     * displaced; the consumer is then not restored, even by a reconnection.
     *
     * <p>Dependent actions run on a listener thread or on the thread that ends the consumer.
     */
    default CompletionStage<Void> ended() {
        return new CompletableFuture<>();
    }
}
