package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Payload;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.await.EventMatcher;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.ValuePath;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Round;
import io.mpreg.engine.rpc.history.SignalShape;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.peer.SentSignal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The messages and time-outs of one workflow's waits, on their way into its history. Not
 * thread-safe.
 */
final class Arrivals {

    private static final CompletableFuture<Boolean> IGNORED =
            CompletableFuture.completedFuture(false);

    /** The source of the events and signals of one workflow. */
    interface Source {
        /** Returns the time by the clock that dates ids. */
        long wallMillis();

        /**
         * Returns the catch-up of a wait whose time is over.
         *
         * @param timesOut false for the end of a batch
         */
        OverdueWait.CatchUp catchUp(EventPlan wait, long expiry, boolean timesOut);

        /** Returns whether the end of a delay must look for a cancellation in an outbox. */
        boolean hasCancellingOutbox();

        /** Returns the catch-up of a delay that is over. */
        OverdueWait.CatchUp catchUpWithCancellation(long due);
    }

    private record Pending(Fact.Arrival fact, int size, CompletableFuture<Boolean> stored) {}

    private final History history;
    private final Waits waits;
    private final FactWriter writer;
    private final WorkflowHandle resident;
    private final Source source;
    private final Runnable wake;
    private final boolean oneEventEach;
    private final List<Pending> pending = new ArrayList<>(0);

    Arrivals(
            History history,
            Waits waits,
            FactWriter writer,
            WorkflowHandle resident,
            Source source,
            Runnable wake,
            boolean oneEventEach) {
        this.oneEventEach = oneEventEach;
        this.resident = resident;
        this.history = history;
        this.waits = waits;
        this.writer = writer;
        this.source = source;
        this.wake = wake;
    }

    private List<Pending> pending(int event) {
        pending.removeIf(one -> history.hasArrived(one.fact.event(), one.fact.messageId()));
        return pending.stream().filter(one -> one.fact.event() == event).toList();
    }

    private boolean takesFacts(int event) {
        return waits.isOpen(event)
                && writer.underWay(Fact.WaitEnd.class).noneMatch(end -> end.event() == event);
    }

    /** Takes a message. The future completes when it is stored, or needs no storing. */
    CompletableFuture<Boolean> offer(int event, UnifiedMessage message, long now) {
        if (oneEventEach && takesFacts(event)) {
            for (EventPlan earlier :
                    history.graph.earlierWaitsLike(history.graph.events().get(event))) {
                CompletableFuture<Boolean> stored = take(earlier.index(), message, now);
                if (has(earlier.index(), message.id().toString())) {
                    return stored;
                }
            }
        }
        return take(event, message, now);
    }

    private boolean has(int event, String id) {
        return history.hasArrived(event, id)
                || pending(event).stream().anyMatch(one -> one.fact.messageId().equals(id));
    }

    private boolean isFull(EventPlan wait) {
        List<Pending> more = pending(wait.index());
        return Waits.isFull(
                wait,
                history.arrivals(wait.index()).size() + more.size(),
                waits.bytes(wait.index()) + more.stream().mapToLong(Pending::size).sum());
    }

    private CompletableFuture<Boolean> store(Fact.Arrival arrival, Payload value) {
        CompletableFuture<Boolean> stored = writer.write(arrival, value);
        pending.add(new Pending(arrival, value.size(), stored));
        return stored;
    }

    /**
     * Gives a signal to the first open wait for it. Yields false if a condition has yet to decide
     * which that is, or a later stage may have it.
     */
    CompletableFuture<Boolean> signal(SentSignal signal, boolean stopped, long now) {
        List<EventPlan> all =
                history.graph.events().stream()
                        .filter(EventPlan::isSignal)
                        .sorted(
                                Comparator.comparingInt(
                                        wait -> history.plan(wait.command()).level()))
                        .toList();
        List<EventPlan> named =
                all.stream().filter(wait -> wait.spec().pattern().equals(signal.name())).toList();
        if (named.stream().anyMatch(wait -> has(wait.index(), signal.key()))) {
            return Futures.forAll(pending, Pending::stored).thenApply(stored -> true);
        }
        if (history.round
                .past()
                .signals()
                .contains(Round.signalMark(signal.name(), signal.key()))) {
            return CompletableFuture.completedFuture(true);
        }
        boolean mayComeLater = !stopped && history.expectsStage();
        if (named.isEmpty() && !history.expectsStage() && !(stopped && history.round.isStaged())) {
            throw signal.conflict(
                    "its signals are "
                            + all.stream().map(wait -> wait.spec().pattern()).distinct().toList());
        }
        List<EventPlan> open =
                named.stream()
                        .filter(
                                wait ->
                                        takesFacts(wait.index())
                                                && !isFull(wait)
                                                && !isOmitted(history.plan(wait.command())))
                        .toList();
        if (open.isEmpty() && mayComeLater) {
            return IGNORED;
        }
        if (stopped || open.isEmpty()) {
            throw signal.conflict(
                    stopped ? "it has stopped" : "each wait for it has had one, or has ended");
        }
        EventPlan first = open.get(0);
        Payload value = SignalShape.valueOf(first, signal.payload());
        CommandPlan step = history.plan(first.command());
        return open.size() > 1 && !step.conditions().isEmpty() && !waits.isReached(step)
                ? IGNORED
                : store(new Fact.Arrival(first.index(), now, signal.key()), value);
    }

