package io.mpreg.engine.rpc;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.run.OpenRequest;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The future that an asynchronous caller receives. It completes on the caller's executor, under the
 * correlation id of the request.
 *
 * @param <T> the engine's result
 * @param <R> the part of that result that the caller asked for
 */
final class CallerFuture<T, R> extends CompletableFuture<R> {

    private final ClientContext caller;
    private final Function<T, R> extract;
    private final @Nullable OpenRequest request;
    private final @Nullable Object correlationId;

    /**
     * Creates an incomplete future.
     *
     * @param request the request to cancel with this future; null for a durable request, which
     *     continues
     */
    CallerFuture(ClientContext caller, Function<T, R> extract, @Nullable OpenRequest request) {
        this.caller = caller;
        this.extract = extract;
        this.request = request;
        this.correlationId = request == null ? Correlation.capture() : request.scope();
    }

    /** Completes this future when the source completes, and returns this future. */
    CompletableFuture<R> follow(CompletionStage<T> source) {
        source.whenComplete(this::dispatch);
        return this;
    }

    private void dispatch(@Nullable T result, @Nullable Throwable error) {
        try {
            caller.callbacks().execute(() -> deliver(result, error));
        } catch (RejectedExecutionException e) {
            completeExceptionally(
                    MpregException.of(
                            ErrorCode.UNAVAILABLE,
                            "the caller's executor takes no more work",
                            Map.of(),
                            e));
        }
    }

    private void deliver(@Nullable T result, @Nullable Throwable error) {
        Object before = Correlation.enter(correlationId);
        try {
            if (result == null) {
                completeExceptionally(OpenRequest.failure(Objects.requireNonNull(error)));
            } else {
                complete(extract.apply(result));
            }
        } catch (MpregException e) {
            completeExceptionally(e);
        } finally {
            Correlation.leave(before);
        }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        boolean cancelled = super.cancel(mayInterruptIfRunning);
        if (cancelled && request != null) {
            request.cancel("the caller has cancelled the stage");
        }
        return cancelled;
    }
}
