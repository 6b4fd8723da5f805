package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.api.queue.QueueType;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.state.ConsumerState.Seat;
import io.mpreg.engine.queue.state.Copy.Event;
import io.mpreg.engine.queue.state.Copy.State;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one queue. Each command chooses events for the copies that it concerns, and
 * the table in {@link CopyLifecycle} applies them.
 *
 * <p>The machine is deterministic: the same seed, times and commands give the same deliveries and
 * effects. It reads no clock, draws no random number and iterates no collection in hash order. The
 * node's free memory decides only whether content is cached.
 *
 * <p><b>Threads.</b> The caller takes the queue's lock, calls {@link #begin}, the commands and
 * {@link #end}, releases the lock and carries out the effects.
 */
public final class QueueState {

    /** The pause that stands for the queue's own backoff. */
    public static final long DEFAULT_PAUSE = -1;

    final CopyLifecycle copies;
    final ConsumerGroups groups;
    final AckTimeouts inFlight = new AckTimeouts();

    private final QueueStep step = new QueueStep();
    private QueueSettings settings;
    private final Duration groupTime;
    private final long groupTimeout;
    private long ackTimeout;
    private final QueueCapacity capacity;
    private final QueueCounters counters;
    private RedeliveryPolicy redelivery;
    private final FanOutRules fanOut;

    private boolean deleted;
    private long nextOrder;
    private long nextDelivery;

    /**
     * Creates a queue without messages.
     *
     * @param now the monotonic time in milliseconds
     * @param seed the first delivery number, from which the jitter is derived too. It must differ
     *     after a restart, because a client may still hold an old delivery id.
     */
    public QueueState(
            StoredQueue queue,
            QueueEngineSettings limits,
            QueueCapacity capacity,
            long now,
            long seed) {
        this.settings = queue.settings();
        this.groupTime = limits.groupTime();
        this.groupTimeout = Deadlines.millis(groupTime);
        this.ackTimeout = Deadlines.millis(settings.ackTimeout());
        this.capacity = capacity;
        this.counters = new QueueCounters(now);
        this.redelivery = new RedeliveryPolicy(settings, limits.maxBackoff());
        this.groups = new ConsumerGroups(queue, step, now);
        this.copies =
                new CopyLifecycle(
                        queue.number(),
                        settings,
                        limits.maxDeadLetters(),
                        step,
                        groups,
                        counters,
                        capacity);
        this.fanOut = new FanOutRules(copies, groups, step, groupTimeout);
        this.nextDelivery = seed;
        step.begin(now, 0);
    }

    /**
     * Begins a step.
     *
     * @param now the monotonic time in milliseconds
     * @param millis the wall-clock time in milliseconds since 1970
     */
    public void begin(long now, long millis) {
        step.begin(now, millis);
    }

    /** Ends the step and returns its effects. */
    public QueueEffects end() {
        return step.end();
    }

    /** Returns the monotonic time of the step. */
    public long now() {
        return step.now();
    }

    public ConsumerGroups groups() {
        return groups;
    }

    public Deduplication deduplication() {
        return copies.deduplication;
    }

    public DeadLetters deadLetters() {
        return copies.dead;
    }

    // Sending

    /** Chooses the addressees of a BROADCAST or QUORUM that is about to be stored. */
    public PendingAddressees address() {
        return fanOut.address();
    }

    /** Forgets the addressees of a message that could not be stored. */
    public void abandon(PendingAddressees addressees) {
        fanOut.abandon(addressees);
    }

    /**
     * Adds a stored message whose capacity the sender has taken.
     *
     * @param since the monotonic time of the send
     */
    public void accept(
            long ref,
            StoredMessage message,
            int size,
            long since,
            @Nullable PendingAddressees addressees) {
        if (deleted) {
            step.effects().finish(ref, QueueStore.ALL);
            return;
        }
        counters.sent(step.now());
        StoredCopies stored =
                addressees == null ? StoredCopies.FRESH : fanOut.stored(addressees, ref);
        add(ref, message.head(), size, since, message.content(), stored);
    }

    /** Adds a message that recovery has found, even beyond the capacity. */
    public void recover(long ref, StoredHead head, int size, long since, StoredCopies stored) {
        capacity.force(size);
        add(ref, head, size, since, null, stored);
    }

    /** Adds a stored message directly to the dead letters. */
    public void acceptDead(long ref, StoredMessage message, DeadLetterCause cause) {
        Copy copy = new Copy(ref, message.head(), message.content().size(), step.now(), 0);
        copies.fire(copy, Event.GIVE_UP, cause);
    }

    /** Gives a FIRE_AND_FORGET message to one consumer in each group that can take it now. */
    public void acceptUrgent(StoredMessage message) {
        counters.sent(step.now());
        for (ConsumerGroup group : groups.all()) {
            ConsumerState consumer = groups.nextForUrgent(group);
            if (consumer != null) {
                DeliveryState delivery =
                        consumer.newUrgentDelivery(message, nextDelivery++, step.now());
                consumer.urgent.addLast(delivery);
                capacity.memory().addUrgent(delivery.heapBytes());
                groups.wake(consumer);
                groups.wakeStalled(consumer);
            }
        }
    }

    private void add(
            long ref,
            StoredHead head,
            int size,
            long since,
            @Nullable MessageContent content,
            StoredCopies stored) {
        long order = nextOrder++;
        if (head.terms().isDirected()) {
            Copy original = new Copy(ref, head, size, since, QueueStore.ALL);
            original.order = order;
            original.siblings = new FanOutState(original, head.addressees(), stored);
            DeadLetterCause cause = stored.dead().get(QueueStore.ALL);
            if (cause == null) {
                start(original, content, Failures.NONE);
            } else {
                copies.releaseMessage(original, false);
                copies.fire(original, Event.FOUND_DEAD, cause);
            }
            return;
        }
        long dead = stored.deadGroups();
        long alive = groups.receivers(head.groups(), stored.finished()) & ~dead;
        Copy.Siblings siblings = Long.bitCount(alive | dead) > 1 ? new Copy.Siblings() : null;
        for (long rest = alive | dead; rest != 0; rest &= rest - 1) {
            int group = Long.numberOfTrailingZeros(rest);
            Copy copy = new Copy(ref, head, size, since, group);
            copy.order = order;
            copy.siblings = siblings;
            DeadLetterCause cause = stored.dead().get(group);
            if (cause == null) {
                start(copy, content, stored.failed().getOrDefault(group, Failures.NONE));
            } else {
                copies.fire(copy, Event.FOUND_DEAD, cause);
            }
        }
        if (alive == 0) {
            Copy message = new Copy(ref, head, size, since, QueueStore.ALL);
            copies.releaseMessage(message, stored.finished() != 0);
            if (dead == 0) {
                copies.fire(message, Event.DISCARD);
            }
        }
    }

    private void start(Copy copy, @Nullable MessageContent content, Failures failures) {
        copies.load(copy, content);
        if (failures.count() > 0) {
            copy.failed = (short) failures.count();
            copies.offer(copy, failures);
            return;
        }
        boolean delayed = copy.terms.notBefore() != 0;
        long due = delayed ? step.toMonotonic(copy, copy.terms.notBefore()) : step.now();
        if (due > step.now()) {
            copies.fire(copy, Event.DELAY, due);
        } else {
            offer(copy);
        }
    }

    private void offer(Copy copy) {
        if (copy.terms.isDirected()) {
            fanOut.fanOut(copy);
        } else {
            copies.fire(copy, Event.OFFER);
        }
    }

    // Consuming

    /**
     * Adds a consumer to its group and wakes it.
     *
     * @return the consumer's own earlier stay, if that was still attached and has ended now
     */
    public Optional<ConsumerState> attach(ConsumerState consumer, Seat seat) {
        Optional<ConsumerState> earlier =
                seat.key().isEmpty()
                        ? Optional.empty()
                        : consumer.group.consumers.stream()
                                .filter(other -> other.key.equals(seat.key()))
                                .findAny();
        consumer.key = seat.key();
        if (earlier.isPresent()) {
            consumer.succeed(earlier.get());
            detach(earlier.get(), ConsumerEnd.LOST);
        } else {
            groups.seat(consumer, seat);
        }
        groups.attach(consumer);
        fanOut.attached(consumer);
        step.effects().wake(consumer);
        return earlier;
    }

    /** Begins to wait for the consumers of a former owner; see {@link ConsumerGroups}. */
    public void beginRollCall() {
        groups.beginRollCall();
    }

    /** Ends the wait that {@link #beginRollCall} has begun. */
    public void endRollCall() {
        if (groups.endRollCall()) {
            fanOut.rollCalled();
        }
    }

    /** Ends a consumer. For a consumer that has already ended, only takes back its deliveries. */
    public void detach(ConsumerState consumer, ConsumerEnd end) {
        if (consumer.gone) {
            if (!end.settles) {
                giveBackAll(consumer, any -> true);
            }
            return;
        }
        if (end == ConsumerEnd.CRASHED) {
            blameOldest(consumer);
        }
        consumer.gone = true;
        consumer.mayReturn = end.mayReturn;
        groups.detach(consumer);
        giveBackAll(consumer, delivery -> !end.settles || delivery.handedAt() < 0);
        while (!consumer.urgent.isEmpty()) {
            pollUrgent(consumer);
        }
        fanOut.detached(consumer);
        if (consumer.group.consumers.isEmpty()) {
            step.tickBy(groups.nextEnd(groupTimeout));
        }
        groups.wakeAll(consumer.group);
    }

    /* The later deliveries may only have been prefetched, and would die with the culprit. */
    private void blameOldest(ConsumerState consumer) {
        Optional<DeliveryState> oldest =
                inFlight.select(d -> d.consumer() == consumer && d.handedAt() >= 0).stream()
                        .min(Comparator.comparingLong(d -> d.number));
        if (oldest.isPresent()) {
            fail(
                    oldest.get(),
                    "consumer '" + consumer.name.plainId() + "' was lost while it held the message",
                    0,
                    null);
            if (oldest.get().copy() instanceof Copy.Directed copy) {
                copy.fanOut().crashed(copy);
            }
        }
    }

    /**
     * Fills a consumer's batch, within its credit and its fair share of the group's copies.
     *
     * @return the number of deliveries; after 0 the consumer waits until it is woken
     */
    public int take(ConsumerState consumer, DeliveryState[] into) {
        int count = 0;
        DeliveryState urgent;
        while (count < into.length && (urgent = pollUrgent(consumer)) != null) {
            counters.delivered(step.now());
            into[count++] = urgent;
        }
        ConsumerGroup group = consumer.group;
        if (!groups.isPaused() && !consumer.gone) {
            boolean active = groups.isActive(consumer);
            int members = group.consumers.size();
            int max = Math.min(into.length, count + consumer.credit());
            int fair = members == 1 ? max : count + group.ready.deliverable() / (2 * members) + 1;
            while (count < max && consumer.bytesLeft > 0) {
                Copy copy = consumer.ready.take();
                if (copy == null && active && count < fair) {
                    copy = group.ready.take();
                }
                if (copy == null) {
                    break;
                }
                if (step.hasExpired(copy)) {
                    expire(copy, Event.SKIP);
                } else {
                    into[count++] = deliver(copy, consumer);
                }
            }
        }
        if (count == 0) {
            groups.suspend(consumer);
        } else if (group.ready.deliverable() > 0) {
            groups.wakeOne(group);
        }
        return count;
    }

    private @Nullable DeliveryState pollUrgent(ConsumerState consumer) {
        DeliveryState next = consumer.urgent.pollFirst();
        if (next != null) {
            capacity.memory().releaseUrgent(next.heapBytes());
        }
        return next;
    }

    private DeliveryState deliver(Copy copy, ConsumerState consumer) {
        copies.fire(copy, Event.DELIVER);
        consumer.unsettled++;
        consumer.bytesLeft -= copy.size;
        counters.delivered(step.now());
        DeliveryState delivery = consumer.newDelivery(copy, nextDelivery++);
        delivery.deadline = Deadlines.after(step.now(), ackTimeout);
        inFlight.add(delivery);
        step.tickBy(delivery.deadline);
        return delivery;
    }

    // Settling. Each command returns false if the delivery is already settled or has no copy.

    /**
     * Acknowledges a delivery.
     *
     * @param nanos the monotonic time in nanoseconds, for the statistics
     */
    public boolean acknowledge(DeliveryState delivery, long nanos) {
        if (!settle(delivery)) {
            return false;
        }
        counters.acknowledged(step.now(), nanos, delivery.handedAt());
        delivery.consumer().countAcknowledgement(step.now());
        if (delivery.copy() instanceof Copy.Directed copy) {
            fanOut.acknowledge(copy);
        } else {
            copies.fire(delivery.copy(), Event.ACK);
        }
        return true;
    }

    /**
     * Fails a delivery. The copy is redelivered unless its attempts are used up or it has expired.
     *
     * @param pause the milliseconds until the redelivery, or {@link #DEFAULT_PAUSE}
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
        if (deadReason != null || redelivery.isExhausted(copy.failed)) {
            String reason = deadReason != null ? deadReason : redelivery.exhausted(error);
            DeadLetterCause cause = new DeadLetterCause(reason, copy.failed, error, step.millis());
            step.effects().report(delivery, Optional.of(error), Optional.of(cause));
            if (copy instanceof Copy.Directed directed) {
                fanOut.giveUp(directed, cause);
            } else {
                copies.giveUp(copy, cause);
            }
            return true;
        }
        counters.requeued++;
        step.effects().report(delivery, Optional.of(error), Optional.empty());
        long wait = pause >= 0 ? pause : redelivery.pause(copy.failed, delivery.number);
        if (step.hasExpired(copy)) {
            expire(copy, Event.DISCARD);
        } else if (wait > 0) {
            copies.fire(copy, Event.BACK_OFF, Deadlines.after(step.now(), wait));
        } else {
            requeue(copy, Event.RETRY);
        }
        return true;
    }

    /** Takes a delivery back without counting an attempt. */
    public boolean giveBack(DeliveryState delivery) {
        if (!settle(delivery)) {
            return false;
        }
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
        if (!settle(delivery)) {
            return;
        }
        if (delivery.copy() instanceof Copy.Directed copy && copy.fanOut().hasEnded()) {
            fanOut.cancel(copy);
        } else {
            copies.fire(delivery.copy(), Event.POSTPONE, Deadlines.after(step.now(), pause));
        }
    }

    /** Sets the acknowledgement timeout of a delivery, counted from now. */
    public boolean extend(DeliveryState delivery, Duration time) {
        if (!delivery.hasCopy() || delivery.settled) {
            return false;
        }
        inFlight.extend(delivery, Deadlines.after(step.now(), time));
        step.tickBy(delivery.deadline);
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

    private boolean settle(DeliveryState delivery) {
        if (!delivery.hasCopy() || delivery.settled) {
            return false;
        }
        delivery.settled = true;
        inFlight.remove(delivery);
        delivery.consumer().unsettled--;
        delivery.consumer().bytesLeft += delivery.copy().size;
        groups.credited(delivery.consumer());
        return true;
    }

    private void giveBackAll(ConsumerState consumer, Predicate<DeliveryState> filter) {
        if (consumer.unsettled > 0) {
            inFlight.select(d -> d.consumer() == consumer && filter.test(d))
                    .forEach(this::giveBack);
        }
    }

    private void requeue(Copy copy, Event event) {
        copies.fire(copy, event);
        if (copy instanceof Copy.Directed directed && directed.isOrphan()) {
            fanOut.reassign(directed);
        }
    }

    // Time

    /** Handles everything that is due, and requests the next tick. */
    public void tick() {
        step.ticked();
        CopySchedule.Due due;
        // One at a time, because the end of one copy may end another one that is due.
        while ((due = copies.schedule.poll(step.now())) != null) {
            if (due.end) {
                waitEnded(due.copy);
            } else if (due.copy.state == State.BACKOFF) {
                requeue(due.copy, Event.OFFER);
            } else {
                due.copy.order = nextOrder++;
                offer(due.copy);
            }
        }
        inFlight.due(step.now()).forEach(this::timeOut);
        groups.abandoned(step.now(), groupTimeout).forEach(this::removeGroup);
        step.tickBy(Math.min(copies.schedule.next(), inFlight.next()));
        step.tickBy(groups.nextEnd(groupTimeout));
    }

    private void waitEnded(Copy copy) {
        if (copy instanceof Copy.Awaited awaited && !step.hasExpired(copy)) {
            counters.expired++;
            fanOut.cancel(awaited);
        } else if (copy.isWaiting()) {
            expire(copy, Event.DISCARD);
        }
    }

    /* The timeout counts from the hand-over to the listener, which may be later than the take. */
    private void timeOut(DeliveryState delivery) {
        long handed = delivery.handedAt();
        long start = handed < 0 ? step.now() : handed / QueueStep.NANOS_PER_MILLI;
        long end = Deadlines.after(start, ackTimeout);
        if (!delivery.extended && end > step.now()) {
            inFlight.extend(delivery, end);
        } else if (delivery.aliveUntil > step.now()) {
            inFlight.extend(delivery, delivery.aliveUntil);
        } else if (delivery.consumer().gone) {
            // The listener of a closed consumer may never have looked at it.
            giveBack(delivery);
        } else {
            String more = delivery.aliveUntil == Long.MIN_VALUE ? "" : " and its extension";
            fail(
                    delivery,
                    "not acknowledged within " + settings.ackTimeout() + more,
                    DEFAULT_PAUSE,
                    null);
        }
    }

    private void removeGroup(ConsumerGroup group) {
        if (!inFlight.select(d -> d.copy().group == group.bit).isEmpty()) {
            // A closed consumer is still working on one of the group's copies.
            group.emptySince = step.now();
            return;
        }
        List<Copy> waiting = group.ready.all();
        copies.schedule.allDelayed().stream()
                .filter(copy -> copy.group == group.bit)
                .forEach(waiting::add);
        String reason = "nobody consumed for group '" + group.name + "' for " + groupTime;
        for (Copy copy : waiting) {
            copies.giveUp(copy, new DeadLetterCause(reason, copy.failed, "", step.millis()));
        }
        groups.remove(group);
        step.effects().saveQueue();
    }

    private void expire(Copy copy, Event event) {
        counters.expired++;
        discard(copy, event);
    }

    private void discard(Copy copy, Event event) {
        if (copy instanceof Copy.Personal personal) {
            fanOut.discard(personal, event);
        } else {
            copies.fire(copy, event);
        }
    }

    // Administration

    /** Changes the settings. A delivery in flight keeps at least the time that it was given. */
    public void configure(QueueSettings changed, Duration maxBackoff) {
        long timeout = Deadlines.millis(changed.ackTimeout());
        if (timeout < ackTimeout) {
            // Later deliveries will be due before these, so these must be sorted.
            inFlight.select(any -> true).forEach(d -> inFlight.extend(d, d.deadline));
        }
        settings = changed;
        ackTimeout = timeout;
        redelivery = new RedeliveryPolicy(changed, maxBackoff);
        capacity.messages().limit(changed.maxDepth());
        copies.configure(changed);
    }

    /** Discards all waiting copies and returns the number of their messages. */
    public long purge() {
        long before = copies.depth();
        waiting().forEach(copy -> discard(copy, Event.DISCARD));
        return before - copies.depth();
    }

    /** Discards all dead letters and returns their number. */
    public long purgeDead() {
        List<DeadLetters.Dead> all = copies.dead.select(any -> true, Integer.MAX_VALUE);
        for (DeadLetters.Dead dead : all) {
            copies.dead.remove(dead);
            discardDead(dead.copy());
        }
        return all.size();
    }

    /** Ends a dead letter that the caller has removed from {@link #deadLetters}. */
    public void discardDead(Copy copy) {
        copies.fire(copy, Event.DISCARD);
    }

    /** Marks the queue as deleted and returns the store references of its messages. */
    public long[] delete() {
        deleted = true;
        capacity.close();
        List<Copy> all = waiting();
        copies.dead.select(any -> true, Integer.MAX_VALUE).forEach(dead -> all.add(dead.copy()));
        return all.stream().mapToLong(Copy::ref).distinct().toArray();
    }

    List<Copy> waiting() {
        List<Copy> all = new ArrayList<>();
        groups.forEachReady(ready -> all.addAll(ready.all()));
        all.addAll(copies.unclaimed);
        all.addAll(copies.away.all());
        all.addAll(copies.schedule.allDelayed());
        return all;
    }

    /** Selects the waiting messages that follow a position. */
    public BrowseSelection browse(int limit, BrowsePosition after) {
        BrowseSelection next =
                new BrowseSelection(limit, after, settings.type() == QueueType.PRIORITY);
        if (!after.delayed()) {
            groups.forEachReady(ready -> ready.after(after, next::offer, next::offer));
            copies.unclaimed.forEach(next::offer);
            copies.away.all().forEach(next::offer);
        }
        if (next.isComplete()) {
            copies.schedule.forEachDelay(
                    due -> next.offer(new BrowsePosition(true, due.at, due.number), due.copy));
        }
        return next;
    }

    public QueueGauges gauges() {
        List<Copy> next = new ArrayList<>();
        groups.forEachReady(ready -> ready.forEach(first -> !next.add(first)));
        if (!copies.unclaimed.isEmpty()) {
            next.add(copies.unclaimed.iterator().next());
        }
        long oldest = 0;
        for (Copy copy : next) {
            oldest = Math.max(oldest, copy.age(step.now(), step.millis()));
        }
        return new QueueGauges(
                groups.isPaused(),
                copies.readyCopies(),
                inFlight.size(),
                copies.schedule.delayed(),
                copies.dead.size(),
                oldest,
                groups.consumers().size(),
                counters.counts(step.now()),
                counters.work);
    }

    public QueueStats stats() {
        long[] oldest = {0};
        Consumer<Copy> measure =
                copy -> oldest[0] = Math.max(oldest[0], copy.age(step.now(), step.millis()));
        // Ready copies are in the order of sending, apart from delayed ones, so the first one will
        // do.
        groups.forEachReady(
                ready ->
                        ready.forEach(
                                copy -> {
                                    measure.accept(copy);
                                    return false;
                                }));
        copies.schedule.forEachDelayed(measure);
        copies.unclaimed.forEach(measure);
        copies.away.all().forEach(measure);
        return counters.stats(step.now(), copies.depth(), inFlight.size(), oldest[0]);
    }

    /** Returns the name under which messages wait for a consumer. Each owner has its own ids. */
    public ConsumerName nameFor(ConsumerName given, String owner) {
        return fanOut.nameFor(given, owner);
    }

    /** Returns the age of its message at which each copy's backoff ends. */
    Map<Copy, Long> retryAges() {
        Map<Copy, Long> ages = new HashMap<>();
        copies.schedule.forEachDelay(
                due -> {
                    if (due.copy.state == State.BACKOFF) {
                        ages.put(due.copy, step.ageAt(due.copy, due.at));
                    }
                });
        return ages;
    }

    /** Returns the number of deliveries in flight. */
    public int unsettled() {
        return inFlight.size();
    }

    /** Returns the unsettled deliveries that have reached their listeners. */
    public List<DeliveryState> handedOver() {
        return inFlight.select(delivery -> delivery.handedAt() >= 0);
    }
}