    /** Returns whether a wait for a signal is open. */
    boolean awaitsSignals() {
        return history.graph.events().stream()
                .anyMatch(wait -> wait.isSignal() && waits.isOpen(wait.index()));
    }

    private boolean isOmitted(CommandPlan step) {
        return waits.isReached(step) && history.omittedBy(step).isPresent();
    }

    private CompletableFuture<Boolean> take(int event, UnifiedMessage message, long now) {
        EventPlan plan = history.graph.events().get(event);
        EventMatcher matcher = new EventMatcher(plan);
        String id = message.id().toString();
        long at = timeOf(message, waits.expiry(event), now);
        if (!takesFacts(event)
                || at > waits.expiry(event)
                || history.hasArrived(event, id)
                || !matcher.matches(message)) {
            return IGNORED;
        }
        if (has(event, id) || isFull(plan)) {
            // If those writes fail, this message is needed again.
            return Futures.forAll(pending(event), Pending::stored).thenApply(stored -> false);
        }
        try {
            return store(new Fact.Arrival(event, at, id), matcher.value(message));
        } catch (ValuePath.Missing e) {
            return writer.write(
                    new Fact.WaitEnd(event, at, plan.unreadable(e).error()), Payload.NULL);
        }
    }

    /* An outbox may publish a message long after its commit. The id still has the time of the send. */
    private long timeOf(UnifiedMessage message, long expiry, long now) {
        long published =
                Math.min(now, Math.max(history.since, message.timestamp() - resident.shift));
        long sent = now - (source.wallMillis() - message.id().millis());
        return published > expiry && sent >= history.since ? sent : published;
    }

    /** Ends the waits whose time is over, and returns the time at which the next one's is. */
    long expire(long now) {
        long next = Waits.NEVER;
        for (int event = 0; event < history.graph.events().size(); event++) {
            if (takesFacts(event) && pending(event).isEmpty()) {
                long expiry = waits.expiry(event);
                OptionalLong look =
                        expiry > now
                                ? OptionalLong.of(expiry)
                                : overdue(event, expiry, now).nextLook(now, wake);
                if (look.isEmpty()) {
                    var unused =
                            writer.write(
                                    new Fact.WaitEnd(event, expiry, Optional.empty()),
                                    Payload.NULL);
                } else {
                    next = Math.min(next, look.getAsLong());
                }
            }
        }
        return next;
    }

    private OverdueWait overdue(int event, long expiry, long now) {
        EventPlan wait = history.graph.events().get(event);
        return overdue(
                event, expiry, now, () -> source.catchUp(wait, expiry, !waits.isCollecting(event)));
    }

    private OverdueWait overdue(
            int key, long expiry, long now, Supplier<OverdueWait.CatchUp> catchUp) {
        if (resident.overdue.isEmpty()) {
            resident.overdue = new HashMap<>(2);
        }
        return resident.overdue.compute(
                key,
                (same, known) ->
                        known != null && known.expiry == expiry
                                ? known
                                : new OverdueWait(expiry, now, catchUp.get()));
    }

    /**
     * Ends a step's delay, unless a cancellation that was committed in time may be on its way.
     *
     * @return the time of the next look; empty if the step may begin
     */
    OptionalLong endDelay(int step, long due, long now) {
        return resident.overdue.containsKey(~step) || source.hasCancellingOutbox()
                ? overdue(~step, due, now, () -> source.catchUpWithCancellation(due))
                        .nextLook(now, wake)
                : OptionalLong.empty();
    }

    /** Returns the reason why a wait or a delay has long been unable to end. */
    Optional<String> trouble(long now) {
        return resident.overdue.isEmpty()
                ? Optional.empty()
                : resident.overdue.entrySet().stream()
                        .flatMap(
                                one ->
                                        subject(one.getKey(), now)
                                                .flatMap(it -> one.getValue().trouble(it, now))
                                                .stream())
                        .findFirst();
    }

    private Optional<String> subject(int key, long now) {
        if (key < 0) {
            return history.stop() == null && history.outcome(~key) == null
                    ? Optional.of("the delay of step '" + history.plan(~key).name() + "'")
                    : Optional.empty();
        }
        return takesFacts(key) && waits.expiry(key) <= now
                ? Optional.of(
                        "its wait for '" + history.graph.events().get(key).spec().pattern() + "'")
                : Optional.empty();
    }
}
