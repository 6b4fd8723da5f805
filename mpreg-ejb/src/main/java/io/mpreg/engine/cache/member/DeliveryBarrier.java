package io.mpreg.engine.cache.member;

import static io.mpreg.concurrent.TransitionTable.on;

import io.mpreg.concurrent.TransitionTable;
import io.mpreg.concurrent.TransitionTable.Transition;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The wait until a peer has applied the messages sent to it. One round trip is in flight, and
 * callers that arrive meanwhile share the next. A silent peer is waited for once, and then not
 * until it answers.
 *
 * <p><b>Threads.</b> Thread-safe. Futures complete outside the lock.
 */
final class DeliveryBarrier {
    private static final Duration PATIENCE = Duration.ofMillis(250);

    private enum State {
        IDLE,
        ASKING,
        /** Asking, with callers that wait for the next round trip. */
        QUEUED,
        /** Asking, but the answer is overdue. */
        SILENT
    }

    private enum Event {
        AWAIT,
        ANSWER,
        OVERDUE
    }

    private enum Action {
        /** Begins a round trip for the waiting callers. */
        ASK,
        /** Lets the waiting callers go without one. */
        SKIP
    }

    /** An answer, and the end of the patience, also let the callers of their round trip go. */
    private static final TransitionTable<State, Event, Action> TABLE =
            new TransitionTable<>(
                    List.of(
                            on(State.IDLE, Event.AWAIT, State.ASKING, Action.ASK),
                            on(State.ASKING, Event.AWAIT, State.QUEUED),
                            on(State.ASKING, Event.ANSWER, State.IDLE),
                            on(State.ASKING, Event.OVERDUE, State.SILENT),
                            on(State.QUEUED, Event.AWAIT, State.QUEUED),
                            on(State.QUEUED, Event.ANSWER, State.ASKING, Action.ASK),
                            on(State.QUEUED, Event.OVERDUE, State.SILENT, Action.SKIP),
                            on(State.SILENT, Event.AWAIT, State.SILENT, Action.SKIP),
                            on(State.SILENT, Event.ANSWER, State.IDLE)));

    private final Supplier<CompletableFuture<?>> roundTrip;
    private final Timers timers;
    private State state = State.IDLE;

    /** The future of the callers that no round trip covers yet. */
    private CompletableFuture<Void> waiting = new CompletableFuture<>();

    /** The future of the callers of the unanswered round trip. */
    private @Nullable CompletableFuture<Void> asked;

    DeliveryBarrier(Supplier<CompletableFuture<?>> roundTrip, Timers timers) {
        this.roundTrip = roundTrip;
        this.timers = timers;
    }

    CompletableFuture<Void> await() {
        return fire(Event.AWAIT, null);
    }

    /** Applies an event of a caller or of a round trip, and returns the waiting callers' future. */
    private CompletableFuture<Void> fire(Event event, @Nullable CompletableFuture<Void> round) {
        Transition<State, Event, Action> row;
        CompletableFuture<Void> callers;
        synchronized (this) {
            callers = waiting;
            if (event == Event.OVERDUE && round != asked) {
                // The timer has raced with the answer.
                return callers;
            }
            row = TABLE.get(state, event);
            state = row.to();
            asked =
                    row.actions().contains(Action.ASK)
                            ? callers
                            : state == State.IDLE ? null : asked;
            if (!row.actions().isEmpty()) {
                waiting = new CompletableFuture<>();
            }
        }
        if (round != null) {
            round.complete(null);
        }
        if (row.actions().contains(Action.ASK)) {
            ask(callers);
        } else if (row.actions().contains(Action.SKIP)) {
            callers.complete(null);
        }
        return callers;
    }

    private void ask(CompletableFuture<Void> round) {
        Timers.Timer timer = timers.schedule(PATIENCE, () -> fire(Event.OVERDUE, round));
        var unused =
                roundTrip
                        .get()
                        .whenComplete(
                                (reply, failure) -> {
                                    timer.cancel();
                                    fire(Event.ANSWER, round);
                                });
    }
}
