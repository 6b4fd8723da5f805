package io.mpreg.client.request;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.concurrent.Futures;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/** Creates the exceptions that callers of a client see. */
public final class ClientFailures {

    private ClientFailures() {}

    /** Returns the failure for missing or wrong credentials. */
    public static MpregException notAuthenticated(URI url, boolean hasCredentials, String cause) {
        return MpregException.of(
                ErrorCode.NOT_AUTHENTICATED,
                url
                        + (hasCredentials
                                ? " does not accept the credentials of this client"
                                : " requires authentication; set mpreg.client.user and"
                                        + " mpreg.client.password-file, or"
                                        + " mpreg.client.token-file")
                        + (cause.isEmpty() ? "" : " (" + cause + ")"));
    }

    /** Returns the failure for a reply that cannot be decoded. */
    public static MpregException unreadable(RuntimeException why) {
        return MpregException.of(
                ErrorCode.PROTOCOL,
                "the reply of the node cannot be read: " + why.getMessage(),
                Map.of(),
                why);
    }

    public static MpregException unavailable(String what) {
        return MpregException.of(ErrorCode.UNAVAILABLE, what);
    }

    public static MpregException unavailable(String what, Throwable cause) {
        return MpregException.of(ErrorCode.UNAVAILABLE, what, Map.of(), cause);
    }

    /** Unwraps the failure of a stage. An unknown exception becomes an internal error. */
    public static MpregException unwrapped(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        return cause instanceof MpregException known
                ? known
                : MpregException.of(
                        ErrorCode.INTERNAL, "the client failed: " + cause, Map.of(), cause);
    }

    /** Waits for a stage that has its own timeout. */
    public static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw MpregException.of(
                    ErrorCode.CANCELLED, "interrupted while waiting for the node", Map.of(), e);
        } catch (ExecutionException e) {
            throw withCallSite(unwrapped(e));
        }
    }

    /** Waits for the reply to an operation that nodes of version 0.1 do not have. */
    public static <T> T awaitNewOperation(String op, CompletionStage<T> stage) {
        try {
            return await(stage);
        } catch (MpregRequestException e) {
            throw ofNewOperation(op, e);
        }
    }

    /** Returns the failure of such an operation, with the remedy if the node does not know it. */
    public static MpregException ofNewOperation(String op, MpregException failure) {
        return isUnknownOperation(failure)
                ? MpregRequestException.field(
                        "op", "the node is too old for '" + op + "'; upgrade the node")
                : failure;
    }

    /** Returns whether a request has failed because the node does not know its operation. */
    public static boolean isUnknownOperation(MpregException failure) {
        return failure instanceof MpregRequestException
                && "op".equals(failure.details().get("field"));
    }

    /** Adds the caller's stack trace to a failure. */
    public static MpregException withCallSite(MpregException failure) {
        if (failure.getStackTrace().length == 0) {
            // A failure without a stack trace is shared, so it is copied.
            return MpregException.of(
                    failure.code(),
                    String.valueOf(failure.getMessage()),
                    failure.details(),
                    failure);
        }
        failure.addSuppressed(new CallSite());
        return failure;
    }

    /** The stack trace of the waiting caller, attached to a failure from another thread. */
    static final class CallSite extends RuntimeException {

        private static final long serialVersionUID = 1L;

        CallSite() {
            super("waited for here");
        }
    }
}
