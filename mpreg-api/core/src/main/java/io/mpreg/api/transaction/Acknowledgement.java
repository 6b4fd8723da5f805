package io.mpreg.api.transaction;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Delivery;
import java.util.Objects;

/**
 * The acknowledgement of a delivery as a part of a transaction. A consumer of the same user or
 * application got the delivery, at any node of the cluster, and has not settled it.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param delivery the {@linkplain Delivery#id id of the delivery}
 * @since 0.3
 */
public record Acknowledgement(String queue, String delivery, Ulid messageId) {
    public Acknowledgement {
        Objects.requireNonNull(queue, "queue");
        Objects.requireNonNull(delivery, "delivery");
        Objects.requireNonNull(messageId, "messageId");
    }

    /** Returns the acknowledgement of a delivery. */
    public static Acknowledgement of(Delivery<?> delivery) {
        return new Acknowledgement(delivery.queue(), delivery.id(), delivery.messageId());
    }
}
