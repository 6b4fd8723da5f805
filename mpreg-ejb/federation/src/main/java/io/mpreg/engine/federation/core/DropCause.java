package io.mpreg.engine.federation.core;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.wire.text.LogText;
import java.util.Locale;

/**
 * The reasons why a message does not go on. A message from a link queue is sent again if the code
 * is transient.
 */
public enum DropCause {
    NO_ROUTE(ErrorCode.UNAVAILABLE, "there is no path to its target now"),
    OVERFLOW(ErrorCode.LIMIT_REACHED, "the link's buffer is full (mpreg.federation.buffer-bytes)"),
    RATE(ErrorCode.LIMIT_REACHED, "the link's rate per minute is used up; try again later"),
    FORGED_PATH(ErrorCode.UNAVAILABLE, "its path is not one that the known links allow"),
    LOOP(ErrorCode.PROTOCOL, "it has passed this cluster already"),
    HOPS(ErrorCode.FORBIDDEN, "it passes too many clusters (mpreg.router.max-hops)"),
    NOT_ALLOWED(
            ErrorCode.FORBIDDEN,
            "the link's allowed and blocked patterns exclude this name (mpreg.federation.link.*)"),
    EXPIRED(ErrorCode.BAD_REQUEST, "its time to live has passed"),
    DUPLICATE(ErrorCode.CONFLICT, "it has arrived before"),
    REFUSED(ErrorCode.FORBIDDEN, "the receiving system has refused it");

    private final ErrorCode code;
    private final String text;

    DropCause(ErrorCode code, String text) {
        this.code = code;
        this.text = text;
    }

    /** Returns its name in statistics. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the error for the sender of a message that a cluster has stopped. */
    public MpregException error(String cluster, Envelope envelope) {
        return MpregException.of(
                code,
                "cluster '"
                        + cluster
                        + "' stopped '"
                        + LogText.of(envelope.message().name())
                        + "' on its way to '"
                        + envelope.target()
                        + "': "
                        + text);
    }
}
