package io.mpreg.engine.time;

import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * The services that a node gets from its host.
 *
 * @param clock the source of time
 * @param timers run short tasks later
 * @param workers run long tasks, such as listeners and functions, on managed threads in a server
 * @param threads creates the few threads that live as long as the node
 */
public record Platform(Clock clock, Timers timers, Executor workers, ThreadFactory threads) {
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
}
