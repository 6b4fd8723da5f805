package io.mpreg.engine.time;

import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * The services that a node gets from its host.
 *
 * @param clock the source of time
 * @param timers run short tasks later
 * @param workers run the engine's longer tasks, on managed threads in a server
 * @param threads creates the few threads that live as long as the node
 * @param callbacks run the listeners and functions of applications, which may all block
 */
public record Platform(
        Clock clock, Timers timers, Executor workers, ThreadFactory threads, Executor callbacks) {
    public Platform {
        Objects.requireNonNull(clock, "clock");
        Objects.requireNonNull(timers, "timers");
        Objects.requireNonNull(workers, "workers");
        Objects.requireNonNull(threads, "threads");
        Objects.requireNonNull(callbacks, "callbacks");
    }

    /** Creates a platform whose workers also run the code of applications. */
    public Platform(Clock clock, Timers timers, Executor workers, ThreadFactory threads) {
        this(clock, timers, workers, threads, workers);
    }

    /** Returns a copy with another clock. */
    public Platform with(Clock other) {
        return new Platform(other, timers, workers, threads, callbacks);
    }
}
