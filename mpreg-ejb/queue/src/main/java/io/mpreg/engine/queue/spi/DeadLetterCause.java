package io.mpreg.engine.queue.spi;

import io.mpreg.api.queue.ExceptionText;
import java.util.Objects;
import java.util.Optional;

/**
 * The circumstances in which a copy became a dead letter.
 *
 * @param attempts the number of failed deliveries
 * @param lastError the text of the last rejection; empty if there was none
 * @param diedAt the time in milliseconds since 1970
 * @param exception the exception of the last rejection
 */
public record DeadLetterCause(
        String reason,
        int attempts,
        String lastError,
        long diedAt,
        Optional<ExceptionText> exception) {
    public DeadLetterCause {
        Objects.requireNonNull(reason, "reason");
        Objects.requireNonNull(lastError, "lastError");
    }

    /** Creates a cause without an exception. */
    public DeadLetterCause(String reason, int attempts, String lastError, long diedAt) {
        this(reason, attempts, lastError, diedAt, Optional.empty());
    }

    public DeadLetterCause with(ExceptionText thrown) {
        return new DeadLetterCause(reason, attempts, lastError, diedAt, Optional.of(thrown));
    }
}
