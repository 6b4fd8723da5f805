package io.mpreg.client;

import io.mpreg.api.MpregRequestException;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * The threads, the timer and the clock of a client.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * @since 0.1
 */
public interface ClientThreads extends AutoCloseable {

    /** Returns the executor for the application's listeners, functions and continuations. */
    Executor callbacks();

    /**
     * Runs a short action after a delay.
     *
     * @return a handle that cancels the action
     */
    Runnable after(Duration delay, Runnable action);

    /**
     * Works like {@link #after}, for the next round of work that only looks for changes. On virtual
     * time it may come later while nothing else happens.
     *
     * @since 0.5
     */
    default Runnable upkeep(Duration delay, Runnable action) {
        return after(delay, action);
    }

    /**
     * Runs a connection's I/O loop on a thread of its own.
     *
     * @return false if no such thread is available; the work does not run then
     */
    default boolean dedicate(Runnable work) {
        return false;
    }

    /**
     * Returns whether short callbacks may run on a connection's thread, because they need no
     * context that only callback threads have.
     */
    default boolean sharesConnections() {
        return false;
    }

    /** Returns the monotonic clock in milliseconds. */
    long millis();

    /** Returns the monotonic clock in nanoseconds, at the best resolution available. */
    default long nanos() {
        return Duration.ofMillis(millis()).toNanos();
    }

    /** Stops the threads that this object owns, without waiting for running callbacks. */
    @Override
    void close();

    /** Creates daemon threads that end with the client. */
    static ClientThreads own() {
        return own("mpreg-client", OwnThreads.MAX_THREADS);
    }

    /**
     * Creates daemon threads with the class loader of the calling thread. The pool for callbacks
     * grows while they block.
     *
     * @param name the start of the threads' names
     * @param maxThreads the limit of that pool, at least 1
     * @since 0.4
     */
    static ClientThreads own(String name, int maxThreads) {
        if (maxThreads < 1) {
            throw MpregRequestException.field(
                    "maxThreads", "it is " + maxThreads + ", should be at least 1");
        }
        return new OwnThreads(name, maxThreads);
    }
}
