package io.mpreg.engine.time;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Timers on one thread of their own.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; {@link #close} ends the thread.
 */
public final class ThreadTimers implements Timers, AutoCloseable {

    private static final Logger LOG = System.getLogger(ThreadTimers.class.getName());

    private final ScheduledThreadPoolExecutor executor;

    public ThreadTimers(ThreadFactory threads) {
        executor = new ScheduledThreadPoolExecutor(1, threads);
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
        try {
            ScheduledFuture<?> due =
                    executor.schedule(
                            () -> run(task),
                            TimeUnit.NANOSECONDS.convert(delay),
                            TimeUnit.NANOSECONDS);
            return () -> due.cancel(false);
        } catch (RejectedExecutionException closed) {
            return () -> false;
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();

        try {
            if (!executor.awaitTermination(5, TimeUnit.SECONDS)) {
                LOG.log(Level.WARNING, "a timer task did not end within 5 s of the stop");
            }
        } catch (InterruptedException e) {

            Thread.currentThread().interrupt();
        }
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "a timer task failed", e);
        }
    }
}
