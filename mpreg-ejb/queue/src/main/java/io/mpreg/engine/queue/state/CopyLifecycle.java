package io.mpreg.engine.queue.state;

import static io.mpreg.concurrent.TransitionTable.on;
import static io.mpreg.engine.queue.state.Copy.Event.ACK;
import static io.mpreg.engine.queue.state.Copy.Event.AWAIT;
import static io.mpreg.engine.queue.state.Copy.Event.BACK_OFF;
import static io.mpreg.engine.queue.state.Copy.Event.DELAY;
import static io.mpreg.engine.queue.state.Copy.Event.DELIVER;
import static io.mpreg.engine.queue.state.Copy.Event.DISCARD;
import static io.mpreg.engine.queue.state.Copy.Event.DROP;
import static io.mpreg.engine.queue.state.Copy.Event.FAN_OUT;
import static io.mpreg.engine.queue.state.Copy.Event.FOUND_BACKING_OFF;
import static io.mpreg.engine.queue.state.Copy.Event.FOUND_DEAD;
import static io.mpreg.engine.queue.state.Copy.Event.FOUND_HELD;
import static io.mpreg.engine.queue.state.Copy.Event.GIVE_UP;
import static io.mpreg.engine.queue.state.Copy.Event.HOLD;
import static io.mpreg.engine.queue.state.Copy.Event.NO_CONSUMER;
import static io.mpreg.engine.queue.state.Copy.Event.OFFER;
import static io.mpreg.engine.queue.state.Copy.Event.POSTPONE;
import static io.mpreg.engine.queue.state.Copy.Event.REMOVED;
import static io.mpreg.engine.queue.state.Copy.Event.RETRY;
import static io.mpreg.engine.queue.state.Copy.Event.RETURN;
import static io.mpreg.engine.queue.state.Copy.Event.SKIP;
import static io.mpreg.engine.queue.state.Copy.Event.WITHDRAW;
import static io.mpreg.engine.queue.state.Copy.State.AWAY;
import static io.mpreg.engine.queue.state.Copy.State.BACKOFF;
import static io.mpreg.engine.queue.state.Copy.State.DEAD;
import static io.mpreg.engine.queue.state.Copy.State.DELIVERED;
import static io.mpreg.engine.queue.state.Copy.State.DONE;
import static io.mpreg.engine.queue.state.Copy.State.FANNED_OUT;
import static io.mpreg.engine.queue.state.Copy.State.HELD;
import static io.mpreg.engine.queue.state.Copy.State.NEW;
import static io.mpreg.engine.queue.state.Copy.State.READY;
import static io.mpreg.engine.queue.state.Copy.State.SCHEDULED;
import static io.mpreg.engine.queue.state.Copy.State.UNCLAIMED;
import static io.mpreg.engine.queue.state.Copy.State.WITHDRAWN;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.CANCEL_TIMER;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.CLAIM_KEY;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.DEQUEUE;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.ENQUEUE;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.FREE_KEY;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.KEEP_DEAD;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.PARK;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.RELEASE;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.REQUEUE;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.SET_TIMER;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.STORE_DEAD;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.STORE_DONE;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.STORE_FAILURES;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.UNLOAD;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.UNPARK;
import static io.mpreg.engine.queue.state.CopyLifecycle.Action.WATCH_EXPIRY;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.concurrent.TransitionTable;
import io.mpreg.concurrent.TransitionTable.Transition;
import io.mpreg.engine.queue.capacity.QueueCapacity;
import io.mpreg.engine.queue.spi.BrowsePosition;
import io.mpreg.engine.queue.spi.ConsumerName;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.Failures;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.state.Copy.Event;
import io.mpreg.engine.queue.state.Copy.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The life of a copy: the transition table, and the collections that hold the copies of one queue
 * in each state. {@link #fire} is the only code that changes the state of a copy; a pair of state
 * and event that is missing from the table is a bug and throws.
 *
 * <p>Actions change only memory. They add store writes, wake-ups and timers to the step's {@link
 * QueueEffects}, which the caller carries out after the lock. Guarded by the queue's lock.
 */
