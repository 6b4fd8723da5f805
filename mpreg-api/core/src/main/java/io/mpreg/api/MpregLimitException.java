package io.mpreg.api;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A limit of the node is reached. The message names the limit; {@code details} may hold {@code
 * retryAfterMs}.
 *
 * @since 0.1
 */
public final class MpregLimitException extends MpregException {

    private static final long serialVersionUID = 1L;

    MpregLimitException(
            ErrorCode code, String message, Map<String, ?> details, @Nullable Throwable cause) {
        super(code, message, details, cause);
    }

    private MpregLimitException(String message, Map<String, ?> details) {
        super(ErrorCode.LIMIT_REACHED, message, details, null, false);
    }

    /**
     * Creates the exception for a limit.
     *
     * @param message a text that names the full resource
     * @param limit the configured limit
     */
    public static MpregLimitException of(String message, long limit) {
        return new MpregLimitException(
                ErrorCode.LIMIT_REACHED, message, Map.of("limit", limit), null);
    }

    /**
     * Creates the refusal of a request that may be retried. It has no stack trace, which keeps
     * refusals cheap under overload.
     *
     * @param message a text that names the full resource
     * @param limit the configured limit
     * @param retryAfterMs the advised delay before a retry, in milliseconds
     */
    public static MpregLimitException refusal(String message, long limit, long retryAfterMs) {
        return refusal(message, Map.of("limit", limit, "retryAfterMs", retryAfterMs));
    }

    /**
     * Creates a refusal without a stack trace. The details should include {@code limit} and {@code
     * retryAfterMs}.
     */
    public static MpregLimitException refusal(String message, Map<String, ?> details) {
        return new MpregLimitException(message, details);
    }
}
