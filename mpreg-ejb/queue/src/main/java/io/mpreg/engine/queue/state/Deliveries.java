package io.mpreg.engine.queue.state;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ExceptionText;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.queue.capacity.QueueMemory;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.DroppedMessage;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.Copy.Event;
import io.mpreg.engine.time.Deadlines;
import io.mpreg.engine.time.MessageSeries;
import io.mpreg.engine.topic.QueueKind;
import io.mpreg.wire.queue.UnreadablePayload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The deliveries of a queue, from a consumer's take to their settlement or timeout. Guarded by the
 * queue's lock.
 */
public final class Deliveries {

    /** The pause that stands for the queue's own backoff. */
    public static final long DEFAULT_PAUSE = -1;

    /** The pause after a rollback: none before the queue's own retries, then that of long ones. */
    public static final long ROLLBACK_PAUSE = -2;

    /**
     * The deliveries with copies, which lack those of {@link StreamLeases}; see {@link #expanded}.
     */
    final AckTimeouts<DeliveryState> inFlight = new AckTimeouts<>();

    /** Null unless the deliveries have limits. */
    @Nullable Throttle throttle;

    /** Whether another owner, or this node before a restart, may have made deliveries. */
    boolean takenOver;

    final Crashes crashes;
    private final CopyLifecycle copies;
    private final ConsumerGroups groups;
    private final FanOutRules fanOut;
    private final QueueStep step;
    private final QueueCounters counters;
    final QueueMemory memory;

    private final QueueEngineSettings limits;

    private RedeliveryPolicy redelivery;
    private RedeliveryPolicy lengthened;
    private long nextNumber;

    Deliveries(
            String queue,
            CopyLifecycle copies,
            ConsumerGroups groups,
            FanOutRules fanOut,
            QueueStep step,
            QueueCounters counters,
            QueueMemory memory,
            QueueSettings settings,
            boolean ownRetries,
            QueueEngineSettings limits,
            long firstNumber) {
        this.crashes = new Crashes(queue, copies, this, step);
        this.copies = copies;
        this.groups = groups;
        this.fanOut = fanOut;
        this.step = step;
        this.counters = counters;
        this.memory = memory;
        this.limits = limits;
        this.redelivery = new RedeliveryPolicy(settings, limits.maxBackoff());
        // Nobody chooses the settings of a subscription queue, so the node's apply.
        this.lengthened =
                RedeliveryPolicy.lengthened(
                        QueueKind.of(queue).isSubscription() ? limits.queue() : settings,
                        ownRetries,
                        limits);
        this.nextNumber = firstNumber;
    }

    /** Changes the settings. A delivery in flight keeps at least the time that it was given. */
    void configure(QueueSettings changed, boolean ownRetries) {
        if (changed.ackTimeout().compareTo(redelivery.ackTimeout()) < 0) {
            // Deliveries in flight are listed in the order of delivery, and the timeout check stops
            // at the first that is not due. With a shorter timeout, a new delivery could be due
            // before older ones and be noticed late. So extend() moves the older ones, with
            // unchanged deadlines, to a separate set that is sorted by deadline.
            expanded().select(any -> true).forEach(d -> inFlight.extend(d, d.deadline()));
        }
        redelivery = new RedeliveryPolicy(changed, limits.maxBackoff());
        if (copies.subscription == null) {
            lengthened = RedeliveryPolicy.lengthened(changed, ownRetries, limits);
        }
    }

    /**
     * Returns the policy of a delivery's consumer. Without one, as for a hold of an earlier life,
     * the copy's failures so far and its group's consumers tell.
     */
    private RedeliveryPolicy policy(Copy failed, @Nullable DeliveryState delivery) {
        boolean isLong =
                delivery != null
                        ? delivery.consumer().options.longRetries()
                        : lengthened.isLengthenedAt(failed.failed - 1)
                                || groups.at(failed.group).consumers.stream()
                                        .anyMatch(one -> one.options.longRetries());
        RedeliveryPolicy policy = isLong ? lengthened : redelivery;
        // A run of a schedule must not keep the later ones out for days.
        return delivery != null
                        && delivery.consumer().options.longPauses()
                        && failed.terms.seriesKey(failed.id()) == null
                ? policy.withLongPauses(limits)
                : policy;
    }

