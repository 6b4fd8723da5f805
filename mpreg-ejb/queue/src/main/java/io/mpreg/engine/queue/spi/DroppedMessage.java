package io.mpreg.engine.queue.spi;

import io.mpreg.api.Ulid;
import java.util.Optional;

/**
 * A message that a subscription queue has given up.
 *
 * @param topic empty if the message has only been on disk since the queue opened
 */
public record DroppedMessage(
        Ulid id, Optional<String> topic, Optional<String> correlationId, Cause cause) {

    /** The detail of a refusal for which the node's memory is the reason, and not the queue. */
    public static final String FOR_MEMORY = "memory";

    /** The reasons for giving a message up. */
    public enum Cause {
        OLDEST,
        NEWEST,
        COALESCED,
        EXPIRED
    }
}
