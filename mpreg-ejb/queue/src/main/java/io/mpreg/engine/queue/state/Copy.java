package io.mpreg.engine.queue.state;

import io.mpreg.api.Ulid;
import io.mpreg.engine.queue.spi.Addressee;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredHead;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a message. A message has a copy for each consumer group. A BROADCAST or QUORUM has an
 * <i>original</i> instead, which fans out into a copy for each consumer.
 *
 * <p>A waiting message costs one of these objects unless {@link DeliveryOrder} has packed it, so
 * keep it small. Guarded by the queue's lock.
 */
public sealed class Copy {

    /** The states of a copy. Only {@link CopyLifecycle} changes them. */
    enum State {
        /** Created in the current step. */
        NEW,
        /** Waits for the end of the delay that it was sent with. */
        SCHEDULED,
        /** Waits for a consumer, or for an earlier copy with the same ordering key. */
        READY,
        /** In flight: delivered and not yet settled. */
        DELIVERED,
        /** Its acknowledgement waits for a transaction; see {@link HeldCopies}. */
        HELD,
        /** Waits for its redelivery after a failure, and keeps its ordering key. */
        BACKOFF,
        /** Waited, and keeps its place while an operator moves or edits it; see {@link Repairs}. */
        WITHDRAWN,
        /** Waits for its addressee to come back. */
        AWAY,
        /** An original that waits for a consumer to fan out to. */
        UNCLAIMED,
        /** An original whose copies are with the consumers. */
        FANNED_OUT,
        /** A dead letter. */
        DEAD,
        /** Gone from the queue. */
        DONE;

        boolean isWaiting() {
            return this == READY
                    || this == SCHEDULED
                    || this == BACKOFF
                    || this == AWAY
                    || this == UNCLAIMED;
        }

        boolean hasEnded() {
            return this == DEAD || this == DONE;
        }
    }

    /** The events that change the state of a copy. */
    enum Event {
        /** The message has a delay. */
        DELAY,
        /** The copy may be delivered from now on. */
        OFFER,
        /** A consumer has taken the copy. */
        DELIVER,
        /** A consumer has taken the copy, but it had expired. */
        SKIP,
        /**
         * The consumer has acknowledged, or the copy has moved to another queue; for an original,
         * enough consumers have acknowledged.
         */
        ACK,
        /** A transaction holds the acknowledgement. */
        HOLD,
        /** Like {@link #ACK}, and the store has removed the message already. */
        REMOVED,
        /** The copy may be delivered again at once, and there is nothing to store. */
        RETURN,
        /** Like {@link #RETURN}, and the next delivery follows after a pause. */
        POSTPONE,
        /** The delivery has failed, and the next one may follow at once. */
        RETRY,
        /** The delivery has failed, and the next one follows after a pause. */
        BACK_OFF,
        /** An operator begins to move, edit or remove the copy. */
        WITHDRAW,
        /** No suitable consumer is attached. */
        NO_CONSUMER,
        /** The addressee is away. */
        AWAIT,
        /** The consumers have got their copies. */
        FAN_OUT,
        /** The copy becomes a dead letter. */
        GIVE_UP,
        /** The copy is created within the pause after a failure, as by recovery. */
        FOUND_BACKING_OFF,
        /** Recovery has found a dead letter. */
        FOUND_DEAD,
        /** Recovery has found a hold. */
        FOUND_HELD,
        /** A stream's copy leaves the heap, and its feed decides about the offset. */
        DROP,
        /** The copy has expired, was purged or redriven, or is no longer needed. */
        DISCARD
    }

    /** The number of array elements of a packed copy. */
    static final int PACKED_LONGS = 6;

    /** A listener may have had the copy, apart from its failed deliveries. */
    static final int SEEN = 1;

    /** The copy waits for a consumer that can decode it. */
    static final int UNREADABLE = 2;

    /** A listener has postponed the copy. */
    static final int POSTPONED = 4;

    /** The crash count at which a copy becomes a dead letter. */
    static final int MAX_CRASHES = 11;

    private static final int FLAG_BITS = 3;

    private final long idHigh;
    private final long idLow;
    final long ref;
    final long sentAt;
    final DeliveryTerms terms;
    final int size;

    /** The low bits of the monotonic time of the send; see {@link #age}. */
    final int since;

