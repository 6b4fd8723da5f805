package io.mpreg.engine.time;

import io.mpreg.concurrent.SerialExecutor;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * The services that a node gets from its host.
 *
 * @param clock the source of time
 * @param timers run short tasks later
 * @param workers run long tasks, such as listeners and functions; in a server, the managed executor
 * @param threads creates the few threads that live as long as the node
 */
public record Platform(Clock clock, Timers timers, Executor workers, ThreadFactory threads) {
    private static final int INLINE_TASKS = 256;

    public Platform {
        Objects.requireNonNull(clock, "clock");
        Objects.requireNonNull(timers, "timers");
        Objects.requireNonNull(workers, "workers");
        Objects.requireNonNull(threads, "threads");
    }

    /** Returns a copy with another clock. */
    public Platform with(Clock other) {
        return new Platform(other, timers, workers, threads);
    }

    /**
     * Creates an executor for short tasks that never block. A task runs on the calling thread
     * unless another task is running, which it then follows, so chains need no deep stack. A long
     * chain continues on a worker.
     */
    public Executor inlineExecutor() {
        SerialExecutor<Runnable> serial =
                new SerialExecutor<>(
                        workers,
                        INLINE_TASKS,
                        Integer.MAX_VALUE,
                        new SerialExecutor.Handler<>() {});
        return serial::offerHere;
    }
}
