package io.mpreg.engine.rpc.history;

import static io.mpreg.concurrent.TransitionTable.on;

import io.mpreg.concurrent.TransitionTable;
import java.util.List;

/**
 * The life of a step, by what is known of its effect. Doubt ends only with a value, or with a
 * refusal that no earlier try can outlast.
 */
public enum StepState {
    /** No try has had an effect. */
    OPEN,
    /**
     * A try may have had its effect, and may still run. A new owner assumes this of each step that
     * was due.
     */
    IN_DOUBT,
    /** In doubt after its workflow has stopped, and asked while no earlier try runs. */
    SETTLING,
    DONE,
    /** It has had no effect, or has no compensation. */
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
        /** The same, for a step without a compensation. */
        ABANDONED
    }

    enum Action {
        SUCCEED,
        /** Uses an attempt of the step's rule. */
        RETRY,
        /**
         * Tries again without using an attempt, for {@code durable-time} unless the workflow has
         * stopped.
         */
        WAIT,
        /** Tries again for ever, with growing pauses. */
        REPEAT,
        /** Stops the workflow, and then waits. */
        STOP,
        FAIL
    }

    static final TransitionTable<StepState, Event, Action> TABLE =
            new TransitionTable<>(
                    List.of(
                            on(OPEN, Event.VALUE, DONE, Action.SUCCEED),
                            on(OPEN, Event.REFUSAL, OPEN, Action.RETRY),
                            on(OPEN, Event.FAULT, OPEN, Action.RETRY),
                            on(OPEN, Event.SILENCE, IN_DOUBT, Action.RETRY),
                            on(OPEN, Event.LOSS, IN_DOUBT, Action.WAIT),
                            on(OPEN, Event.OBSTACLE, OPEN, Action.WAIT),
                            on(OPEN, Event.EXHAUSTED, FAILED, Action.FAIL),
                            on(OPEN, Event.ABANDONED, FAILED, Action.FAIL),
                            on(IN_DOUBT, Event.VALUE, DONE, Action.SUCCEED),
                            on(IN_DOUBT, Event.REFUSAL, IN_DOUBT, Action.RETRY),
                            on(IN_DOUBT, Event.FAULT, IN_DOUBT, Action.RETRY),
                            on(IN_DOUBT, Event.SILENCE, IN_DOUBT, Action.RETRY),
                            on(IN_DOUBT, Event.LOSS, IN_DOUBT, Action.WAIT),
                            on(IN_DOUBT, Event.OBSTACLE, IN_DOUBT, Action.WAIT),
                            on(IN_DOUBT, Event.EXHAUSTED, SETTLING, Action.STOP),
                            on(IN_DOUBT, Event.ABANDONED, FAILED, Action.FAIL),
                            on(SETTLING, Event.VALUE, DONE, Action.SUCCEED),
                            on(SETTLING, Event.REFUSAL, FAILED, Action.FAIL),
                            on(SETTLING, Event.FAULT, SETTLING, Action.WAIT),
                            on(SETTLING, Event.SILENCE, SETTLING, Action.WAIT),
                            on(SETTLING, Event.LOSS, IN_DOUBT, Action.WAIT),
                            on(SETTLING, Event.OBSTACLE, SETTLING, Action.WAIT),
                            on(UNDOING, Event.VALUE, UNDONE, Action.SUCCEED),
                            on(UNDOING, Event.REFUSAL, UNDOING, Action.REPEAT),
                            on(UNDOING, Event.FAULT, UNDOING, Action.REPEAT),
                            on(UNDOING, Event.SILENCE, UNDOING, Action.REPEAT),
                            on(UNDOING, Event.LOSS, UNDOING, Action.WAIT),
                            on(UNDOING, Event.OBSTACLE, UNDOING, Action.WAIT)));

    boolean isInDoubt() {
        return this == IN_DOUBT || this == SETTLING;
    }
}