    /** Returns whether a copy waits for an attempt that only long retries give it. */
    private boolean awaitsLongRetry(Copy copy) {
        return copies.awaitsTry(copy) && lengthened.isLengthenedAt(copy.failed);
    }

    /** Makes a copy that pauses a dead letter ahead of its time. */
    void endRetries(Copy copy, String why) {
        String error = copies.notes.error(copy);
        copies.giveUp(
                copy,
                new DeadLetterCause(
                        why + ": " + error,
                        copy.failed,
                        error,
                        step.millis(),
                        copies.notes.exception(copy)));
    }

    /** Ends the retries of a message that has just failed, and keeps its name from making room. */
    private void setBlockerAside() {
        if (copies.subscription != null) {
            copies.subscription
                    .takeBlockerAside()
                    .ifPresent(
                            copy ->
                                    endRetries(
                                            copy,
                                            "set aside, because the messages behind it were filling the name"));
        }
    }

    /**
     * Ends the long retries of a schedule's messages, because one with this id is due.
     *
     * @param alone true if they would keep it out. Otherwise they keep their ordinary retries,
     *     because missed due times arrive all at once.
     */
    public void endRunsBefore(Ulid due, boolean alone) {
        copies.notes.failing().stream()
                .filter(
                        copy ->
                                (awaitsLongRetry(copy) || (alone && pausesForLongConsumer(copy)))
                                        && copy.terms.seriesKey(copy.id()) != null
                                        && MessageSeries.numberOf(copy.id())
                                                == MessageSeries.numberOf(due)
                                        && copy.id().compareTo(due) < 0)
                .toList()
                .forEach(copy -> endRetries(copy, "not processed by its schedule's next due time"));
    }

    private boolean pausesForLongConsumer(Copy copy) {
        return copies.awaitsTry(copy)
                && copy.failed > 0
                && !copy.terms.isDirected()
                && policy(copy, null).isLengthened();
    }

    /** Returns the {@link #ROLLBACK_PAUSE} of a copy that has attempts left. */
    long rollbackPause(Copy copy, long delivery) {
        return lengthened.isLengthenedAt(copy.failed) ? lengthened.pause(copy.failed, delivery) : 0;
    }

    /** Returns whether no copy may be delivered, because it would pass one that waits. */
    boolean isBlocked() {
        return copies.subscription != null && copies.subscription.blocker().isPresent();
    }

    /**
     * Gives a FIRE_AND_FORGET message to one consumer in each group that can take it now.
     *
     * @param selected the consumers with a selector that the message matches
     */
    public void deliverUrgent(StoredMessage message, Set<ConsumerState> selected) {
        counters.sent(step.now());
        for (ConsumerGroup group : groups.all()) {
            ConsumerState consumer = groups.nextForUrgent(group, selected);
            if (consumer != null) {
                DeliveryState delivery =
                        consumer.newUrgentDelivery(message, nextNumber++, step.now());
                consumer.urgent.addLast(delivery);
                memory.addUrgent(delivery.heapBytes());
                groups.wake(consumer);
                groups.wakeStalled(consumer);
            }
        }
    }

    @Nullable DeliveryState pollUrgent(ConsumerState consumer) {
        DeliveryState next = consumer.urgent.pollFirst();
        if (next != null) {
            memory.releaseUrgent(next.heapBytes());
        }
        return next;
    }

