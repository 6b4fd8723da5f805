package io.mpreg.engine.queue.spi.client;

import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A message that a transaction has parked before this node's start.
 *
 * @param since the start of the transaction in milliseconds since 1970
 * @param firstSender the node in whose name it is sent, if that may be another one
 */
public record InheritedSend(
        Ulid id,
        MessageContent content,
        DeliveryTerms terms,
        boolean ownLife,
        long since,
        Optional<String> firstSender) {

    /** Returns the message that has the same due time and expiry if it ages from a given time. */
    public QueueMessage messageAt(long millis) {
        Duration life =
                terms.expiresAt() == DeliveryTerms.NEVER
                        ? Duration.ZERO
                        : Duration.ofMillis(Math.max(1, terms.expiresAt() - millis));
        return new QueueMessage(
                        content.payload(),
                        content.topic(),
                        content.headers(),
                        Optional.of(id),
                        terms.guarantee(),
                        terms.priority(),
                        Duration.ZERO,
                        ownLife ? Optional.of(life) : Optional.empty(),
                        terms.dedupeId(),
                        terms.orderingKey(),
                        terms.requiredAcks(),
                        terms.notBefore() == 0
                                ? Optional.empty()
                                : Optional.of(Instant.ofEpochMilli(terms.notBefore())))
                .guarantee(terms.guarantee());
    }
}
