package io.mpreg.api.cdi.transaction;

import io.mpreg.concurrent.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The wrappers of an asynchronous method's result that let an interceptor see its failure before
 * the caller does.
 */
public final class LateFailures {

    private LateFailures() {}

    /**
     * Returns a result with the same outcome. One of another type than {@code CompletionStage} or
     * {@code Future} stays as it is.
     */
    public static @Nullable Object observed(
            Class<?> type, @Nullable Object result, Consumer<Throwable> observer) {
        if (type == CompletionStage.class && result instanceof CompletableFuture<?> stage) {
            return observed(stage, observer);
        }
        return type == Future.class && result instanceof Future<?> future
                ? new ObservedFuture<>(future, observer)
                : result;
    }

    /* A dependent stage would wrap the failure, and would not pass a cancellation on. */
    private static <T> CompletableFuture<T> observed(
            CompletableFuture<T> stage, Consumer<Throwable> observer) {
        CompletableFuture<T> copy = stage.newIncompleteFuture();
        stage.whenComplete(
                (value, failure) -> {
                    if (failure == null) {
                        copy.complete(value);
                    } else {
                        observer.accept(Futures.unwrap(failure));
                        copy.completeExceptionally(failure);
                    }
                });
        copy.whenComplete(
                (value, failure) -> {
                    if (copy.isCancelled()) {
                        stage.cancel(true);
                    }
                });
        return copy;
    }

    private record ObservedFuture<T>(Future<T> future, Consumer<Throwable> observer)
            implements Future<T> {
        @Override
        public boolean cancel(boolean interrupt) {
            return future.cancel(interrupt);
        }

        @Override
        public boolean isCancelled() {
            return future.isCancelled();
        }

        @Override
        public boolean isDone() {
            return future.isDone();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            try {
                return future.get();
            } catch (ExecutionException e) {
                observer.accept(Futures.unwrap(e));
                throw e;
            }
        }

        @Override
        public T get(long time, TimeUnit unit)
                throws InterruptedException, ExecutionException, TimeoutException {
            try {
                return future.get(time, unit);
            } catch (ExecutionException e) {
                observer.accept(Futures.unwrap(e));
                throw e;
            }
        }
    }
}
