package io.mpreg.api;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A call failed because of its graph, its function or its providers, or was cancelled.
 *
 * @since 0.1
 */
public sealed class MpregRpcException extends MpregException permits MpregRefusalException {

    /**
     * The {@link #type} of a call whose function has returned, and so has had its effect, but whose
     * value cannot be encoded or is too large. No exception of a function gets this type.
     */
    public static final String UNSENDABLE_VALUE = "mpreg:unsendable-value";

    static final String TYPE = "errorType";

    private static final long serialVersionUID = 1L;

    MpregRpcException(
            ErrorCode code, String message, Map<String, ?> details, @Nullable Throwable cause) {
        super(code, message, details, cause);
    }

    /**
     * Returns the type of the function's failure: the name of its exception's class, the type of
     * its refusal, or what a provider in another language has reported. Empty if the function did
     * not fail, or has named none.
     */
    public String type() {
        return details().get(TYPE) instanceof String type ? type : "";
    }
}