    DeliveryState deliver(Copy copy, ConsumerState consumer) {
        copies.fire(copy, Event.DELIVER);
        if (copy instanceof Copy.Streamed streamed) {
            streamed.tellMissed();
        }
        consumer.unsettled++;
        consumer.bytesLeft -= copy.size;
        counters.delivered(step.now());
        DeliveryState delivery = consumer.newDelivery(copy, nextNumber++);
        if (copies.subscription != null && copies.subscription.keepsOrder) {
            delivery.recalls = consumer.recalls;
        }
        inFlight.add(delivery, Deadlines.after(step.now(), redelivery.ackTimeoutMs));
        step.tickBy(delivery.deadline());
        crashes.delivered(delivery);
        return delivery;
    }

    // Leases

    /** Returns the first of some consecutive delivery numbers. */
    long reserveNumbers(int count) {
        nextNumber += count;
        return nextNumber - count;
    }

    /** Makes the ordinary delivery of a leased message, which its consumer has already. */
    DeliveryState adopt(Lease lease, int place, Copy copy) {
        copies.fire(copy, Event.DELIVER);
        lease.consumer.bytesLeft -= copy.size;
        DeliveryState delivery =
                lease.consumer.newLeasedDelivery(
                        copy, lease.firstNumber + place, lease.block().envelope(place));
        delivery.handed(lease.handedAt());
        inFlight.insert(delivery, lease.deadline);
        return delivery;
    }

    /** Returns all deliveries in flight, for which it expands the leases. */
    AckTimeouts<DeliveryState> expanded() {
        return expanded(any -> true);
    }

    private AckTimeouts<DeliveryState> expanded(Predicate<Lease> wanted) {
        if (copies.leases != null) {
            copies.leases.expand(wanted);
        }
        return inFlight;
    }

    // Settling. A command does nothing if the delivery is already settled, or if it has no Copy
    // (the queue's entry for the message, which only a FIRE_AND_FORGET delivery can lack). A
    // command with a boolean result then returns false.

    /**
     * Acknowledges a delivery.
     *
     * @param nanos the monotonic time in nanoseconds, for the statistics
     */
    public boolean acknowledge(DeliveryState delivery, long nanos) {
        if (delivery.hasCopy() && !delivery.settled) {
            delivery.consumer().useCredit();
        }
        if (!settle(delivery)) {
            return false;
        }
        counters.acknowledged(step.now(), nanos, delivery.handedAt(), 1);
        delivery.consumer().countAcknowledgements(step.now(), 1);
        if (delivery.copy() instanceof Copy.Directed copy) {
            fanOut.acknowledge(copy);
        } else {
            copies.fire(delivery.copy(), Event.ACK);
        }
        return true;
    }

    /**
     * Prepares a listener's rejection, whose command follows in the same step.
     *
     * @param recalls whether a queue with one order takes back the consumer's later deliveries
     */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public boolean beginRejection(
            DeliveryState delivery, Optional<ExceptionText> exception, boolean recalls) {
        if (!delivery.hasCopy() || delivery.settled) {
            return false;
        }
        ConsumerState consumer = delivery.consumer();
        consumer.useCredit();
        delivery.exception = exception;
        if (recalls && delivery.recalls >= 0) {
            consumer.recalls++;
            for (DeliveryState later :
                    inFlight.select(
                            one -> one.consumer() == consumer && one.number > delivery.number)) {
                if (later.handedAt() >= 0) {
                    consumer.useCredit();
                }
                release(later);
            }
        }
        return true;
    }

