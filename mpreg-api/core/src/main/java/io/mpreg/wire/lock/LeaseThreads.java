package io.mpreg.wire.lock;

import io.mpreg.api.spi.CleanCall;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * The clock, the timer and the threads with which a client keeps its leases.
 *
 * @param clock the monotonic clock in nanoseconds
 * @param timer runs a short action after a delay, and returns a handle that cancels it
 * @param callbacks runs the application's code
 */
public record LeaseThreads(
        LongSupplier clock, BiFunction<Duration, Runnable, Runnable> timer, Executor callbacks) {

    private static final Logger LOG = System.getLogger(LeaseThreads.class.getName());

    long nanos() {
        return clock.getAsLong();
    }

    /** Runs a short action after a delay, unless the client is closed. */
    Runnable after(Duration delay, Runnable action) {
        try {
            return timer.apply(delay, action);
        } catch (RejectedExecutionException closed) {
            return () -> {};
        }
    }

    /** Returns a future that completes with another one, or after a time. It never fails. */
    CompletableFuture<Void> within(Duration limit, CompletableFuture<?> awaited) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        Runnable cancel = after(limit, () -> over.complete(null));
        awaited.whenComplete(
                (value, failure) -> {
                    cancel.run();
                    over.complete(null);
                });
        return over;
    }

    /**
     * Runs a task on a thread for callbacks, or here if there is none: a holder must learn of a
     * loss.
     */
    void execute(Runnable task) {
        try {
            callbacks.execute(task);
        } catch (RuntimeException noThread) {
            task.run();
        }
    }

    /** Runs the application's code like {@link #execute}; the result is false if it has failed. */
    CompletableFuture<Boolean> call(String lock, Runnable code) {
        CompletableFuture<Boolean> returned = new CompletableFuture<>();
        execute(
                () -> {
                    try {
                        CleanCall.run(code::run);
                        returned.complete(true);
                    } catch (RuntimeException e) {
                        LOG.log(
                                Logger.Level.WARNING,
                                "a listener of the lock '" + LogText.of(lock) + "' has failed",
                                LogText.of(e));
                    } finally {
                        returned.complete(false);
                    }
                });
        return returned;
    }
}
