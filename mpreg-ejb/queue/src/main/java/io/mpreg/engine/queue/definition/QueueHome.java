package io.mpreg.engine.queue.definition;

import io.mpreg.engine.queue.spi.StoredQueue;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The place of a queue's messages: the store of one node, or a group of replicas.
 *
 * @param id the id of the node or of the group
 */
public record QueueHome(boolean replicated, String id) {
    public static QueueHome node(String node) {
        return new QueueHome(false, node);
    }

    public static QueueHome group(String group) {
        return new QueueHome(true, group);
    }

    /**
     * Returns the id of a queue that is stored here. One from a release without a registry gets the
     * same id at each start.
     */
    public long idOf(StoredQueue queue) {
        return queue.id() != 0
                ? queue.id()
                : UUID.nameUUIDFromBytes(
                                        (id
                                                        + ' '
                                                        + queue.name()
                                                        + ' '
                                                        + queue.number()
                                                        + ' '
                                                        + queue.created())
                                                .getBytes(StandardCharsets.UTF_8))
                                .getLeastSignificantBits()
                        >>> 1;
    }
}
