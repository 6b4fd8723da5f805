package io.mpreg.api.cdi.outbox;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Delivery;

/**
 * The key of a row of the inbox.
 *
 * @param source the queue, or the name of another receiver
 * @param group the consumer group; for another receiver, its application
 */
public record InboxKey(String source, String group, Ulid message) {

    public static InboxKey of(Delivery<?> delivery, String group) {
        return new InboxKey(InboxTable.source(delivery), group, delivery.messageId());
    }
}
