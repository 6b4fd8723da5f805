package io.mpreg.engine.queue.spi;

import io.mpreg.api.Ulid;
import java.util.List;
import java.util.Objects;

/**
 * The part of a message that the queue needs to order and schedule it.
 *
 * @param queue the queue number
 * @param sentAt the send time in milliseconds since 1970
 * @param groups the consumer groups that get a copy, one bit each
 * @param addressees the consumers for which a BROADCAST or QUORUM waits
 */
public record StoredHead(
        int queue,
        Ulid id,
        long sentAt,
        DeliveryTerms terms,
        long groups,
        List<Addressee> addressees) {

    public StoredHead {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(terms, "terms");
        addressees = List.copyOf(addressees);
    }

    /** Creates a head without addressees. */
    public StoredHead(int queue, Ulid id, long sentAt, DeliveryTerms terms, long groups) {
        this(queue, id, sentAt, terms, groups, List.of());
    }

    /** Returns this head with addressees. */
    StoredHead to(List<Addressee> who) {
        return new StoredHead(queue, id, sentAt, terms, groups, who);
    }
}
