package io.mpreg.reactive;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import java.time.Instant;
import java.util.Optional;

/**
 * The facts of an incoming message beside its payload.
 *
 * <pre>{@code
 * Optional<String> region = message.unwrap(MpregMetadata.class).headers().get("region");
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param id the message's id, which a redelivery keeps
 * @param topic the topic on which it was published; empty for most messages sent to a queue
 * @param headers the headers
 * @param timestamp the time at which the node accepted it
 * @param attempt the number of this attempt, starting at 1
 * @param redelivered whether a consumer may have had it before
 * @since 0.3
 */
public record MpregMetadata(
        Ulid id,
        Optional<String> topic,
        Headers headers,
        Instant timestamp,
        int attempt,
        boolean redelivered) {}
