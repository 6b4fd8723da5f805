package io.mpreg.api;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * No node answers: there is none, it is starting or stopping, or the connection was lost. The
 * operation may be retried later. A request that was in flight when its connection broke may
 * already have taken effect.
 *
 * @since 0.1
 */
public final class MpregUnavailableException extends MpregException {

    private static final long serialVersionUID = 1L;

    MpregUnavailableException(
            ErrorCode code, String message, Map<String, ?> details, @Nullable Throwable cause) {
        super(code, message, details, cause);
    }
}
