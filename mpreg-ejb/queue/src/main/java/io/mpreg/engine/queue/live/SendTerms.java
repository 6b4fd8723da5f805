package io.mpreg.engine.queue.live;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.time.Deadlines;

/** Validates the options of a send and turns them into the stored terms. */
public final class SendTerms {
    private static final int MAX_TEXT_LENGTH = 1_000;

    private SendTerms() {}

    public static DeliveryTerms of(QueueMessage message, QueueContext shared) {
        QueueArguments.atLeastOne("requiredAcks", message.requiredAcks());
        if (message.requiredAcks() > 1 && message.guarantee() != Guarantee.QUORUM) {
            throw MpregRequestException.field(
                    "requiredAcks", "it needs the guarantee QUORUM, was " + message.guarantee());
        }
        message.dedupeId().ifPresent(id -> text("dedupeId", id));
        message.orderingKey().ifPresent(key -> text("orderingKey", key));
        QueueArguments.notNegative("delayMs", message.delay());
        boolean waits = !message.delay().isZero() || message.deliverAt().isPresent();
        if (message.guarantee() == Guarantee.FIRE_AND_FORGET && waits) {
            throw MpregRequestException.field(
                    "delayMs", "a FIRE_AND_FORGET message cannot be delayed");
        }
        boolean timed = waits || message.timeToLive().isPresent();
        long now = timed ? shared.millis() : 0;
        long due = message.delay().isZero() ? 0 : Deadlines.after(now, message.delay());
        // A deliverAt in the past becomes now. It must not become 0, which would let the queue's
        // default delay apply.
        long notBefore =
                message.deliverAt().map(time -> Math.max(now, Deadlines.millis(time))).orElse(0L);
        return new DeliveryTerms(
                        message.guarantee(),
                        message.priority(),
                        Math.max(due, notBefore),
                        message.timeToLive()
                                .flatMap(QueueArguments::lifetime)
                                .map(life -> Deadlines.after(now, life))
                                .orElse(DeliveryTerms.NEVER),
                        message.orderingKey(),
                        message.dedupeId(),
                        message.requiredAcks())
                .canonical();
    }

    public static void text(String field, String text) {
        if (text.isEmpty() || text.length() > MAX_TEXT_LENGTH) {
            throw MpregRequestException.field(
                    field,
                    "it must have 1 to " + MAX_TEXT_LENGTH + " characters, has " + text.length());
        }
    }
}