final class CopyLifecycle {

    /** The columns are: state, event, next state, actions in order. */
    static final TransitionTable<State, Event, Action> TABLE =
            new TransitionTable<>(
                    // Without the type, the compiler infers all rows together, which is very slow.
                    List.<Transition<State, Event, Action>>of(
                            on(NEW, DELAY, SCHEDULED, SET_TIMER),
                            on(NEW, OFFER, READY, ENQUEUE),
                            on(NEW, GIVE_UP, DEAD, STORE_DEAD, KEEP_DEAD),
                            on(NEW, FOUND_BACKING_OFF, BACKOFF, CLAIM_KEY, SET_TIMER),
                            on(NEW, FOUND_DEAD, DEAD, KEEP_DEAD),
                            on(NEW, FOUND_HELD, HELD, CLAIM_KEY),
                            // A message of a lease, which its consumer has already.
                            on(NEW, DELIVER, DELIVERED, CLAIM_KEY),
                            on(NEW, DISCARD, DONE, STORE_DONE),
                            on(SCHEDULED, OFFER, READY, ENQUEUE),
                            on(
                                    SCHEDULED,
                                    GIVE_UP,
                                    DEAD,
                                    CANCEL_TIMER,
                                    RELEASE,
                                    STORE_DEAD,
                                    KEEP_DEAD),
                            on(SCHEDULED, DISCARD, DONE, CANCEL_TIMER, RELEASE, STORE_DONE),
                            on(READY, DELIVER, DELIVERED),
                            on(READY, SKIP, DONE, FREE_KEY, RELEASE, STORE_DONE),
                            on(READY, GIVE_UP, DEAD, DEQUEUE, RELEASE, STORE_DEAD, KEEP_DEAD),
                            on(READY, DISCARD, DONE, DEQUEUE, RELEASE, STORE_DONE),
                            on(DELIVERED, ACK, DONE, FREE_KEY, RELEASE, STORE_DONE),
                            on(DELIVERED, RETURN, READY, REQUEUE),
                            on(DELIVERED, POSTPONE, BACKOFF, SET_TIMER),
                            on(DELIVERED, RETRY, READY, STORE_FAILURES, REQUEUE),
                            on(DELIVERED, BACK_OFF, BACKOFF, STORE_FAILURES, SET_TIMER),
                            on(DELIVERED, GIVE_UP, DEAD, FREE_KEY, RELEASE, STORE_DEAD, KEEP_DEAD),
                            on(DELIVERED, DISCARD, DONE, FREE_KEY, RELEASE, STORE_DONE),
                            on(DELIVERED, HOLD, HELD),
                            on(HELD, ACK, DONE, FREE_KEY, RELEASE, STORE_DONE),
                            on(HELD, REMOVED, DONE, FREE_KEY, RELEASE),
                            on(HELD, RETURN, READY, REQUEUE),
                            on(HELD, BACK_OFF, BACKOFF, STORE_FAILURES, SET_TIMER),
                            on(HELD, GIVE_UP, DEAD, FREE_KEY, RELEASE, STORE_DEAD, KEEP_DEAD),
                            on(HELD, DISCARD, DONE, FREE_KEY, RELEASE, STORE_DONE),
                            on(BACKOFF, OFFER, READY, REQUEUE),
                            on(
                                    BACKOFF,
                                    GIVE_UP,
                                    DEAD,
                                    CANCEL_TIMER,
                                    FREE_KEY,
                                    RELEASE,
                                    STORE_DEAD,
                                    KEEP_DEAD),
                            on(BACKOFF, DISCARD, DONE, CANCEL_TIMER, FREE_KEY, RELEASE, STORE_DONE),
                            on(DEAD, DISCARD, DONE, STORE_DONE),
                            // Transitions for an operator's move, edit or removal.
                            on(READY, WITHDRAW, WITHDRAWN),
                            on(SCHEDULED, WITHDRAW, WITHDRAWN, CANCEL_TIMER),
                            on(BACKOFF, WITHDRAW, WITHDRAWN, CANCEL_TIMER),
                            on(WITHDRAWN, RETURN, READY, REQUEUE),
                            on(WITHDRAWN, DELAY, SCHEDULED, SET_TIMER),
                            on(WITHDRAWN, POSTPONE, BACKOFF, SET_TIMER),
                            on(WITHDRAWN, ACK, DONE, FREE_KEY, RELEASE, STORE_DONE),
                            on(WITHDRAWN, DISCARD, DONE, FREE_KEY, RELEASE, STORE_DONE),
                            // Streams only: DROP forgets the in-memory copy without storing
                            // anything. The message itself is in the stream's log, not in the copy.
                            on(SCHEDULED, DROP, DONE, CANCEL_TIMER, RELEASE),
                            on(READY, DROP, DONE, DEQUEUE, RELEASE),
                            on(DELIVERED, DROP, DONE, FREE_KEY, RELEASE),
                            on(BACKOFF, DROP, DONE, CANCEL_TIMER, FREE_KEY, RELEASE),
                            // BROADCAST and QUORUM only. The first two rows are for the copy of an
                            // absent consumer that may return. The rest are for the original, from
                            // which each consumer gets its copy.
                            on(NEW, AWAIT, AWAY, PARK),
                            on(AWAY, DISCARD, DONE, UNPARK, RELEASE),
                            on(NEW, FAN_OUT, FANNED_OUT, UNLOAD),
                            on(NEW, NO_CONSUMER, UNCLAIMED, PARK),
                            on(SCHEDULED, FAN_OUT, FANNED_OUT, UNLOAD),
                            on(SCHEDULED, NO_CONSUMER, UNCLAIMED, PARK),
                            on(UNCLAIMED, FAN_OUT, FANNED_OUT, UNPARK, UNLOAD),
                            on(UNCLAIMED, DISCARD, DONE, UNPARK, RELEASE, STORE_DONE),
                            on(FANNED_OUT, FAN_OUT, FANNED_OUT),
                            on(FANNED_OUT, NO_CONSUMER, UNCLAIMED, PARK, WATCH_EXPIRY),
                            on(FANNED_OUT, ACK, DONE, RELEASE, STORE_DONE),
                            on(FANNED_OUT, GIVE_UP, DEAD, RELEASE, STORE_DEAD, KEEP_DEAD),
                            on(FANNED_OUT, DISCARD, DONE, RELEASE, STORE_DONE)));

