package io.mpreg.concurrent;

import java.util.concurrent.FutureTask;

/**
 * One run of a blocking action, which another thread may interrupt. That interrupt never outlasts
 * the run. The action must handle its own failures.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Interruptible {
    private final FutureTask<Boolean> task;

    public Interruptible(Runnable action) {
        task = new FutureTask<>(action, true);
    }

    /** Runs the action on this thread, and returns whether it has ended without the interrupt. */
    public boolean run() {
        task.run();
        if (task.isCancelled()) {
            Thread.interrupted();
        }
        return !task.isCancelled();
    }

    /** Interrupts the action unless it has ended. One that has not begun will not run. */
    public void interrupt() {
        task.cancel(true);
    }
}
