package io.mpreg.engine.session.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;

/**
 * Translates failures into errors for clients. An unexpected failure is logged under an incident
 * id, and the client gets only that id.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class ClientErrors {

    private static final Logger LOG = System.getLogger(ClientErrors.class.getName());

    private final UlidSource ulids;

    ClientErrors(UlidSource ulids) {
        this.ulids = ulids;
    }

    MpregException toClientError(Throwable failure, String op) {
        Throwable cause = Futures.unwrap(failure);
        if (cause instanceof MpregException known) {
            return translate(known, op);
        }
        if (cause instanceof RejectedExecutionException) {
            return MpregException.of(
                    ErrorCode.UNAVAILABLE, "no thread is available because the node is stopping");
        }
        if (cause instanceof CancellationException) {
            return MpregException.of(ErrorCode.CANCELLED, "the request was cancelled");
        }
        return incident(cause, op);
    }

    private MpregException translate(MpregException known, String op) {
        return switch (known.code()) {
            case INTERNAL -> incident(known, op);
            case CONVERSION, PROTOCOL ->
                    MpregException.of(
                            ErrorCode.BAD_REQUEST,
                            String.valueOf(known.getMessage()),
                            known.details());
            default -> known;
        };
    }

    private MpregException incident(Throwable cause, String op) {
        String incident = ulids.next().toString();
        LOG.log(
                Level.ERROR,
                "MPREG-1500: incident " + incident + ": operation '" + op + "' of a client failed",
                LogText.of(cause));
        return MpregException.of(
                ErrorCode.INTERNAL,
                "the node failed; its log has incident " + incident,
                Map.of("incident", incident));
    }
}
