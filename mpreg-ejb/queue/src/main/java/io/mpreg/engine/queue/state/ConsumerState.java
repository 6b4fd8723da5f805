package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.spi.ConsumerGauges;
import io.mpreg.engine.queue.spi.ConsumerIdKind;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.ConsumerSharing;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.QueueCounters.EventRate;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The queue's view of a consumer: its credit, its activity and its own copies. A subclass connects
 * it to a listener. Guarded by the queue's lock, except for the volatile fields.
 */
public abstract class ConsumerState {

    /** The scheduling states of a consumer. */
    enum Activity {
        /** Has a thread or will get one. */
        BUSY,
        /** Waits for a message. */
        IDLE,
        /** Waits for credit. */
        STALLED,
        /** Waits for its turn at the {@link Throttle}. */
        THROTTLED,
        /** Waits until its executor accepts tasks again. */
        REFUSED
    }

    /**
     * A consumer's place at a queue, which the consumer brings from one owner to the next.
     *
     * @param key the consumer's identity in the cluster; empty if it cannot follow its queue
     * @param rank its seniority at the last owner, the lowest first; 0 if none has accepted it yet
     * @param heldMillis the time since an owner first accepted it
     * @param setsAside whether a message that it keeps rejecting leaves a name before that is full
     */
    public record Seat(
            String key, long rank, long heldMillis, ConsumerSharing sharing, boolean setsAside) {
        /** The seat of a consumer that cannot follow its queue. */
        public static final Seat NONE = new Seat("", 0, 0);

        /** Creates a seat at an ordinary queue. */
        public Seat(String key, long rank, long heldMillis) {
            this(key, rank, heldMillis, ConsumerSharing.ORDINARY, false);
        }
    }

    private static final int MAX_CREDIT = 1 << 20;

    /** A subscriber keeps its unsettled messages on the heap. */
    private static final long MAX_SUBSCRIBER_BYTES = 8 << 20;

    final ConsumerGroup group;
    final ConsumerName name;
    final ConsumerIdKind idKind;
    final boolean exclusive;
    final DispatchOptions options;

    /** Null unless the consumer pulls. */
    final @Nullable OneShotCredit grant;

    /** Null unless the consumer is attached, and {@link #skips} or has key affinity. */
    @Nullable Choice choice;

    /** The references of the messages that it could not decode, and does not get again. */
    final Set<Long> unreadable = new HashSet<>(0);

    /** True if its choice passes over copies: by its selector, or as {@link #unreadable}. */
    boolean skips;

    /** Null unless the consumer is attached, and has key affinity. */
    ReadyCopies.@Nullable Owner keys;

    /** The consumer's copies of BROADCAST and QUORUM messages. */
    final Set<Copy.Directed> copies = new LinkedHashSet<>(0);

    /** The subset of {@link #copies} that is ready. */
    final ReadyCopies ready;

    /** FIRE_AND_FORGET deliveries that wait for the listener. */
    final ArrayDeque<DeliveryState> urgent = new ArrayDeque<>(0);

    Activity activity = Activity.BUSY;
    int unsettled;

    /** The times that the deliveries behind a rejected one were taken back. */
    int recalls;

    /** The deliveries at a rate that wait in a buffer on the way to the listener. */
    int buffered;

    /** The bytes that further unsettled deliveries may have; the last one may exceed them. */
    protected long bytesLeft = Long.MAX_VALUE;

    volatile boolean gone;

    /** True if messages addressed to the consumer wait for it after it is gone. */
    boolean mayReturn;

    // Set on attaching, from the Seat that a consumer keeps when its queue changes nodes. The key
    // identifies it in the cluster. The rank is its seniority: the lowest attached first.
    String key = "";
    ConsumerSharing sharing = ConsumerSharing.ORDINARY;
    boolean setsAside;
    long rank;

    /** The monotonic time since which the consumer is attached, here or at earlier owners. */
    long since;

    /** True while a consumer with a lower rank may still return. */
    boolean provisional;

    /** True while the consumer has asked for nothing, because it cannot work. */
    boolean paused;

    private int limit;
    private int readAhead;
    private long acknowledged;
    private @Nullable EventRate acknowledging;
    private volatile long availableSince;