    /** The actions of a transition. */
    enum Action {
        /** Adds the copy to the ready copies and wakes a consumer. */
        ENQUEUE,
        /** Puts the copy back at its old position and wakes a consumer. */
        REQUEUE,
        /** Removes the copy from the ready copies and frees its ordering key. */
        DEQUEUE,
        /** Takes the ordering key, or the next turn for it. */
        CLAIM_KEY,
        /** Passes the ordering key to the next copy and wakes a consumer for it. */
        FREE_KEY,
        /** Schedules the end of the delay or backoff. */
        SET_TIMER,
        /** Cancels the delay or backoff. */
        CANCEL_TIMER,
        /** Schedules the expiry, if the message has one. */
        WATCH_EXPIRY,
        /** Sets the copy aside until a suitable consumer attaches. */
        PARK,
        /** Undoes {@link #PARK}. */
        UNPARK,
        /** Drops the cached content and the scheduled expiry. */
        UNLOAD,
        /**
         * Unloads; the last active copy also releases the capacity and pinned keys of the message.
         */
        RELEASE,
        /** Adds a dead letter, and discards the oldest one beyond the limit. */
        KEEP_DEAD,
        /** Stores the number of failed deliveries and the end of the pause. */
        STORE_FAILURES,
        /** Stores the dead letter's cause. */
        STORE_DEAD,
        /** Stores that the group is done; the last copy removes the message from the store. */
        STORE_DONE
    }

