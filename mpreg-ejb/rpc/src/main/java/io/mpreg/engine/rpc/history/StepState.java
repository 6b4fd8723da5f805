package io.mpreg.engine.rpc.history;

import static io.mpreg.concurrent.TransitionTable.on;

import io.mpreg.concurrent.TransitionTable;
import io.mpreg.concurrent.TransitionTable.Transition;
import java.util.List;
import java.util.stream.Stream;

/**
 * The life of a step, by what is known of its effect. Doubt ends only with a value, or with a
 * refusal that no earlier try can outlast.
 */
public enum StepState {
    /** No try has had an effect. */
    OPEN,
    /** A try may have had its effect, and may still run. */
    IN_DOUBT,
    /** In doubt after its workflow has stopped, and asked while no earlier try runs. */
    SETTLING,
    /**
     * In doubt after its workflow has stopped, and without a compensation: only its row is asked.
     */
    INQUIRED,
    /** In doubt and not called again, but its last try may still return. */
    AWAITED,
    DONE,
    /** It has had no effect, or is given up. */
    FAILED,
    UNDOING,
    UNDONE;

    /** The ends of a try, and of the patience with a step. */
    enum Event {
        VALUE,
        /** The function says no, for a business reason. */
        REFUSAL,
        /** The function throws. That tells nothing of an earlier try. */
        FAULT,
        /** The try, or a call that its function has made, has timed out. */
        SILENCE,
        /** The provider was lost during the try. */
        LOSS,
        /** The try has not reached a function. */
        OBSTACLE,
        /** No further try is allowed. */
        EXHAUSTED,
        /** The same, while the value of the last one would still count. */
        OVERDUE,
        /** The same, for a step that ends there. */
        ABANDONED,
        /** Neither a late try nor a row has told the outcome. */
        UNKNOWN
    }

    enum Action {
        SUCCEED,
        /** Uses an attempt of the step's rule. */
        RETRY,
        /**
         * Tries again without using an attempt, for {@code durable-time} unless the workflow has
         * stopped or is undone only on purpose.
         */
        WAIT,
        /** Tries again for ever, with growing pauses. */
        REPEAT,
        /** Stops the workflow, and then waits. */
        STOP,
        /** Waits for the value of a try that still runs. */
        AWAIT,
        /** Waits for an operator. */
        HOLD,
        FAIL
    }

    /** The course of the editions up to 0.4. */
    static final TransitionTable<StepState, Event, Action> TABLE =
            new TransitionTable<>(
                    List.<Transition<StepState, Event, Action>>of(
                            on(OPEN, Event.VALUE, DONE, Action.SUCCEED),
                            on(OPEN, Event.REFUSAL, OPEN, Action.RETRY),
                            on(OPEN, Event.FAULT, OPEN, Action.RETRY),
                            on(OPEN, Event.SILENCE, IN_DOUBT, Action.RETRY),
                            on(OPEN, Event.LOSS, IN_DOUBT, Action.WAIT),
                            on(OPEN, Event.OBSTACLE, OPEN, Action.WAIT),
                            on(OPEN, Event.EXHAUSTED, FAILED, Action.FAIL),
                            on(OPEN, Event.OVERDUE, FAILED, Action.FAIL),
                            on(OPEN, Event.ABANDONED, FAILED, Action.FAIL),
                            on(IN_DOUBT, Event.VALUE, DONE, Action.SUCCEED),
                            on(IN_DOUBT, Event.REFUSAL, IN_DOUBT, Action.RETRY),
                            on(IN_DOUBT, Event.FAULT, IN_DOUBT, Action.RETRY),
                            on(IN_DOUBT, Event.SILENCE, IN_DOUBT, Action.RETRY),
                            on(IN_DOUBT, Event.LOSS, IN_DOUBT, Action.WAIT),
                            on(IN_DOUBT, Event.OBSTACLE, IN_DOUBT, Action.WAIT),
                            on(IN_DOUBT, Event.EXHAUSTED, SETTLING, Action.STOP),
                            on(IN_DOUBT, Event.OVERDUE, AWAITED, Action.AWAIT),
                            on(IN_DOUBT, Event.ABANDONED, FAILED, Action.FAIL),
                            on(SETTLING, Event.VALUE, DONE, Action.SUCCEED),
                            on(SETTLING, Event.REFUSAL, FAILED, Action.FAIL),
                            on(SETTLING, Event.FAULT, SETTLING, Action.WAIT),
                            on(SETTLING, Event.SILENCE, SETTLING, Action.WAIT),
                            on(SETTLING, Event.LOSS, IN_DOUBT, Action.WAIT),
                            on(SETTLING, Event.OBSTACLE, SETTLING, Action.WAIT),
                            on(AWAITED, Event.VALUE, DONE, Action.SUCCEED),
                            on(AWAITED, Event.OBSTACLE, AWAITED, Action.AWAIT),
                            on(AWAITED, Event.UNKNOWN, FAILED, Action.FAIL),
                            on(UNDOING, Event.VALUE, UNDONE, Action.SUCCEED),
                            on(UNDOING, Event.REFUSAL, UNDOING, Action.REPEAT),
                            on(UNDOING, Event.FAULT, UNDOING, Action.REPEAT),
                            on(UNDOING, Event.SILENCE, UNDOING, Action.REPEAT),
                            on(UNDOING, Event.LOSS, UNDOING, Action.WAIT),
                            on(UNDOING, Event.OBSTACLE, UNDOING, Action.WAIT)));

    /** The course of a workflow that is undone only on purpose, by the rows in which it differs. */
    static final TransitionTable<StepState, Event, Action> ON_PURPOSE =
            changed(
                    List.of(
                            on(OPEN, Event.FAULT, IN_DOUBT, Action.RETRY),
                            on(IN_DOUBT, Event.EXHAUSTED, IN_DOUBT, Action.HOLD),
                            on(SETTLING, Event.FAULT, IN_DOUBT, Action.RETRY),
                            on(SETTLING, Event.SILENCE, IN_DOUBT, Action.RETRY),
                            on(AWAITED, Event.UNKNOWN, IN_DOUBT, Action.HOLD),
                            on(INQUIRED, Event.VALUE, DONE, Action.SUCCEED),
                            on(INQUIRED, Event.REFUSAL, FAILED, Action.FAIL),
                            on(INQUIRED, Event.LOSS, INQUIRED, Action.WAIT),
                            on(INQUIRED, Event.OBSTACLE, INQUIRED, Action.WAIT),
                            on(INQUIRED, Event.UNKNOWN, INQUIRED, Action.HOLD)));

    private static TransitionTable<StepState, Event, Action> changed(
            List<Transition<StepState, Event, Action>> rows) {
        var kept =
                TABLE.rows().stream()
                        .filter(
                                old ->
                                        rows.stream()
                                                .noneMatch(
                                                        row ->
                                                                row.from() == old.from()
                                                                        && row.event()
                                                                                == old.event()));
        return new TransitionTable<>(Stream.concat(kept, rows.stream()).toList());
    }

    public boolean isInDoubt() {
        return this == IN_DOUBT || this == SETTLING || !callsFunction();
    }

    /** Returns false if a try from this state only asks for the outcome of earlier ones. */
    public boolean callsFunction() {
        return this != INQUIRED && this != AWAITED;
    }
}