    protected ConsumerState(
            ConsumerGroup group,
            ConsumerName name,
            ConsumerIdKind idKind,
            boolean exclusive,
            int prefetch,
            DispatchOptions options) {
        this.options = options;
        this.skips = options.selects();
        this.grant = options.pulls() ? new OneShotCredit() : null;
        this.group = group;
        this.name = name;
        this.idKind = idKind;
        this.exclusive = exclusive;
        this.limit = prefetch;
        this.ready = new ReadyCopies(group.byPriority, true);
    }

    /** Creates a delivery of a copy. Called under the lock, so it must do nothing else. */
    protected abstract DeliveryState newDelivery(Copy copy, long number);

    /** Creates the delivery of a leased message, whose content without the payload is known. */
    protected DeliveryState newLeasedDelivery(Copy copy, long number, MessageContent envelope) {
        return newDelivery(copy, number);
    }

    /** Creates a delivery of a FIRE_AND_FORGET message, under the same rule. */
    protected abstract DeliveryState newUrgentDelivery(
            StoredMessage message, long number, long now);

    /** Arranges for {@link Dispatcher#take} to be called soon. Called after the lock. */
    protected abstract void wake();

    /** Returns the key of the consumer's {@link Seat}. */
    public final String key() {
        return key;
    }

    /**
     * Returns the consumer's seniority. It changes only when a single active consumer gives way.
     */
    public final long rank() {
        return rank;
    }

    final void take(Seat seat) {
        key = seat.key();
        sharing = seat.sharing();
        setsAside = seat.setsAside();
        if (sharing != ConsumerSharing.ORDINARY) {
            limit = 0;
            bytesLeft = Math.min(bytesLeft, MAX_SUBSCRIBER_BYTES);
        }
    }

    /** Returns the part of the key that the consumers of one node share. */
    final String node() {
        return key.substring(0, key.lastIndexOf('/') + 1);
    }

    /** Keeps the settlement of a subscriber's delivery from renewing its credit. */
    final void useCredit() {
        if (sharing != ConsumerSharing.ORDINARY) {
            limit--;
        }
    }

    /** Takes the seat of this consumer's own earlier stay. */
    final void succeed(ConsumerState earlier) {
        rank = earlier.rank;
        since = earlier.since;
        provisional = earlier.provisional;
    }

    public final boolean isGone() {
        return gone;
    }

    /**
     * Returns the monotonic time since which the consumer could take a message; for metrics only.
     */
    public final long availableSince() {
        return availableSince;
    }

    public final void markAvailable(long now) {
        availableSince = now;
    }

    /** Returns the number of further deliveries that the consumer may have. */
    final int credit() {
        if (grant != null) {
            return grant.left();
        }
        return bytesLeft > 0 && !paused ? Math.max(0, limit - unsettled) : 0;
    }

    final boolean isDraining() {
        return grant != null && grant.isDraining();
    }

    /** Returns the next copy by the consumer's {@link Choice}; null without either. */
    final Choice.@Nullable Next next(boolean active) {
        return choice == null ? null : choice.next(active, isDraining());
    }

    /** Returns the number of deliverable copies of the consumer's ordering keys. */
    final int keyed() {
        return keys == null ? 0 : keys.line.size();
    }

    /** Returns whether a copy is deliverable that no other consumer can take. */
    final boolean hasOwnWork() {
        return ready.deliverable() > 0 || keyed() > 0;
    }

    public final DispatchOptions options() {
        return options;
    }

    /** Sets the part of the limit that the consumer may lower again, and returns its growth. */
    final int setReadAhead(int deliveries) {
        int growth = deliveries - readAhead;
        readAhead = deliveries;
        limit += growth;
        return growth;
    }

    final void addCredit(int more) {
        limit = (int) Math.min(MAX_CREDIT, (long) limit + more);
    }

    /*
     * Returns whether the consumer can take a FIRE_AND_FORGET message at once. A pull consumer
     * never does: such messages are stored for it, see ConsumerGroups.keepers.
     */
    final boolean acceptsUrgent() {
        return grant == null && urgent.size() < limit;
    }

    final void countAcknowledgements(long now, int count) {
        if (acknowledging == null) {
            acknowledging = new EventRate(now);
        }
        acknowledged += count;
        acknowledging.count(now, count);
    }

    public final ConsumerGauges gauges(long now) {
        return new ConsumerGauges(
                name.group(),
                unsettled,
                grant == null ? limit : unsettled + grant.left(),
                acknowledged,
                acknowledging == null ? 0 : acknowledging.perSecond(now));
    }
}
