package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.Refusal;
import io.mpreg.concurrent.Futures;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A delivery to a {@link NodeConsumer}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface NodeDelivery extends Delivery<Object> {

    /** Returns whether the delivery was settled or has timed out, as far as this node knows. */
    boolean isSettled();

    /** Returns the time that its queue allows for a settlement, without any extension. */
    Duration ackTimeout();

    /** Rejects the delivery, with or without an exception. */
    CompletionStage<Boolean> reject(Refusal refusal, Optional<ExceptionText> exception);

    @Override
    default CompletionStage<Boolean> nack(Refusal refusal) {
        return reject(refusal, Optional.empty());
    }

    @Override
    default CompletionStage<Boolean> nack(Refusal refusal, ExceptionText exception) {
        return reject(refusal, Optional.of(exception));
    }

    /** Drops a large payload from the heap, if this node can read it again on demand. */
    default void unload() {}

    /** Drops a large payload from the heap, because the listener will not ask for it again. */
    default void discardPayload() {
        unload();
    }

    /**
     * Tells the queue that the delivery waits in a buffer before its listener. Call it within
     * {@link DeliverySink#onDelivery}.
     *
     * @return true if the queue has a rate, and holds later deliveries back until this one has
     *     {@link #passed} or is settled
     */
    boolean buffer();

    /** Tells the queue that the listener has had a buffered delivery. */
    void passed();

    /**
     * Acknowledges a batch that begins with this delivery; call it through {@link #ackAll}. The
     * default acknowledges each delivery singly.
     */
    default CompletionStage<BitSet> ackBatch(List<? extends NodeDelivery> batch) {
        List<CompletableFuture<Boolean>> acks =
                batch.stream().map(one -> one.ack().toCompletableFuture()).toList();
        return Futures.allOf(acks)
                .thenApply(
                        all -> {
                            BitSet settled = new BitSet(acks.size());
                            for (int i = 0; i < acks.size(); i++) {
                                settled.set(i, acks.get(i).join());
                            }
                            return settled;
                        });
    }

    /**
     * Acknowledges deliveries of any queues.
     *
     * @return the indexes of the deliveries that this call settled, once all are durable; fails if
     *     one cannot be stored
     */
    static CompletionStage<BitSet> ackAll(List<? extends NodeDelivery> batch) {
        return batch.isEmpty()
                ? CompletableFuture.completedFuture(new BitSet())
                : batch.get(0).ackBatch(batch);
    }
}