    /** The consumer group, or {@link QueueStore#ALL} for a BROADCAST or QUORUM. */
    final byte group;

    /** The position in the delivery order. */
    long order;

    /** The number of failed deliveries. */
    short failed;

    /**
     * The bits {@link #SEEN}, {@link #UNREADABLE} and {@link #POSTPONED}, and above them the {@link
     * #crashes}. A second field would cost eight bytes.
     */
    private byte flags;

    State state = State.NEW;
    @Nullable MessageContent cached;

    /** The counts of all copies of the message; null if this is the only copy. */
    @Nullable Siblings siblings;

    Copy(long ref, StoredHead head, int size, long since, int group) {
        this.ref = ref;
        this.idHigh = head.id().high();
        this.idLow = head.id().low();
        this.sentAt = head.sentAt();
        this.terms = head.terms();
        this.size = size;
        this.since = (int) since;
        this.group = (byte) group;
    }

    private Copy(Copy original) {
        this.ref = original.ref;
        this.idHigh = original.idHigh;
        this.idLow = original.idLow;
        this.sentAt = original.sentAt;
        this.terms = original.terms;
        this.size = original.size;
        this.since = original.since;
        this.order = original.order;
        this.group = original.group;
        this.siblings = original.siblings;
        flag(SEEN, original.is(SEEN));
        crashes(original.crashes());
    }

    /** Restores a copy that {@link #pack} has written. */
    Copy(long[] packed, int at, byte group) {
        this.ref = packed[at];
        this.idHigh = packed[at + 1];
        this.idLow = packed[at + 2];
        this.sentAt = packed[at + 3];
        this.order = packed[at + 4];
        this.size = (int) (packed[at + 5] >>> Integer.SIZE) & Integer.MAX_VALUE;
        flag(SEEN, packed[at + 5] < 0);
        this.since = (int) packed[at + 5];
        this.group = group;
        this.terms = DeliveryTerms.PLAIN;
        this.state = State.READY;
    }

    /**
     * Returns whether {@link #pack} loses nothing, and no timer or ordering key refers to this
     * object.
     */
    boolean isPackable() {
        return cached == null
                && !isStreamed()
                && terms.isPlain()
                && siblings == null
                && failed == 0
                && crashes() == 0
                && !is(UNREADABLE | POSTPONED)
                && state == State.READY;
    }

    /** Writes a packable copy, except for its group. */
    void pack(long[] packed, int at) {
        packed[at] = ref;
        packed[at + 1] = idHigh;
        packed[at + 2] = idLow;
        packed[at + 3] = sentAt;
        packed[at + 4] = order;
        packed[at + 5] =
                (is(SEEN) ? Long.MIN_VALUE : 0)
                        | ((long) size << Integer.SIZE)
                        | Integer.toUnsignedLong(since);
    }

    public Ulid id() {
        return new Ulid(idHigh, idLow);
    }

    /** Returns whether the message is one of a stream, and has an {@link #offset}. */
    public final boolean isStreamed() {
        return ref < 0;
    }

    /** Returns the offset of a stream's message; negative for any other. */
    public final long offset() {
        return ~ref;
    }

    /** Returns the epoch of a stream's group in which the copy was loaded; 0 for any other copy. */
    public long epoch() {
        return 0;
    }

    /** Returns the number of missed messages that the deliveries of this copy report. */
    public long missed() {
        return 0;
    }

    /** Returns the store's reference to the message, or the complement of its offset. */
    public long ref() {
        return ref;
    }

    public long sentAt() {
        return sentAt;
    }

    public int since() {
        return since;
    }

    public DeliveryTerms terms() {
        return terms;
    }

    public int size() {
        return size;
    }

    public int group() {
        return group;
    }

    public int failures() {
        return failed;
    }

    /** Returns whether a listener may have had this copy. */
    public boolean mayBeSeen() {
        return is(SEEN) || failed > 0;
    }

    /** Records that a listener may have had this copy, also for a copy that takes its place. */
    void markSeen() {
        flag(SEEN, true);
    }

    final boolean is(int flag) {
        return (flags & flag) != 0;
    }

    final void flag(int flag, boolean set) {
        flags = (byte) (set ? flags | flag : flags & ~flag);
    }

