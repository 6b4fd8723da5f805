package io.mpreg.engine.session.queue;

import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.queue.spi.client.NodeLease;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A lease as its session remembers it, until the client has answered all its deliveries.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class SentLease {

    final String idPrefix;
    final long firstNumber;

    /** The number of places, with those that have no delivery. */
    final int length;

    private final NodeLease lease;
    private final Consumer<SentLease> answered;

    /** Guarded by this. */
    private final BitSet unanswered;

    SentLease(NodeLease lease, Consumer<SentLease> answered) {
        this.lease = lease;
        this.answered = answered;
        this.idPrefix = lease.idPrefix();
        this.firstNumber = lease.firstNumber();
        this.unanswered = lease.places();
        this.length = unanswered.length();
    }

    /** Acknowledges the places from one up to another, and returns those that this has settled. */
    CompletionStage<BitSet> ack(int from, int to) {
        return lease.ack(answer(from, to));
    }

    /** Returns an unanswered delivery; null if there is none at that place. */
    @Nullable NodeDelivery find(int place) {
        return lease.expand(unanswered(place, place + 1)).findAny().orElse(null);
    }

    /** Works like {@link #find}, and counts the delivery as answered. */
    @Nullable NodeDelivery take(int place) {
        return lease.expand(answer(place, place + 1)).findAny().orElse(null);
    }

    /** Returns all unanswered deliveries. */
    List<NodeDelivery> rest() {
        return lease.expand(unanswered(0, length)).toList();
    }

    /** Returns the deliveries to their queue, because the client has not got them. */
    void release() {
        answer(0, length);
        lease.release();
    }

    private synchronized BitSet unanswered(int from, int to) {
        BitSet places = new BitSet(to);
        places.set(from, to);
        places.and(unanswered);
        return places;
    }

    private BitSet answer(int from, int to) {
        BitSet places;
        boolean isLast;
        synchronized (this) {
            places = unanswered(from, to);
            unanswered.clear(from, to);
            isLast = unanswered.isEmpty();
        }
        if (isLast) {
            answered.accept(this);
        }
        return places;
    }
}
