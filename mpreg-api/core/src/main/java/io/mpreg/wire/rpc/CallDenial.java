package io.mpreg.wire.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.util.Map;

/**
 * The failure with which a provider refuses its caller. The command then fails with {@link
 * ErrorCode#FORBIDDEN}, unlike a command whose function was itself denied something.
 */
public final class CallDenial {
    /** The {@code type} of the error in {@code rpc.return}. */
    public static final String TYPE = ErrorCode.FORBIDDEN.id();

    /** The start of the {@code reason} with which a consumer refuses a message's sender. */
    public static final String REASON = "sender denied: ";

    private CallDenial() {}

    /** Creates the failure for a function to throw. */
    public static MpregException of(String message) {
        return MpregException.of(ErrorCode.FORBIDDEN, message, Map.of("type", TYPE));
    }

    /** Returns whether a function's failure is a refusal of its caller. */
    public static boolean is(Throwable failure) {
        return failure instanceof MpregException typed && TYPE.equals(typed.details().get("type"));
    }
}
