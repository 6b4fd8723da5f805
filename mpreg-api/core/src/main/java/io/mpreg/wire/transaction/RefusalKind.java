package io.mpreg.wire.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.util.List;

/** The one table that tells a sender of stored work whether a later attempt can succeed. */
public enum RefusalKind {
    /** It passes by itself. Later work for the same target must wait behind it. */
    TRANSIENT,
    /** The work itself is the cause. */
    FINAL,
    /** Neither is known, as after an internal error. */
    OTHER;

    private static RefusalKind of(ErrorCode code) {
        return switch (code) {
            case LIMIT_REACHED, UNAVAILABLE, TIMED_OUT, CANCELLED, STORAGE, STORAGE_FULL ->
                    TRANSIENT;
            case BAD_REQUEST,
                    BAD_GRAPH,
                    FORBIDDEN,
                    NOT_FOUND,
                    CONFLICT,
                    PAYLOAD_TOO_LARGE,
                    CONVERSION,
                    PROTOCOL,
                    UNKNOWN_FUNCTION,
                    UNRESOLVABLE_REFERENCE,
                    CALL_TIMED_OUT ->
                    FINAL;
            default -> OTHER;
        };
    }

    /** Returns whether a refusal is {@link #TRANSIENT}. */
    public static boolean isTransient(MpregException refusal) {
        return of(refusal.code()) == TRANSIENT;
    }

    /** Returns whether a node has failed to answer, or to reach the others. */
    public static boolean isAbsence(MpregException refusal) {
        return refusal.code() == ErrorCode.UNAVAILABLE || refusal.code() == ErrorCode.TIMED_OUT;
    }

    /**
     * Returns whether a refusal is {@link #FINAL}, and none of those that this sender waits out.
     */
    public static boolean isFinal(MpregException refusal, ErrorCode... waitedOut) {
        return of(refusal.code()) == FINAL && !List.of(waitedOut).contains(refusal.code());
    }
}
