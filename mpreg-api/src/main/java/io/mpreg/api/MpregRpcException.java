package io.mpreg.api;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A call failed because of its graph, its function or its providers, or was cancelled.
 *
 * @since 0.1
 */
public final class MpregRpcException extends MpregException {

    private static final long serialVersionUID = 1L;

    MpregRpcException(
            ErrorCode code, String message, Map<String, ?> details, @Nullable Throwable cause) {
        super(code, message, details, cause);
    }
}
