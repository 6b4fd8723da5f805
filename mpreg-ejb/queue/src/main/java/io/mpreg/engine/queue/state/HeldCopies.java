package io.mpreg.engine.queue.state;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredHold;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.state.Copy.Event;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The copies whose acknowledgements wait for a transaction. Guarded by the queue's lock.
 *
 * <p>Writes happen after the lock, so those of two steps may pass each other. A copy is therefore
 * held here from before its hold is written until after its settlement is stored. No other write
 * can undo either, and a failed one can be repeated. The caller makes the writes, and runs the
 * operations of one {@link HoldId} one after the other.
 */
public final class HeldCopies {

    private static final String ROLLED_BACK = "its transaction was rolled back";

    /** A delivery as an acknowledgement names it. */
    public record Claim(long delivery, Ulid messageId) {}

    /**
     * A held copy.
     *
     * @param delivery stands for its delivery in events; null if an earlier life made the hold
     */
    public record Entry(StoredHold hold, Copy copy, @Nullable DeliveryState delivery) {

        /** Stores the hold. */
        public void writeTo(QueueStore store, Durability level, Progress progress) {
            store.change(copy.ref, all -> all.held(copy.group, hold), level, progress);
        }

        public Claim claim() {
            return new Claim(hold.delivery(), copy.id());
        }
    }

    /**
     * The end of a hold, which has to be stored before it is {@linkplain #apply applied}.
     *
     * @param removes true if the write removes the whole message
     * @param failures the copy's failures after a rollback
     */
    public record Settlement(Entry entry, HoldOutcome outcome, boolean removes, int failures) {

        public void writeTo(QueueStore store, Durability level, Progress progress) {
            long ref = entry.copy.ref;
            int group = entry.copy.group;
            if (removes) {
                store.finish(ref, QueueStore.ALL, level, progress);
            } else if (outcome == HoldOutcome.COMMIT) {
                store.finish(ref, group, level, progress);
            } else {
                Failures failed = new Failures(failures, 0, ROLLED_BACK, Optional.empty());
                store.change(ref, all -> all.unheld(group).failed(group, failed), level, progress);
            }
        }
    }

    private final String queue;
    private final CopyLifecycle copies;
    private final ConsumerGroups groups;
    private final Deliveries deliveries;
    private final QueueStep step;
    private final QueueCounters counters;
    private final Map<HoldId, Map<Claim, Entry>> byId = new LinkedHashMap<>(0);
    private int size;
    private boolean refusing;

    HeldCopies(
            String queue,
            CopyLifecycle copies,
            ConsumerGroups groups,
            Deliveries deliveries,
            QueueStep step,
            QueueCounters counters) {
        this.queue = queue;
        this.copies = copies;
        this.groups = groups;
        this.deliveries = deliveries;
        this.step = step;
        this.counters = counters;
    }

    /**
     * Holds all deliveries or none. Those that have this hold already count as held.
     *
     * @param own tells the deliveries that the caller may hold
     * @return the entries to store, also of a repetition, whose first writes may have failed
     */
    public List<Entry> hold(HoldId id, Set<Claim> claims, Predicate<DeliveryState> own) {
        Map<Claim, Entry> known = byId.getOrDefault(id, Map.of());
        Map<Claim, DeliveryState> found = inFlight(claims, own);
        for (Claim claim : claims) {
            if (!known.containsKey(claim)) {
                check(claim, found.get(claim));
            }
        }
        for (DeliveryState delivery : found.values()) {
            // Before a delivery that may crash the node, the store gets a raised crash count, which
            // settling normally lowers again. Clear the watch to skip that extra write: the count
            // is replaced anyway when the transaction's outcome for this copy is stored.
            delivery.watch = DeliveryState.Watch.NONE;
            deliveries.settle(delivery);
            // Keep a bare stand-in for the delivery. The listener's own object would keep the
            // payload and the decoded body on the heap for the whole transaction.
            DeliveryState trace = delivery.consumer().newDelivery(delivery.copy(), delivery.number);
            trace.settled = true;
            trace.handed(delivery.handedAt());
            StoredHold hold = new StoredHold(id, delivery.number, step.millis());
            add(new Entry(hold, delivery.copy(), trace), Event.HOLD);
        }
        return find(id, claims);
    }

    private Map<Claim, DeliveryState> inFlight(Set<Claim> claims, Predicate<DeliveryState> own) {
        Map<Claim, DeliveryState> found = new LinkedHashMap<>();
        for (Claim claim : claims) {
            DeliveryState delivery = deliveries.expanded().find(claim.delivery);
            if (delivery != null
                    && delivery.copy().id().equals(claim.messageId)
                    && own.test(delivery)) {
                found.put(claim, delivery);
            }
        }
        return found;
    }

    private void check(Claim claim, @Nullable DeliveryState delivery) {
        if (delivery == null || refusing) {
            throw notInFlight(queue, claim.messageId);
        }
        if (groups.isStream()) {
            throw unsupported("'" + queue + "' is a stream");
        }
        if (copies.subscription != null) {
            throw unsupported("queue '" + queue + "' belongs to a persistent name");
        }
        if (delivery.copy().terms.isDirected()) {
            throw unsupported(
                    "message " + claim.messageId + " is a " + delivery.copy().terms.guarantee());
        }
    }

