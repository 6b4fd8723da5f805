package io.mpreg.engine.time;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks later.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Tasks run on the timer's own thread and
 * must be short: they hand work to an executor.
 */
public interface Timers {

    /** Runs a task once, after a delay; a task of a stopped timer never runs. */
    Timer schedule(Duration delay, Runnable task);

    /**
     * Runs the next round of a periodic upkeep, such as a sweep. A test's clock may run it later
     * while the node is idle, so that days pass quickly.
     */
    default Timer upkeep(Duration delay, Runnable task) {
        return schedule(delay, task);
    }

    /** Cancels a task, if there is one. */
    static void cancel(@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** A task that is due later. */
    interface Timer {

        /** Cancels the task; returns false if it has already run or was cancelled. */
        boolean cancel();
    }
}
