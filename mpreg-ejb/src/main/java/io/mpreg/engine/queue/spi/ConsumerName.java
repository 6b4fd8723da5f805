package io.mpreg.engine.queue.spi;

import java.util.Objects;

/**
 * The name by which a BROADCAST or QUORUM recognises a consumer.
 *
 * @param group the consumer group
 * @param id the consumer id; empty in an acknowledgement if two consumers of the group had the same
 *     id
 */
public record ConsumerName(String group, String id) {
    public ConsumerName {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(id, "id");
    }
}
