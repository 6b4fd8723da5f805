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
    private static final char OWNER_SEPARATOR = '\0';

    public ConsumerName {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(id, "id");
    }

    /** Returns this name in the namespace of an owner. */
    public ConsumerName ownedBy(String owner) {
        return new ConsumerName(group, id + OWNER_SEPARATOR + owner);
    }

    /** Returns the id as the client gave it. */
    public String plainId() {
        int separator = id.lastIndexOf(OWNER_SEPARATOR);
        return separator < 0 ? id : id.substring(0, separator);
    }
}
