package io.mpreg.engine.federation.core;

import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.time.Timers;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A sequence of tasks that share state without locks. Its callers bound the number of waiting
 * tasks.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class EventLoop implements Executor {

    private static final int TASKS_PER_TURN = 1024;

    private final SerialExecutor<Runnable> serial;
    private final Timers timers;
    private volatile Executor threads;
    private volatile boolean closed;

    EventLoop(Executor workers, Timers timers) {
        this.threads = workers;
        this.timers = timers;
        serial =
                new SerialExecutor<>(
                        task -> threads.execute(task),
                        TASKS_PER_TURN,
                        Integer.MAX_VALUE,
                        new SerialExecutor.Handler<>() {});
    }

    /** Moves the loop to other threads. */
    public void runOn(Executor other) {
        threads = other;
    }

    @Override
    public void execute(Runnable task) {
        serial.offer(task);
    }

    /** Runs a task on the calling thread if the loop is idle. The caller must hold no lock. */
    public void executeHere(Runnable task) {
        serial.offerHere(task);
    }

    public void after(Duration delay, Runnable task) {
        if (!closed) {
            timers.schedule(delay, () -> execute(task));
        }
    }

    /** Repeats a task until the loop is closed. */
    public void every(Duration interval, Runnable task) {
        after(
                interval,
                () -> {
                    every(interval, task);
                    task.run();
                });
    }

    /**
     * Returns a trigger whose calls share one run of a task, behind the tasks that wait already.
     */
    public Runnable coalescing(Runnable task) {
        AtomicBoolean due = new AtomicBoolean();
        return () -> {
            if (!due.get() && !due.getAndSet(true)) {
                execute(
                        () -> {
                            due.set(false);
                            task.run();
                        });
            }
        };
    }

    public void close() {
        closed = true;
        serial.close();
    }
}
