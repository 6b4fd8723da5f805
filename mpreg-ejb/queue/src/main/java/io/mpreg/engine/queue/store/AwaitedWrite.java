package io.mpreg.engine.queue.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.Durability;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** A journal write that a caller can block on. */
final class AwaitedWrite implements AppendListener, Progress {

    private static final long TIMEOUT_MS = 60_000;

    private final CompletableFuture<Long> outcome = new CompletableFuture<>();

    @Override
    public void onDurable(long position) {
        outcome.complete(position);
    }

    @Override
    public void onFailure(MpregStorageException failure) {
        outcome.completeExceptionally(failure);
    }

    @Override
    public void reached(long ref, Durability level) {
        outcome.complete(ref);
    }

    @Override
    public void failed(MpregException reason) {
        outcome.completeExceptionally(reason);
    }

    boolean isDone() {
        return outcome.isDone();
    }

    /** Waits like {@link #await} for a write that cannot be taken back, however long it takes. */
    long awaitWithoutLimit() {
        return Futures.join(outcome);
    }

    /** Waits for the write and returns its position. An interrupt does not end the wait. */
    long await() {
        try {
            return Futures.getUninterruptibly(outcome, TIMEOUT_MS);
        } catch (TimeoutException e) {
            throw MpregException.of(
                    ErrorCode.TIMED_OUT,
                    "the journal did not answer within " + TIMEOUT_MS + " ms",
                    Map.of(),
                    e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof MpregException known
                    ? known
                    : MpregException.of(
                            ErrorCode.STORAGE, "a write failed", Map.of(), e.getCause());
        }
    }
}
