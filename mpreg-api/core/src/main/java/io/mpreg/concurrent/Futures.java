package io.mpreg.concurrent;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The common ways to combine futures, wait for them and unwrap their failures. */
public final class Futures {

    private Futures() {}

    /** Returns a future that completes when all of these have; it fails if one of them has. */
    public static CompletableFuture<Void> allOf(
            Collection<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }

    /** Starts an action for each item, and returns {@link #allOf} their results. */
    public static <T> CompletableFuture<Void> forAll(
            Collection<T> items, Function<? super T, ? extends CompletableFuture<?>> action) {
        return CompletableFuture.allOf(
                items.stream().map(action).toArray(CompletableFuture<?>[]::new));
    }

    /** Waits for a result, also when interrupted, or throws the failure with its own type. */
    public static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Waits a limited time for a result. An interrupt starts the wait again, and is kept. */
    public static <T> T getUninterruptibly(Future<T> future, long timeoutMs)
            throws ExecutionException, TimeoutException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return future.get(timeoutMs, TimeUnit.MILLISECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Returns the failure inside any number of {@link CompletionException}s and {@link
     * ExecutionException}s. Any other failure, and a wrapper without a cause, is returned as it is.
     */
    public static Throwable unwrap(Throwable failure) {
        Throwable current = failure;
        while (current instanceof CompletionException || current instanceof ExecutionException) {
            Throwable cause = current.getCause();
            if (cause == null) {
                break;
            }
            current = cause;
        }
        return current;
    }
}
