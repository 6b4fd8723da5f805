package io.mpreg.api.stream;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import java.time.Instant;
import java.util.Optional;

/**
 * A retained message of a stream, as part of a {@link StreamPage}.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param offset the number of the message in its stream
 * @param topic the topic that it was sent with or routed by
 * @param priority the priority that its sender gave it, which a stream does not order by
 * @param timestamp the time at which the stream accepted it
 * @since 0.3
 */
public record StreamMessage(
        long offset,
        Ulid messageId,
        Optional<String> topic,
        Payload payload,
        Headers headers,
        int priority,
        Instant timestamp) {}
