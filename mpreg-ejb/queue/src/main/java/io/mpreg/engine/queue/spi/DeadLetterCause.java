package io.mpreg.engine.queue.spi;

import java.util.Objects;

/**
 * The circumstances in which a copy became a dead letter.
 *
 * @param attempts the number of failed deliveries
 * @param lastError the text of the last rejection; empty if there was none
 * @param diedAt the time in milliseconds since 1970
 */
public record DeadLetterCause(String reason, int attempts, String lastError, long diedAt) {
    public DeadLetterCause {
        Objects.requireNonNull(reason, "reason");
        Objects.requireNonNull(lastError, "lastError");
    }
}
