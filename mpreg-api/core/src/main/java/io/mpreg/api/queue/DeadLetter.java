package io.mpreg.api.queue;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import java.time.Instant;
import java.util.Optional;

/**
 * A message that could not be delivered.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param messageId its id
 * @param queue the queue it comes from
 * @param topic its topic, if any
 * @param payload its payload
 * @param headers its headers
 * @param reason the reason it became a dead letter
 * @param attempts the number of deliveries
 * @param lastError the reason of the last rejection; empty if there was none
 * @param sentAt the time at which the queue accepted it
 * @param diedAt the time at which it became a dead letter
 * @since 0.1
 */
public record DeadLetter(
        Ulid messageId,
        String queue,
        Optional<String> topic,
        Payload payload,
        Headers headers,
        String reason,
        int attempts,
        String lastError,
        Instant sentAt,
        Instant diedAt) {}
