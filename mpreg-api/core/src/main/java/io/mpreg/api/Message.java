package io.mpreg.api;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A publication as a subscriber receives it.
 *
 * <p><b>Threads.</b> Immutable if the body is.
 *
 * @param <T> the type of the body; {@link Payload} for the raw bytes
 * @param id the unique id, ordered by the time of publishing
 * @param topic the topic it was published on
 * @param body the converted payload; null for JSON null
 * @param payload the raw payload
 * @param headers the headers
 * @param timestamp the time at which the node accepted it, to the millisecond
 * @param replayed whether it came from the backlog rather than live
 * @since 0.1
 */
public record Message<T>(
        Ulid id,
        String topic,
        @Nullable T body,
        Payload payload,
        Headers headers,
        Instant timestamp,
        boolean replayed) {

    /** Returns a copy with another body. */
    public <U> Message<U> withBody(@Nullable U other) {
        return new Message<>(id, topic, other, payload, headers, timestamp, replayed);
    }

    /** Returns the sender's name, if the sender was authenticated. */
    public Optional<String> principal() {
        return headers().principal();
    }

    /** Returns the roles that the sender had when it sent the message. */
    public Set<String> roles() {
        return headers().roles();
    }
}
