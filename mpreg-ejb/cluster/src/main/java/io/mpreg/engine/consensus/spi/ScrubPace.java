package io.mpreg.engine.consensus.spi;

import java.util.function.BooleanSupplier;

/**
 * The pace of a background check of files: one step a second, and at most one pass a minute.
 *
 * <p><b>Threads.</b> For one thread at a time.
 */
public final class ScrubPace {
    public static final int STEP_BYTES = 1 << 20;
    private static final int STEPS_PER_PASS = 60;

    private int steps;
    private boolean complete;

    /**
     * Takes this second's step, unless the check rests. A step returns whether it has completed a
     * pass.
     */
    public void step(BooleanSupplier step) {
        if (++steps > STEPS_PER_PASS && complete) {
            steps = 1;
            complete = false;
        }
        complete = complete || step.getAsBoolean();
    }
}