    final CopySchedule<Copy> schedule = new CopySchedule<>(Copy::mayExpire);
    final FailureNotes<Copy> notes;
    final UnreadableWaits<Copy> unreadable = new UnreadableWaits<>();
    final Set<Copy> unclaimed = new LinkedHashSet<>(0);
    final AwayCopies away = new AwayCopies();

    /** The originals that are unclaimed or have a copy that is away, in the order of browsing. */
    final NavigableMap<BrowsePosition, Copy> parked = new TreeMap<>();

    final DeadLetters dead;
    final Deduplication deduplication;

    /** Null unless the queue is that of a persistent name. */
    @Nullable SubscriptionRules subscription;

    /** Null unless the queue is a stream. */
    @Nullable StreamLeases leases;

    private final int queue;
    private boolean keepsDead;
    private final QueueStep step;
    private final ConsumerGroups groups;
    private final QueueCounters counters;
    private final QueueCapacity capacity;

    /** The number of messages with at least one waiting copy, apart from those of a stream. */
    private int depth;

    private int waitingCopies;

    /** The copies of each group that are neither done nor dead, by its bit. */
    final int[] unfinished = new int[Long.SIZE];

    CopyLifecycle(
            int queue,
            QueueSettings settings,
            QueueEngineSettings limits,
            QueueStep step,
            ConsumerGroups groups,
            QueueCounters counters,
            QueueCapacity capacity) {
        this.queue = queue;
        this.keepsDead = settings.deadLetter();
        this.dead = new DeadLetters(limits, capacity);
        this.deduplication = new Deduplication(settings);
        this.step = step;
        this.groups = groups;
        this.counters = counters;
        this.capacity = capacity;
        this.notes = new FailureNotes<>(capacity, step);
    }

    void configure(QueueSettings settings) {
        keepsDead = settings.deadLetter();
        deduplication.configure(settings);
    }

    /** Returns a new list of the copies that are not in flight, held or dead. */
    List<Copy> waiting() {
        List<Copy> all = new ArrayList<>();
        groups.forEachReady(ready -> all.addAll(ready.all()));
        all.addAll(unclaimed);
        all.addAll(away.all());
        all.addAll(schedule.allDelayed());
        return all;
    }

    /** Returns a new list of a group's own waiting copies. */
    List<Copy> waiting(ConsumerGroup group) {
        List<Copy> waiting = group.ready.all();
        schedule.allDelayed().stream()
                .filter(copy -> copy.group == group.bit)
                .forEach(waiting::add);
        return waiting;
    }

    /** Returns the number of waiting copies that are not delayed. */
    int readyCopies() {
        return waitingCopies - schedule.delayed();
    }

    /** Returns whether a copy pauses before its next try, and not for an interrupted move. */
    boolean awaitsTry(Copy copy) {
        return copy.state == BACKOFF && notes.move(copy).isEmpty();
    }

    int depth() {
        return depth;
    }

    /** Applies an event to a copy. */
    void fire(Copy copy, Event event) {
        fire(copy, event, 0, null);
    }

    /** Applies an event that makes the copy wait until a monotonic time. */
    void fire(Copy copy, Event event, long due) {
        fire(copy, event, due, null);
    }

    /** Applies an event that makes the copy a dead letter. */
    void fire(Copy copy, Event event, DeadLetterCause cause) {
        fire(copy, event, 0, event == GIVE_UP ? dead.bounded(copy.group, cause) : cause);
    }

