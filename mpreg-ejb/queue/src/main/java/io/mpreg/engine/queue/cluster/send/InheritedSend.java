package io.mpreg.engine.queue.cluster.send;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.engine.queue.live.QueueSend;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A message that a transaction has parked before this node's start.
 *
 * @param since the start of the transaction in milliseconds since 1970
 * @param firstSender the node in whose name it is sent, if that may be another one
 */
public record InheritedSend(QueueSend send, long since, Optional<String> firstSender) {

    /** Returns the message that has the same due time and expiry if it ages from a given time. */
    public QueueMessage messageAt(long millis) {
        DeliveryTerms terms = send.terms();
        Duration life =
                terms.expiresAt() == DeliveryTerms.NEVER
                        ? Duration.ZERO
                        : Duration.ofMillis(Math.max(1, terms.expiresAt() - millis));
        return new QueueMessage(
                        send.content().payload(),
                        send.content().topic(),
                        send.content().headers(),
                        Optional.of(send.id()),
                        terms.guarantee(),
                        terms.priority(),
                        Duration.ZERO,
                        send.ownLife() ? Optional.of(life) : Optional.empty(),
                        terms.dedupeId(),
                        terms.orderingKey(),
                        terms.requiredAcks(),
                        terms.notBefore() == 0
                                ? Optional.empty()
                                : Optional.of(Instant.ofEpochMilli(terms.notBefore())))
                .guarantee(terms.guarantee());
    }
}
