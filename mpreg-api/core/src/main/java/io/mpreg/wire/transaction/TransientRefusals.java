package io.mpreg.wire.transaction;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.util.Set;

/**
 * The refusals of a deferred operation after which a later attempt may succeed. Later operations
 * for the same target must wait behind such an operation.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class TransientRefusals {
    private static final Set<ErrorCode> CODES =
            Set.of(
                    ErrorCode.LIMIT_REACHED,
                    ErrorCode.UNAVAILABLE,
                    ErrorCode.TIMED_OUT,
                    ErrorCode.CANCELLED,
                    ErrorCode.STORAGE,
                    ErrorCode.STORAGE_FULL);

    private TransientRefusals() {}

    /** Returns whether a refusal is one of them. */
    public static boolean includes(MpregException refusal) {
        return CODES.contains(refusal.code());
    }
}