    private void fire(Copy copy, Event event, long due, @Nullable DeadLetterCause cause) {
        Transition<State, Event, Action> row = TABLE.get(copy.state, event);
        count(copy, -1);
        copy.state = row.to();
        count(copy, 1);
        for (int i = 0; i < row.actions().size(); i++) {
            switch (row.actions().get(i)) {
                case ENQUEUE -> {
                    claiming(copy).add(copy);
                    wake(copy);
                }
                case REQUEUE -> {
                    ready(copy).putBack(copy);
                    wake(copy);
                }
                case DEQUEUE -> leave(copy, true);
                case CLAIM_KEY -> claiming(copy).claimKey(copy);
                case FREE_KEY -> leave(copy, false);
                case SET_TIMER -> {
                    schedule.delay(copy, due);
                    if (copy instanceof Copy.Streamed streamed) {
                        streamed.pauses(due - step.now());
                    }
                    step.tickBy(due);
                }
                case CANCEL_TIMER -> schedule.cancel(copy);
                case WATCH_EXPIRY -> watchExpiry(copy);
                case PARK -> park(copy);
                case UNPARK -> unpark(copy);
                case UNLOAD -> unload(copy);
                case RELEASE -> release(copy, event == ACK || event == REMOVED);
                case KEEP_DEAD -> keepDead(copy, Objects.requireNonNull(cause));
                case STORE_FAILURES ->
                        storeFailures(copy, row.to() == BACKOFF ? step.ageAt(copy, due) : 0);
                case STORE_DEAD -> {
                    counters.deadLettered++;
                    step.effects().died(copy, groupOf(copy), Objects.requireNonNull(cause), true);
                    step.effects().deadLetter(copy, Objects.requireNonNull(cause));
                }
                case STORE_DONE -> storeDone(copy);
            }
        }
        if (copy.state == DONE && copy.siblings != null && !copy.terms.isDirected()) {
            copy.siblings.copies.remove(copy);
        }
    }

    /** Prepares a new copy: caches its content if there is space, and schedules its expiry. */
    void load(Copy copy, @Nullable MessageContent content) {
        if (content != null && capacity.tryCache(copy.size)) {
            copy.cached = content;
        }
        watchExpiry(copy);
    }

    /** Makes a new copy ready, or lets it wait for the rest of the pause after its last failure. */
    void offer(Copy copy, Failures failures) {
        notes.found(copy, failures);
        if (failures.unreadableSince().isPresent()) {
            beginUnreadable(copy, failures.unreadableSince().getAsLong());
        }
        long due =
                failures.retryAge() <= Failures.RELEASED
                        ? step.now()
                        : step.timeAt(copy, failures.retryAge());
        if (due > step.now()) {
            fire(copy, FOUND_BACKING_OFF, due);
        } else {
            fire(copy, OFFER);
        }
    }

    /** Lets a copy wait for a consumer that can decode it; returns the age since which it does. */
    long beginUnreadable(Copy copy, long age) {
        copy.flag(Copy.UNREADABLE, true);
        if (copy instanceof Copy.Streamed streamed) {
            streamed.feed.noteLongWait();
        }
        return unreadable.begin(copy, age);
    }

    /** Forgets that any consumer could not decode a copy. */
    void endUnreadable(Copy copy) {
        if (copy.is(Copy.UNREADABLE)) {
            copy.flag(Copy.UNREADABLE, false);
            unreadable.forget(copy);
            groups.offerAgain(copy);
        }
    }

    /** Makes a copy a dead letter, or discards it if the queue keeps no dead letters. */
    void giveUp(Copy copy, DeadLetterCause cause) {
        if (keepsDead && copy instanceof Copy.Streamed streamed) {
            fire(copy, DROP);
            streamed.feed.addDying(1);
            step.effects().stream().bury(new DyingCopy(groups.at(copy.group), streamed, cause));
        } else if (keepsDead) {
            fire(copy, GIVE_UP, cause);
        } else {
            step.effects().died(copy, groupOf(copy), cause, false);
            fire(copy, DISCARD);
        }
    }

    /** Returns the name of a copy's group; empty for the default group, and without a group. */
    String groupOf(Copy copy) {
        boolean known = copy.group >= 0 && (groups.mask() & 1L << copy.group) != 0;
        return known ? Objects.requireNonNullElse(groups.at(copy.group).name, "") : "";
    }