    /**
     * Fails a delivery. The copy is redelivered unless its attempts are used up or it has expired.
     *
     * @param pause the milliseconds until the redelivery, {@link #DEFAULT_PAUSE} or {@link
     *     #ROLLBACK_PAUSE}
     * @param deadReason if not null, the copy becomes a dead letter at once, for this reason
     */
    public boolean fail(
            DeliveryState delivery, String error, long pause, @Nullable String deadReason) {
        if (!settle(delivery)) {
            return false;
        }
        Copy copy = delivery.copy();
        counters.failed++;
        if (copy instanceof Copy.Directed directed && copy.fanOut().hasEnded()) {
            fanOut.cancel(directed);
            return true;
        }
        if (copy.failed < Short.MAX_VALUE) {
            copy.failed++;
        }
        RedeliveryPolicy policy = policy(copy, delivery);
        copies.notes.failed(copy, error);
        copies.endUnreadable(copy);
        if (deadReason != null || policy.isExhausted(copy.failed)) {
            String reason = deadReason != null ? deadReason : policy.exhausted(error);
            giveUp(delivery, reason, error);
            return true;
        }
        counters.requeued++;
        step.effects().report(delivery, Optional.of(error), Optional.empty());
        if (copies.notes.failing().size() <= DeadLetters.MAX_STACKS) {
            // For endRetries.
            delivery.exception.ifPresent(exception -> copies.notes.threw(copy, exception));
        }
        long given = pause == ROLLBACK_PAUSE ? rollbackPause(copy, delivery.number) : pause;
        long wait = given >= 0 ? given : policy.pause(copy.failed, delivery.number);
        if (step.hasExpired(copy)) {
            expire(copy, Event.DISCARD);
        } else if (wait > 0) {
            pause(copy, Event.BACK_OFF, wait);
            setBlockerAside();
        } else {
            requeue(copy, Event.RETRY);
        }
        return true;
    }

    /**
     * Takes back a delivery that its consumer cannot decode, without counting an attempt. The copy
     * keeps its place and its ordering key, and that consumer skips it. At the end of the wait all
     * consumers may take it again, and the next such rejection makes it a dead letter.
     *
     * @param wait the milliseconds for which a copy waits, from its first such rejection
     */
    public boolean unreadable(DeliveryState delivery, String error, long wait) {
        if (!delivery.hasCopy() || delivery.settled) {
            return false;
        }
        Copy copy = delivery.copy();
        ConsumerState consumer = delivery.consumer();
        counters.unreadable++;
        if (wait > 0 && copy instanceof Copy.Directed directed && directed.isOrphan()) {
            return release(delivery);
        }
        boolean first = !copy.is(Copy.UNREADABLE);
        long age = step.ageAt(copy, step.now());
        long since =
                copies.beginUnreadable(
                        copy, copy.terms.isDirected() ? copy.fanOut().unreadableSince(age) : age);
        long left = wait - Math.max(0, age - since);
        if (left <= 0) {
            return fail(delivery, error, DEFAULT_PAUSE, UnreadablePayload.REASON + error);
        }
        settle(delivery);
        step.effects().report(delivery, Optional.of(error), Optional.empty());
        if (step.hasExpired(copy)) {
            expire(copy, Event.DISCARD);
            return true;
        }
        counters.requeued++;
        copies.notes.failed(copy, error);
        copies.unreadable.endAt(copy, Deadlines.after(step.now(), left));
        step.tickBy(copies.unreadable.next());
        consumer.unreadable.add(copy.ref);
        if (consumer.choice != null) {
            consumer.choice.forget(groups.linePosition(copy));
        }
        copies.fire(copy, first ? Event.RETRY : Event.RETURN);
        if (!copy.terms.isDirected()) {
            groups.findSuccessor(consumer.group, Set.of(copy.ref));
        }
        return true;
    }

    /** Returns the cause with which a copy dies, if its failures have used up its attempts. */
    Optional<DeadLetterCause> exhaustion(
            Copy copy, @Nullable DeliveryState delivery, String error) {
        RedeliveryPolicy policy = policy(copy, delivery);
        return policy.isExhausted(copy.failed)
                ? Optional.of(
                        new DeadLetterCause(
                                policy.exhausted(error), copy.failed, error, step.millis()))
                : Optional.empty();
    }

    /** Takes a delivery back without counting an attempt. Its listener may have looked at it. */
    public boolean giveBack(DeliveryState delivery) {
        markIfHanded(delivery);
        return release(delivery);
    }

    private static void markIfHanded(DeliveryState delivery) {
        if (delivery.hasCopy() && !delivery.settled && delivery.handedAt() >= 0) {
            delivery.copy().markSeen();
        }
    }

