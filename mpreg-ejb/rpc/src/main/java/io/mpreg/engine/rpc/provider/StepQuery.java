package io.mpreg.engine.rpc.provider;

import java.time.Duration;

/**
 * The question whether an earlier try of a step still runs.
 *
 * @param principal the author of the workflow
 */
public record StepQuery(
        String requestId, String step, String function, String principal, Duration timeout) {
    /** Returns the idempotency key of the step. */
    public String key() {
        return requestId + ":" + step;
    }
}
