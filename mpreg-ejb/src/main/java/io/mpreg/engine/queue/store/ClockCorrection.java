package io.mpreg.engine.queue.store;

import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.StoredHead;

/**
 * The time that has passed for messages since they were sent, where the clock was set back before a
 * restart: their delay or life would grow by that. They get what was left of it when the journal
 * was last written.
 *
 * <p>Messages that were sent after the clock was set back are right as they are. They are known by
 * their ids, which go on from the time before.
 *
 * @param latest when the journal was last written, in milliseconds since 1970
 * @param now the present time
 */
record ClockCorrection(long latest, long now) {

    /** By how much an id is ahead of the clock at least where that was set back before. */
    private static final long SET_BACK = 1_000;

    /** A message with its times as the present clock would have had them. */
    StoredHead seenNow(StoredHead head) {
        if (latest <= now) {
            return head;
        }
        boolean before = head.id().millis() - head.sentAt() < SET_BACK;
        // One from the future was sent before, whatever id its sender gave it.
        long back = Math.max(before ? latest - now : 0, head.sentAt() - now);
        return back <= 0 ? head : earlier(head, back);
    }

    private static StoredHead earlier(StoredHead head, long millis) {
        DeliveryTerms terms = head.terms();
        boolean waits = terms.notBefore() != 0;
        boolean ends = terms.expiresAt() != DeliveryTerms.NEVER;
        DeliveryTerms moved =
                new DeliveryTerms(
                        terms.guarantee(),
                        terms.priority(),
                        waits ? Math.max(1, terms.notBefore() - millis) : 0,
                        ends ? terms.expiresAt() - millis : DeliveryTerms.NEVER,
                        terms.orderingKey(),
                        terms.dedupeId(),
                        terms.requiredAcks());
        return new StoredHead(
                head.queue(),
                head.id(),
                head.sentAt() - millis,
                moved.canonical(),
                head.groups(),
                head.addressees());
    }
}