    /** Returns the refusal of a hold whose delivery has ended, or is not the caller's. */
    public static MpregException notInFlight(String queue, Ulid messageId) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "the delivery of message "
                        + messageId
                        + " from queue '"
                        + queue
                        + "' is not in flight for this caller: it was settled, has timed out, or its"
                        + " consumer or queue has ended or moved. Roll back, and take the message again",
                Map.of("queue", queue, "messageId", messageId.toString()));
    }

    private static MpregException unsupported(String why) {
        return MpregRequestException.field(
                "acknowledgements",
                why
                        + ", whose deliveries a transaction cannot acknowledge; acknowledge them"
                        + " after the commit, and expect repeats");
    }

    /** Adds a copy that recovery has found held. */
    void found(Copy copy, StoredHold hold) {
        add(new Entry(hold, copy, null), Event.FOUND_HELD);
    }

    private void add(Entry entry, Event event) {
        copies.fire(entry.copy, event);
        byId.computeIfAbsent(entry.hold.id(), id -> new LinkedHashMap<>())
                .put(entry.claim(), entry);
        size++;
    }

    /** Returns the entries of a hold among some deliveries. */
    public List<Entry> find(HoldId id, Collection<Claim> claims) {
        Map<Claim, Entry> known = byId.getOrDefault(id, Map.of());
        return claims.stream().map(known::get).filter(Objects::nonNull).toList();
    }

    /** Fails those of some deliveries that are in flight, so that nobody holds them later. */
    public void failUnheld(Set<Claim> claims, Predicate<DeliveryState> own) {
        for (DeliveryState delivery : inFlight(claims, own).values()) {
            deliveries.fail(delivery, ROLLED_BACK, Deliveries.ROLLBACK_PAUSE, null);
        }
    }

    /** Plans the end of a hold, and changes nothing. */
    public Settlement settlement(Entry entry, HoldOutcome outcome) {
        Copy copy = entry.copy;
        // A commit can remove the whole message in one write only if no other group or consumer has
        // a copy and no deduplication keys must outlive it. Otherwise that write finishes only this
        // copy, and apply() does the rest as for an ordinary acknowledgement.
        boolean alone = copy.siblings == null && !copies.deduplication.givesKeys(copy.terms);
        return new Settlement(
                entry,
                outcome,
                outcome == HoldOutcome.COMMIT && alone,
                Math.min(Short.MAX_VALUE, copy.failed + 1));
    }

    /**
     * Ends a hold whose settlement is stored.
     *
     * @param nanos the monotonic time in nanoseconds, for the statistics
     */
    public void apply(Settlement settlement, long nanos) {
        Entry entry = settlement.entry;
        Map<Claim, Entry> known = Objects.requireNonNull(byId.get(entry.hold.id()));
        known.remove(entry.claim());
        if (known.isEmpty()) {
            byId.remove(entry.hold.id());
        }
        size--;
        if (settlement.outcome == HoldOutcome.COMMIT) {
            commit(entry, settlement.removes ? Event.REMOVED : Event.ACK, nanos);
        } else {
            entry.copy.failed = (short) settlement.failures;
            rollBack(entry);
        }
    }

    private void commit(Entry entry, Event event, long nanos) {
        DeliveryState delivery = entry.delivery;
        long now = step.now();
        counters.acknowledged(now, nanos, delivery == null ? -1 : delivery.handedAt(), 1);
        if (delivery != null) {
            delivery.consumer().countAcknowledgements(now, 1);
        }
        copies.fire(entry.copy, event);
    }

    private void rollBack(Entry entry) {
        Copy copy = entry.copy;
        counters.failed++;
        copies.notes.failed(copy, ROLLED_BACK);
        Optional<DeadLetterCause> cause = deliveries.exhaustion(copy, entry.delivery, ROLLED_BACK);
        if (entry.delivery != null) {
            step.effects().report(entry.delivery, Optional.of(ROLLED_BACK), cause);
        }
        if (cause.isPresent()) {
            copies.giveUp(copy, cause.get());
            return;
        }
        counters.requeued++;
        long pause = deliveries.rollbackPause(copy, entry.hold.delivery());
        if (step.hasExpired(copy)) {
            deliveries.expire(copy, Event.DISCARD);
        } else if (pause > 0) {
            deliveries.pause(copy, Event.BACK_OFF, pause);
        } else {
            copies.fire(copy, Event.RETURN);
        }
    }

    /** Sets whether new holds are refused, because the queue is about to move. */
    public void refuseNew(boolean refuse) {
        refusing = refuse;
    }

    /** Returns the number of held copies. */
    public int size() {
        return size;
    }

    /** Returns the age of the oldest hold in milliseconds; 0 if there is none. */
    long oldestAge() {
        long oldest = 0;
        for (Map<Claim, Entry> entries : byId.values()) {
            long since = entries.values().iterator().next().hold.since();
            oldest = Math.max(oldest, step.millis() - since);
        }
        return oldest;
    }

    /** Returns a new list of all entries, those of one hold together. */
    public List<Entry> all() {
        List<Entry> all = new ArrayList<>(size);
        byId.values().forEach(entries -> all.addAll(entries.values()));
        return all;
    }

    boolean hasAny(ConsumerGroup group) {
        return all().stream().anyMatch(entry -> entry.copy.group == group.bit);
    }
}
