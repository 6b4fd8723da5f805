package io.mpreg.engine.queue.spi;

import java.util.Objects;

/**
 * How a message became a dead letter.
 *
 * @param reason why
 * @param attempts how often it was delivered
 * @param lastError what the last refusal said; empty if there was none
 * @param diedAt when, in milliseconds since 1970
 */
public record DeadLetterCause(String reason, int attempts, String lastError, long diedAt) {
    public DeadLetterCause {
        Objects.requireNonNull(reason, "reason");
        Objects.requireNonNull(lastError, "lastError");
    }
}
