package io.mpreg.engine.queue.state;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredHead;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a message: the message itself where one group consumes, one for each group or
 * consumer else. There is one for every message that waits, so it is small. Guarded by the queue's
 * lock.
 */
public class Copy {

    /** Where a copy is. */
    enum Place {
        /** In a line, deliverable or behind another of its ordering key. */
        WAITING,
        /** In the agenda, until it is due. */
        DELAYED,
        /** Nobody is there to whom it could be directed. */
        HOMELESS,
        /** The one to whom it is addressed is away. */
        AWAY,
        /** Delivered, not settled. */
        IN_FLIGHT,
        /** Among the dead letters. */
        DEAD,
        /** Done. */
        GONE
    }

    final long idHigh;
    final long idLow;
    public final long ref;
    public final long sentAt;
    public final DeliveryTerms terms;
    public final int size;

    /** When the queue took the message, by its own time: the low bits, see {@link #age}. */
    public final int since;

    /** The place in the order of delivery. */
    long order;

    /** How many deliveries failed. */
    public short failed;

    /** The consumer group, or {@link QueueStore#ALL} for a copy that belongs to none. */
    public final byte group;

    Place state = Place.WAITING;
    public @Nullable MessageContent cached;

    /** What the copies of one message have in common; null if this is the only one. */
    @Nullable FanOutState share;

    /**
     * @param since when the queue took the message, by its own time
     */
    public Copy(long ref, StoredHead head, int size, long since, int group) {
        this.ref = ref;
        this.idHigh = head.id().high();
        this.idLow = head.id().low();
        this.sentAt = head.sentAt();
        this.terms = head.terms();
        this.size = size;
        this.since = (int) since;
        this.group = (byte) group;
    }

    Copy(Copy original, int group) {
        this.ref = original.ref;
        this.idHigh = original.idHigh;
        this.idLow = original.idLow;
        this.sentAt = original.sentAt;
        this.terms = original.terms;
        this.size = original.size;
        this.since = original.since;
        this.order = original.order;
        this.group = (byte) group;
        this.cached = original.cached;
        this.share = original.share;
    }

    public Ulid id() {
        return new Ulid(idHigh, idLow);
    }

    /**
     * How long ago the queue took the message, in milliseconds, whatever happened to the clock of
     * the machine since.
     *
     * @param now the time in queues
     * @param millis the time since 1970, which says about how much it is
     */
    public long age(long now, long millis) {
        long about = millis - sentAt;
        return Math.max(0, about + ((int) now - since - (int) about));
    }

    public boolean isWaiting() {
        return switch (state) {
            case WAITING, DELAYED, HOMELESS, AWAY -> true;
            case IN_FLIGHT, DEAD, GONE -> false;
        };
    }

    /** A copy for one consumer. */
    public static final class Directed extends Copy {
        final LocalConsumer target;

        /** As whom the consumer got it; null if it was not addressed to it in particular. */
        @Nullable Addressee addressee;

        Directed(Copy original, LocalConsumer target, @Nullable Addressee addressee) {
            super(original, QueueStore.ALL);
            this.target = target;
            this.addressee = addressee;
        }

        /** Whether it cannot be delivered again: its consumer has gone, or the message is done. */
        boolean isOver() {
            return target.gone || share != null && share.over;
        }
    }

    /** A copy for somebody who is away. */
    static final class Awaited extends Copy {
        final Addressee addressee;

        Awaited(Copy original, Addressee addressee) {
            super(original, QueueStore.ALL);
            this.addressee = addressee;
            this.cached = null;
        }
    }
}
