package io.mpreg.wire.rpc;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.util.Map;

/**
 * The failure with which a provider says that it takes no call now, and has not run the function.
 * The node treats it as a full provider: it tries another one, and a stored call loses no try.
 */
public final class CallRefusal {

    private static final String TYPE = ErrorCode.LIMIT_REACHED.id();

    private CallRefusal() {}

    /** Creates the failure for a handler to throw. */
    public static MpregException of(String message) {
        return MpregException.of(ErrorCode.LIMIT_REACHED, message, Map.of("type", TYPE));
    }

    /** Returns whether a handler's failure is such a refusal. */
    public static boolean is(Throwable failure) {
        return failure instanceof MpregException typed && TYPE.equals(typed.details().get("type"));
    }
}
