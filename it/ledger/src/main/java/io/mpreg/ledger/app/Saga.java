package io.mpreg.ledger.app;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The shape of a saga, which follows from its id.
 *
 * @param stopAfter the time of its cancellation, its deadline or its expiring wait
 */
public record Saga(long id, Plot plot, Duration stopAfter, List<Part> parts) {

    /** The id of a step's entry is its saga's id times this, plus its position. */
    public static final int POSITIONS = 10;

    /** The reason to undo a saga. A cancellation or deadline may come too late. */
    public enum Plot {
        NONE,
        REFUSAL,
        CANCELLATION,
        DEADLINE,
        EXPIRED_WAIT,
        /** The transaction of the start cancels it too. */
        CANCELLED_AT_ONCE,
        /** The next transaction cancels it, on any server. */
        CANCELLED_NEXT,
        /** The next transaction cancels it, and rolls back. */
        CANCELLATION_ROLLED_BACK;

        /**
         * Returns whether the saga begins with a wait, whose signal is sent after the cancellation.
         * Such a cancellation cannot come too late.
         */
        public boolean isCancelledFirst() {
            return this == CANCELLED_AT_ONCE || hasNextTransaction();
        }

        public boolean hasNextTransaction() {
            return this == CANCELLED_NEXT || this == CANCELLATION_ROLLED_BACK;
        }
    }

    /** The place where a step leaves its trace. */
    public enum Trace {
        ROW,
        OUTSIDE,
        NONE
    }

    /** The methods of {@link SagaSteps}, and the wait for a signal. */
    public enum Action {
        WRITE(Trace.ROW),
        WRITE_LOCKED(Trace.ROW),
        WRITE_DECLARED(Trace.ROW),
        ORDER(Trace.OUTSIDE),
        READ(Trace.NONE),
        WAIT(Trace.NONE);

        public final Trace trace;

        Action(Trace trace) {
            this.trace = trace;
        }
    }

    /**
     * A step.
     *
     * @param parallel whether it runs beside the step before it
     */
    public record Part(
            Entry entry,
            Action action,
            boolean hasUndo,
            boolean refuses,
            boolean parallel,
            int delaySeconds) {}

    public static Saga of(long id) {
        SplittableRandom random = new SplittableRandom(id);
        Plot plot =
                random.nextInt(4) == 0
                        ? Plot.NONE
                        : Plot.values()[random.nextInt(Plot.values().length)];
        int size = random.nextInt(2, 6);
        int decisive = random.nextInt(size);
        int waiting =
                plot.isCancelledFirst()
                        ? 0
                        : plot == Plot.EXPIRED_WAIT ? decisive : random.nextInt(3 * size);
        Action[] calls = {
            Action.WRITE, Action.WRITE_LOCKED, Action.WRITE_DECLARED, Action.ORDER, Action.READ
        };
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            boolean refuses = plot == Plot.REFUSAL && i == decisive;
            Action action =
                    i == waiting && !refuses ? Action.WAIT : calls[random.nextInt(calls.length)];
            parts.add(
                    new Part(
                            new Entry(id * POSITIONS + i, Entry.of(id).partner()),
                            action,
                            action.trace != Trace.NONE && random.nextInt(3) > 0,
                            refuses,
                            i > (plot.isCancelledFirst() ? 1 : 0) && random.nextInt(4) == 0,
                            action != Action.WAIT && random.nextInt(5) == 0
                                    ? random.nextInt(1, 3)
                                    : 0));
        }
        return new Saga(id, plot, Duration.ofMillis(random.nextInt(1, 3_000)), List.copyOf(parts));
    }

    public String workflow() {
        return Long.toString(id);
    }
}
