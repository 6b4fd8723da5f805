package io.mpreg.engine.time;

import io.mpreg.concurrent.SerialExecutor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A sequence of tasks that share state without locks, on the threads of a {@link Scheduler}. Its
 * callers bound the number of waiting tasks.
 *
 * <p><b>Failure.</b> The exception of a task is logged, and the next task runs. While the pool
 * refuses a thread, the tasks wait in their order.
 *
 * <p><b>Threads.</b> Thread-safe. A task sees the writes of earlier tasks.
 */
public final class SerialLoop implements Executor {

    private final SerialExecutor<Runnable> serial;
    private final Timers timers;
    private volatile boolean closed;

    SerialLoop(Scheduler threads, Timers timers, int tasksPerTurn) {
        this.timers = timers;
        serial =
                new SerialExecutor<>(
                        threads,
                        tasksPerTurn,
                        Integer.MAX_VALUE,
                        new SerialExecutor.Handler<>() {});
    }

    @Override
    public void execute(Runnable task) {
        serial.offer(task);
    }

    /** Runs a task on the calling thread if the loop is idle. The caller must hold no lock. */
    public void executeHere(Runnable task) {
        serial.offerHere(task);
    }

    /** Returns whether no task runs or waits. */
    public boolean isIdle() {
        return serial.isIdle();
    }

    /** Runs a task after a delay. */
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

    /** Returns a step of this loop, which runs a task after each wake-up. */
    public Step step(Runnable task) {
        return new Step(task);
    }

    /** Returns a listener that wakes a new {@link #step}. */
    public Runnable coalescing(Runnable task) {
        return step(task)::wake;
    }

    /** Drops the waiting tasks and all later ones. A running task continues. */
    public void close() {
        closed = true;
        serial.close();
    }

    /**
     * A task that runs after each wake-up, behind the tasks that wait already. The wake-ups that
     * come before it has begun share one run, which gathers work into batches.
     */
    public final class Step {
        private final Runnable turn;
        private final AtomicBoolean due = new AtomicBoolean();
        private final AtomicBoolean timed = new AtomicBoolean();

        private Step(Runnable task) {
            turn =
                    () -> {
                        due.set(false);
                        task.run();
                    };
        }

        public void wake() {
            if (!due.get() && due.compareAndSet(false, true)) {
                execute(turn);
            }
        }

        /**
         * Runs the task on the calling thread if the loop is idle. The caller must hold no lock.
         */
        public void wakeHere() {
            executeHere(turn);
        }

        /** Wakes after a delay, unless an earlier call is still waiting. */
        public void wakeAfter(Duration delay) {
            if (!closed && timed.compareAndSet(false, true)) {
                timers.schedule(
                        delay,
                        () -> {
                            timed.set(false);
                            wake();
                        });
            }
        }

        /** Wakes when a future is done, and returns that future. */
        public <T> CompletableFuture<T> wakeWhen(CompletableFuture<T> future) {
            future.whenComplete((value, failure) -> wake());
            return future;
        }
    }
}
