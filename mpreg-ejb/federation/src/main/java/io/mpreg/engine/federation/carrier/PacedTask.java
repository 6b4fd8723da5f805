package io.mpreg.engine.federation.carrier;

import static io.mpreg.concurrent.TransitionTable.on;

import io.mpreg.concurrent.TransitionTable;
import io.mpreg.concurrent.TransitionTable.Transition;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.SerialLoop;
import java.time.Duration;
import java.util.List;

/**
 * A task that runs at once after a change, and then pauses for a multiple of its duration. The
 * changes during a pause share the next run, which bounds the cost of churn.
 *
 * <p><b>Threads.</b> Confined to its loop.
 */
final class PacedTask {

    private static final int PAUSE_FACTOR = 10;
    private static final Duration MIN_PAUSE = Duration.ofMillis(5);
    private static final Duration MAX_PAUSE = Duration.ofMillis(250);

    private enum State {
        IDLE,
        PAUSING,
        /** Pausing, with a change that the last run has missed. */
        BEHIND
    }

    private enum Event {
        CHANGE,
        PAUSE_OVER
    }

    private enum Action {
        RUN_AND_PAUSE
    }

    private static final TransitionTable<State, Event, Action> TABLE =
            new TransitionTable<>(
                    List.<Transition<State, Event, Action>>of(
                            on(State.IDLE, Event.CHANGE, State.PAUSING, Action.RUN_AND_PAUSE),
                            on(State.PAUSING, Event.CHANGE, State.BEHIND),
                            on(State.PAUSING, Event.PAUSE_OVER, State.IDLE),
                            on(State.BEHIND, Event.CHANGE, State.BEHIND),
                            on(
                                    State.BEHIND,
                                    Event.PAUSE_OVER,
                                    State.PAUSING,
                                    Action.RUN_AND_PAUSE)));

    private final SerialLoop loop;
    private final Clock clock;
    private final Runnable task;
    private State state = State.IDLE;

    PacedTask(SerialLoop loop, Clock clock, Runnable task) {
        this.loop = loop;
        this.clock = clock;
        this.task = task;
    }

    void changed() {
        fire(Event.CHANGE);
    }

    private void fire(Event event) {
        Transition<State, Event, Action> row = TABLE.get(state, event);
        state = row.to();
        row.actions().forEach(action -> runAndPause());
    }

    private void runAndPause() {
        long begun = clock.nanos();
        try {
            task.run();
        } finally {
            long pause = Math.min(MAX_PAUSE.toNanos(), PAUSE_FACTOR * (clock.nanos() - begun));
            loop.after(MIN_PAUSE.plusNanos(pause), () -> fire(Event.PAUSE_OVER));
        }
    }
}
