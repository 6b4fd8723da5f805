package io.mpreg.api.cdi.outbox;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Delivery;
import io.mpreg.wire.transaction.RepeatIds;
import java.util.List;

/**
 * The key of a row of the inbox.
 *
 * @param source the queue, or the name of another receiver
 * @param group the consumer group; for another receiver, its application
 */
public record InboxKey(String source, String group, Ulid message) implements ProofRow {

    /** Returns the keys of a delivery, that of its message first. */
    public static List<InboxKey> of(Delivery<?> delivery, String group) {
        return of(
                InboxTable.source(delivery),
                group,
                RepeatIds.of(delivery.messageId(), delivery.headers()));
    }

    /** Returns the epoch of a stream's group for which a delivery counts; else 0. */
    public static long epoch(Delivery<?> delivery) {
        return InboxTable.epoch(delivery);
    }

    public static List<InboxKey> of(String source, String group, List<Ulid> ids) {
        return ids.stream().map(id -> new InboxKey(source, group, id)).toList();
    }
}