    /** Takes back a delivery that no listener has looked at. */
    public boolean release(DeliveryState delivery) {
        if (!settle(delivery)) {
            return false;
        }
        crashes.released(delivery);
        if (delivery.copy() instanceof Copy.Directed copy && copy.isOrphan()) {
            fanOut.reassign(copy);
        } else {
            counters.requeued++;
            step.effects().report(delivery, Optional.empty(), Optional.empty());
            copies.fire(delivery.copy(), Event.RETURN);
        }
        return true;
    }

    /**
     * Takes a delivery back without counting an attempt, and lets later copies pass it for a pause
     * in milliseconds.
     */
    public void postpone(DeliveryState delivery, long pause) {
        markIfHanded(delivery);
        if (!settle(delivery)) {
            return;
        }
        if (delivery.copy() instanceof Copy.Directed copy && copy.fanOut().hasEnded()) {
            fanOut.cancel(copy);
        } else {
            pause(delivery.copy(), Event.POSTPONE, pause);
        }
    }

    /** Postpones a delivery at its listener's request. Operators see the reason as its error. */
    public boolean postpone(DeliveryState delivery, long pause, String reason) {
        if (!delivery.hasCopy() || delivery.settled) {
            return false;
        }
        delivery.copy().flag(Copy.POSTPONED, true);
        copies.notes.failed(delivery.copy(), reason);
        copies.endUnreadable(delivery.copy());
        crashes.released(delivery);
        counters.requeued++;
        step.effects().report(delivery, Optional.empty(), Optional.empty());
        postpone(delivery, pause);
        return true;
    }

    void pause(Copy copy, Event event, long millis) {
        copies.fire(copy, event, Deadlines.after(step.now(), millis));
        if (!(copy instanceof Copy.Directed)) {
            groups.at(copy.group).ready.recall(copy);
        }
    }

    /** Sets the acknowledgement timeout of a delivery, counted from now. */
    public boolean extend(DeliveryState delivery, Duration time) {
        if (!delivery.hasCopy() || delivery.settled) {
            return false;
        }
        inFlight.extend(delivery, Deadlines.after(step.now(), time));
        step.tickBy(delivery.deadline());
        return true;
    }

    /**
     * Keeps a delivery from timing out for a time, counted from now. Its timeout never gets
     * shorter.
     */
    public boolean keepAlive(DeliveryState delivery, Duration time) {
        if (!delivery.hasCopy() || delivery.settled) {
            return false;
        }
        delivery.aliveUntil = Math.max(delivery.aliveUntil, Deadlines.after(step.now(), time));
        return true;
    }

    /** Ends a delivery, and leaves its copy to the caller. */
    boolean settle(DeliveryState delivery) {
        if (!delivery.hasCopy() || delivery.settled) {
            return false;
        }
        delivery.settled = true;
        inFlight.remove(delivery);
        crashes.settled(delivery);
        delivery.leaveBuffer();
        delivery.consumer().unsettled--;
        delivery.consumer().bytesLeft += delivery.copy().size;
        groups.credited(delivery.consumer());
        groups.handOverIfSettled(delivery.consumer().group);
        return true;
    }

    void requeue(Copy copy, Event event) {
        copies.fire(copy, event);
        if (copy instanceof Copy.Directed directed && directed.isOrphan()) {
            fanOut.reassign(directed);
        }
    }

    /** Takes back the deliveries that a consumer which has ended will not settle. */
    void takeBack(ConsumerState consumer, Predicate<DeliveryState> filter) {
        of(consumer).stream().filter(filter).toList().forEach(this::giveBack);
    }

    void dropUrgent(ConsumerState consumer) {
        while (!consumer.urgent.isEmpty()) {
            pollUrgent(consumer);
        }
    }

    /** Makes a delivery a dead letter without counting an attempt. */
    boolean bury(DeliveryState delivery, String reason) {
        if (!settle(delivery)) {
            return false;
        }
        if (delivery.copy() instanceof Copy.Directed copy && copy.fanOut().hasEnded()) {
            fanOut.cancel(copy);
        } else {
            copies.endUnreadable(delivery.copy());
            giveUp(delivery, reason, reason);
        }
        return true;
    }

