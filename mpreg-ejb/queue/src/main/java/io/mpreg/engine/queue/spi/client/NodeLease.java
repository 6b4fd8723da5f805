package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.queue.Refusal;
import java.util.BitSet;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The deliveries of one block of a stream. Each has a <i>place</i>, counted from 0, and its id is
 * the {@link #idPrefix} with the sum of {@link #firstNumber} and that place.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface NodeLease {

    String idPrefix();

    long firstNumber();

    /** Returns the places that have a delivery, in a new set. */
    BitSet places();

    /**
     * Acknowledges the deliveries at some of the {@link #places}.
     *
     * @return the places of those that this call has settled, once that is durable
     */
    CompletionStage<BitSet> ack(BitSet places);

    /**
     * Returns the deliveries at some of the {@link #places} as objects of their own, for anything
     * but their acknowledgement. It lacks those that {@link #ack} has settled without one.
     */
    Stream<NodeDelivery> expand(BitSet places);

    /** Returns the deliveries to their queue, because no listener gets them. */
    default void release() {
        expand(places()).forEach(delivery -> delivery.nack(Refusal.release()));
    }
}
