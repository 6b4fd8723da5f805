package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Blocks a caller until the store has confirmed an operation. */
final class StoreWait {

    static final long TIMEOUT_MS = 60_000;

    private StoreWait() {}

    /** Waits for the result. An interrupt does not end the wait, since the result would be lost. */
    static <T> T await(CompletableFuture<T> outcome) {
        return await(outcome, TIMEOUT_MS);
    }

    /** Waits with the given timeout. */
    static <T> T await(CompletableFuture<T> outcome, long timeoutMs) {
        try {
            return Futures.getUninterruptibly(outcome, timeoutMs);
        } catch (TimeoutException e) {
            throw MpregException.of(
                    ErrorCode.TIMED_OUT,
                    "the store did not answer within "
                            + timeoutMs
                            + " ms; the message may or may not be stored",
                    Map.of(),
                    e);
        } catch (ExecutionException e) {
            throw failure(e);
        }
    }

    /** Copies a failure, with the caller's stack trace. */
    static MpregException withCallerTrace(MpregException failure) {
        return MpregException.of(
                failure.code(), String.valueOf(failure.getMessage()), failure.details(), failure);
    }

    /*
     * Wraps a failure in a new exception, so that the stack trace shows the waiting caller. An
     * MpregException keeps its code, message and details; any other failure becomes INTERNAL.
     */
    static MpregException failure(Throwable cause) {
        Throwable root = Futures.unwrap(cause);
        if (root instanceof MpregException known) {
            return withCallerTrace(known);
        }
        return MpregException.of(ErrorCode.INTERNAL, "the send failed: " + root, Map.of(), root);
    }
}
