package io.mpreg.engine.queue.store;

import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.StoredHead;

/**
 * Corrects recovered times if the wall clock was set back before a restart, which would lengthen
 * delays and lifetimes. Messages keep the time that remained at the journal's last write.
 *
 * <p>Messages sent after the clock was set back need no correction. Their ids reveal them, because
 * ids continue from the earlier time.
 *
 * @param latest the time of the journal's last write in milliseconds since 1970
 * @param now the current time
 */
record ClockCorrection(long latest, long now) {

    /** An id this far ahead of its send time shows that the clock was already set back. */
    private static final long SET_BACK = 1_000;

    /** Returns the head with its times converted to the current clock. */
    StoredHead seenNow(StoredHead head) {
        if (latest <= now) {
            return head;
        }
        boolean before = head.id().millis() - head.sentAt() < SET_BACK;
        // Move the message's times back by the clock's jump if its id shows that it was sent before
        // the jump. A sender may choose its own id, which defeats that test. So a send time in the
        // future is always moved back at least to the present.
        long back = Math.max(before ? latest - now : 0, head.sentAt() - now);
        return back <= 0 ? head : earlier(head, back);
    }

    static StoredHead earlier(StoredHead head, long millis) {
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