    /**
     * Releases the capacity and the pinned deduplication keys of a message without active copies.
     * One that ends unacknowledged, and not as a dead letter, loses its other keys too.
     */
    void releaseMessage(Copy copy, boolean acknowledged) {
        capacity.release(copy.size);
        if (!acknowledged && copy.state == DONE) {
            deduplication.forget(copy.terms, copy.id());
        }
        if (copy.terms.guarantee() != Guarantee.EXACTLY_ONCE) {
            return;
        }
        if (acknowledged) {
            deduplication.release(copy.terms, copy.id(), step.now());
        } else {
            deduplication.remove(copy.terms, copy.id());
        }
    }

    /** Schedules the end of a copy's wait for a monotonic time. */
    void expireAt(Copy copy, long end) {
        schedule.expire(copy, end);
        step.tickBy(end);
    }

    private void watchExpiry(Copy copy) {
        if (copy.expires()) {
            expireAt(copy, step.toMonotonic(copy, copy.terms.expiresAt()));
        }
    }

    private void count(Copy copy, int change) {
        if (subscription != null) {
            subscription.count(copy, change);
        }
        waitingCopies += copy.isWaiting() ? change : 0;
        if (copy.group >= 0 && copy.state != NEW && !copy.state.hasEnded()) {
            unfinished[copy.group] += change;
        }
        Copy.Siblings all = copy.siblings;
        if (all == null) {
            depth += copy.isWaiting() && !copy.isStreamed() ? change : 0;
        } else if (copy.isWaiting()) {
            depth += Integer.signum(all.waiting + change) - Integer.signum(all.waiting);
            all.waiting += change;
        } else if (copy.state == DELIVERED || copy.state == HELD || copy.state == WITHDRAWN) {
            all.inFlight += change;
        } else if (copy.state == DEAD) {
            all.dead += change;
        }
    }

    private ReadyCopies ready(Copy copy) {
        return copy instanceof Copy.Directed directed
                ? directed.target.ready
                : groups.at(copy.group).ready;
    }

    /** Returns the line of a copy that is about to claim its key, which a lease may hold. */
    private ReadyCopies claiming(Copy copy) {
        if (leases != null
                && copy.terms.orderingKey().isPresent()
                && !(copy instanceof Copy.Directed)) {
            leases.expandHolder(groups.at(copy.group), copy.terms.orderingKey().get());
        }
        return ready(copy);
    }

    private void wake(Copy copy) {
        if (copy instanceof Copy.Directed directed) {
            groups.wake(directed.target);
        } else {
            groups.wakeOne(groups.at(copy.group));
        }
    }

    private void leave(Copy copy, boolean wasQueued) {
        ReadyCopies ready = ready(copy);
        ready.leave(copy, wasQueued);
        if (copy.terms.orderingKey().isPresent() && ready.deliverable() > 0) {
            wake(copy);
        }
    }

    private void park(Copy copy) {
        if (copy instanceof Copy.Awaited awaited) {
            away.add(awaited);
            copy.fanOut().awaited.add(awaited);
        } else {
            unclaimed.add(copy);
        }
        parked.put(groups.positionOf(copy), copy.fanOut().original);
    }

    private void unpark(Copy copy) {
        if (copy instanceof Copy.Awaited awaited) {
            away.remove(awaited);
            copy.fanOut().awaited.remove(awaited);
        } else {
            unclaimed.remove(copy);
        }
        FanOutState message = copy.fanOut();
        if (message.awaited.isEmpty() && !unclaimed.contains(message.original)) {
            parked.remove(groups.positionOf(copy));
        }
    }

    void uncache(Copy copy) {
        if (copy.cached != null) {
            copy.cached = null;
            capacity.uncache(copy.size);
        }
    }

    private void unload(Copy copy) {
        uncache(copy);
        if (copy.expires() || copy instanceof Copy.Awaited) {
            schedule.stale();
        }
    }

    private void release(Copy copy, boolean acknowledged) {
        unload(copy);
        notes.forget(copy);
        endUnreadable(copy);
        if (copy instanceof Copy.Directed directed) {
            copy.fanOut().remove(directed);
            directed.target.copies.remove(directed);
        } else if (copy.isStreamed()) {
            capacity.release(0);
        } else if (endsMessage(copy)) {
            releaseMessage(copy, acknowledged);
        }
    }