    /** Returns the count of {@link Crashes}. */
    final int crashes() {
        return flags >> FLAG_BITS;
    }

    final void crashes(int count) {
        flags =
                (byte)
                        ((flags & (SEEN | UNREADABLE | POSTPONED))
                                | (Math.min(count, MAX_CRASHES) << FLAG_BITS));
    }

    /** Returns the content, or null if only the store has it. */
    public @Nullable MessageContent cached() {
        return cached;
    }

    public boolean isWaiting() {
        return state.isWaiting();
    }

    /** Returns whether a scheduled expiry still concerns this copy. */
    boolean mayExpire() {
        return !state.hasEnded() && state != State.FANNED_OUT;
    }

    boolean expires() {
        return terms.expiresAt() != DeliveryTerms.NEVER;
    }

    /**
     * Returns the age of the message in milliseconds, even if the wall clock was set since the
     * send.
     *
     * @param now the monotonic time
     * @param millis the wall-clock time, which only supplies the high bits
     */
    long age(long now, long millis) {
        long about = millis - sentAt;
        int correction = (int) now - since - (int) about;
        return Math.max(0, about + correction);
    }

    FanOutState fanOut() {
        if (siblings instanceof FanOutState message) {
            return message;
        }
        throw new IllegalStateException("message " + id() + " is not a BROADCAST or QUORUM");
    }

    /** The copies of one message, and their number in each kind of state. */
    static class Siblings {
        /** The copies of the groups, unless they are done; none for a BROADCAST or QUORUM. */
        final List<Copy> copies;

        int waiting;

        /** Includes the held and the withdrawn copies. */
        int inFlight;

        int dead;

        Siblings(int groups) {
            copies = groups == 0 ? List.of() : new ArrayList<>(groups);
        }

        int active() {
            return waiting + inFlight;
        }
    }

    /**
     * A copy that a group has loaded from its stream. Its state is stored in the group's cursor.
     */
    public static final class Streamed extends Copy {
        // The default retries before the edition 0.5 stay within these. They end so soon that a
        // wide
        // window would only make dead letters faster.
        private static final int FEW_FAILURES = 3;
        private static final long SHORT_PAUSE_MS = 5_000;

        final GroupFeed feed;
        private volatile long missed;

        Streamed(long offset, StoredHead head, int size, long since, int group, GroupFeed feed) {
            super(~offset, head, size, since, group);
            this.feed = feed;
        }

        @Override
        void markSeen() {
            super.markSeen();
            feed.seenBelow(offset() + 1);
        }

        /** Tells the feed of a pause that makes the copy wait for long. */
        void pauses(long millis) {
            if (is(POSTPONED) || failed > FEW_FAILURES || millis > SHORT_PAUSE_MS) {
                feed.noteLongWait();
            }
        }

        /** Takes on the missed messages that no delivery of the group reports yet. */
        @SuppressWarnings("NonAtomicVolatileUpdate") // Written under the queue's lock.
        void tellMissed() {
            long news = feed.tell();
            if (news > 0) {
                missed += news;
            }
        }

        @Override
        public long epoch() {
            return feed.cursor().epoch();
        }

        @Override
        public long missed() {
            return missed;
        }
    }

    /** A copy of an original for one consumer. */
    abstract static sealed class Personal extends Copy {
        /** The addressee that this copy serves; null if the consumer is not an addressee. */
        @Nullable Addressee addressee;

        Personal(Copy original, @Nullable Addressee addressee) {
            super(original);
            this.addressee = addressee;
        }

        @Override
        void markSeen() {
            super.markSeen();
            fanOut().original.markSeen();
        }
    }

    /** A copy for an attached consumer. */
    static final class Directed extends Personal {
        final ConsumerState target;

        Directed(Copy original, ConsumerState target, @Nullable Addressee addressee) {
            super(original, addressee);
            this.target = target;
        }

        /**
         * Returns whether redelivery is impossible because the consumer or the message has ended.
         */
        boolean isOrphan() {
            return target.gone || fanOut().hasEnded();
        }
    }

    /** A copy for an addressee that is away. */
    static final class Awaited extends Personal {
        Awaited(Copy original, Addressee addressee) {
            super(original, addressee);
        }

        ConsumerName name() {
            return Objects.requireNonNull(addressee).name();
        }
    }
}