    private void giveUp(DeliveryState delivery, String reason, String error) {
        Copy copy = delivery.copy();
        DeadLetterCause cause =
                new DeadLetterCause(reason, copy.failed, error, step.millis(), delivery.exception);
        step.effects().report(delivery, Optional.of(error), Optional.of(cause));
        if (copy instanceof Copy.Directed directed) {
            fanOut.giveUp(directed, cause);
        } else {
            copies.giveUp(copy, cause);
        }
    }

    long ackTimeoutMs() {
        return redelivery.ackTimeoutMs;
    }

    void timeOutDue() {
        expanded(lease -> lease.deadline <= step.now()).due(step.now()).forEach(this::timeOut);
    }

    /** Returns the earliest deadline of a delivery. */
    long nextDeadline() {
        long leased = copies.leases == null ? Deadlines.NEVER : copies.leases.nextDeadline();
        return Math.min(leased, inFlight.next());
    }

    /*
     * The first deadline was set when the consumer took the batch, but the timeout counts from the
     * moment the listener got this delivery. So a delivery that has waited in its batch gets a
     * later deadline.
     */
    private void timeOut(DeliveryState delivery) {
        long handed = delivery.handedAt();
        long start = handed < 0 ? step.now() : handed / QueueStep.NANOS_PER_MILLI;
        long end = Deadlines.after(start, redelivery.ackTimeoutMs);
        if (!delivery.isExtended() && end > step.now()) {
            inFlight.extend(delivery, end);
        } else if (delivery.aliveUntil > step.now()) {
            inFlight.extend(delivery, delivery.aliveUntil);
        } else if (delivery.consumer().gone) {
            // The consumer is closed, and its listener may never have processed this delivery.
            // Return it without counting a failed attempt.
            giveBack(delivery);
        } else {
            String more = delivery.aliveUntil == Long.MIN_VALUE ? "" : " and its extension";
            fail(
                    delivery,
                    "not acknowledged within " + redelivery.ackTimeout() + more,
                    DEFAULT_PAUSE,
                    null);
        }
    }

    /** Leaves a trace of a copy that has been failing, before a limit of its queue ends it. */
    void reportExpiry(Copy copy, String limit) {
        String error = copies.notes.error(copy);
        if (copy.failed > 0 || !error.isEmpty()) {
            counters.expiredFailing++;
            String reason = "its " + limit + " has ended while it was failing: " + error;
            step.effects()
                    .expired(
                            copy,
                            copies.groupOf(copy),
                            new DeadLetterCause(
                                    reason,
                                    copy.failed,
                                    error,
                                    step.millis(),
                                    copies.notes.exception(copy)));
        }
    }

    void expire(Copy copy, Event event) {
        reportExpiry(copy, "time to live");
        counters.expired++;
        if (copies.subscription != null) {
            copies.subscription.report(copy, DroppedMessage.Cause.EXPIRED);
        }
        fanOut.discard(copy, event);
    }

    /** Returns the deliveries in flight of a group's own copies. */
    List<DeliveryState> of(ConsumerGroup group) {
        return expanded(lease -> lease.consumer.group.bit == group.bit)
                .select(delivery -> delivery.copy().group == group.bit);
    }

    /** Returns the deliveries in flight of a consumer. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    List<DeliveryState> of(ConsumerState consumer) {
        return consumer.unsettled == 0
                ? List.of()
                : expanded(lease -> lease.consumer == consumer)
                        .select(delivery -> delivery.consumer() == consumer);
    }

    /** Returns the number of deliveries in flight. */
    public int unsettled() {
        return inFlight.size() + (copies.leases == null ? 0 : copies.leases.openMessages());
    }

    /** Returns the unsettled deliveries that have reached their listeners. */
    public List<DeliveryState> handedOver() {
        return expanded().select(delivery -> delivery.handedAt() >= 0);
    }
}