    /*
     * Returns whether the whole message is finished once this copy has ended. A BROADCAST or QUORUM
     * message ends with its original, not with the copies made from it for each consumer. Any other
     * message has a copy for each group, and ends when none is waiting or in flight.
     */
    private static boolean endsMessage(Copy copy) {
        return copy.siblings == null
                || (copy.terms.isDirected()
                        ? !(copy instanceof Copy.Personal)
                        : copy.siblings.active() == 0);
    }

    private void keepDead(Copy copy, DeadLetterCause cause) {
        DeadLetters.Dead evicted = dead.add(copy, cause);
        if (evicted != null) {
            fire(evicted.copy(), DISCARD);
        }
    }

    /** Returns the failures of a copy that is not withdrawn, as a store has to have them now. */
    Failures failures(Copy copy) {
        return failures(copy, copy.state, () -> schedule.dueOf(copy));
    }

    /** Returns the failures that a copy has in a state, with the end of its backoff. */
    Failures failures(Copy copy, State waits, LongSupplier due) {
        long retryAge = 0;
        if (waits == BACKOFF && copy.failed > 0) {
            retryAge = step.ageAt(copy, due.getAsLong());
        } else if (waits != SCHEDULED && copy.failed == 0 && step.isBeforeItsTime(copy)) {
            retryAge = Failures.RELEASED;
        }
        return notes.stored(copy, copy.failed, unreadable.storedAge(copy, retryAge))
                .withCrashes(copy.crashes());
    }

    void storeFailures(Copy copy, long retryAge) {
        store(
                copy,
                notes.stored(copy, copy.failed, unreadable.storedAge(copy, retryAge))
                        .withCrashes(copy.crashes()));
    }

    void store(Copy copy, Failures failures) {
        if (copy instanceof Copy.Streamed streamed) {
            streamed.feed.failed(copy.offset(), failures);
            step.effects().storeCursors();
        } else if (!(copy instanceof Copy.Directed directed)) {
            step.effects().failed(copy.ref, copy.group, failures);
        } else if (copy.fanOut().remember(directed.target.name, failures)) {
            step.effects().failed(copy.ref, directed.target.name, failures);
        }
    }

    private void storeDone(Copy copy) {
        if (copy instanceof Copy.Streamed streamed) {
            streamed.feed.close(copy.offset(), copy.missed());
            step.effects().storeCursors();
            groups.wakeToLoad(groups.at(copy.group));
        } else if (endsMessage(copy) && (copy.siblings == null || copy.siblings.dead == 0)) {
            step.effects().finish(copy.ref, marks(copy));
        } else if (!(copy instanceof Copy.Personal)) {
            step.effects().finish(copy.ref, copy.group);
        }
    }

    private List<StoredMark> marks(Copy copy) {
        return deduplication.givesKeys(copy.terms)
                ? deduplication.marks(queue, copy.terms, copy.id(), step.now(), step.millis())
                : List.of();
    }

    /** Copies that wait for consumers that are away. */
    static final class AwayCopies {

        private final Map<ConsumerName, Set<Copy.Awaited>> byName = new LinkedHashMap<>(0);

        void add(Copy.Awaited copy) {
            byName.computeIfAbsent(copy.name(), name -> new LinkedHashSet<>()).add(copy);
        }

        void remove(Copy.Awaited copy) {
            ConsumerName name = copy.name();
            Set<Copy.Awaited> copies = byName.get(name);
            if (copies != null && copies.remove(copy) && copies.isEmpty()) {
                byName.remove(name);
            }
        }

        /** Returns the copies for a consumer in the order in which they began to wait. */
        List<Copy.Awaited> of(ConsumerName name) {
            return List.copyOf(byName.getOrDefault(name, Set.of()));
        }

        List<Copy> all() {
            List<Copy> all = new ArrayList<>();
            byName.values().forEach(all::addAll);
            return all;
        }
    }
}
