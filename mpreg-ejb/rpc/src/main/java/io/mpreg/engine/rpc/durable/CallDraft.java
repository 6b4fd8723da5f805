package io.mpreg.engine.rpc.durable;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.history.StoredCall;
import java.time.Duration;
import java.util.Map;

/** A valid durable request that is not stored yet. */
public record CallDraft(StoredCall call, ClientContext caller, Duration timeout) {
    /**
     * Extra waiting time, so that the request's own, more specific timeout outcome arrives first.
     */
    private static final Duration GRACE = Duration.ofSeconds(2);

    public String id() {
        return call.requestId();
    }

    public String digest() {
        return call.digest();
    }

    /** Returns how long the caller waits for the result. */
    public Duration patience() {
        return timeout.plus(GRACE);
    }

    /** Returns the stored form. */
    public byte[] bytes() {
        return call.payload().bytes();
    }

    /**
     * Returns the error for a caller whose request outlasts its timeout. The reason may be empty.
     */
    public static MpregException late(String id, Duration timeout, String reason) {
        return MpregException.of(
                ErrorCode.CALL_TIMED_OUT,
                "workflow '"
                        + id
                        + "' did not end within "
                        + timeout
                        + (reason.isEmpty() ? "" : "; " + reason)
                        + "; it continues; fetch its result by id",
                Map.of("requestId", id));
    }
}
