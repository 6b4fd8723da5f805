package io.mpreg.history;

import io.mpreg.history.DeliveryAudit.Findings;
import io.mpreg.history.DeliveryAudit.Kind;
import io.mpreg.history.DeliveryAudit.Violation;
import java.util.List;

/**
 * The {@link DeliveryAudit} of one queue with one consumer group, whose messages have ordering
 * keys.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueAudit {
    private static final String GROUP = "the queue";

    private final DeliveryAudit audit = new DeliveryAudit();

    /**
     * The counts so far.
     *
     * @param missing the confirmed messages without a delivery; they are lost if the queue is empty
     * @param back the deliveries and acknowledgements of messages whose acknowledgement was
     *     confirmed before
     * @param outOfOrder the confirmed messages that came after a later one of the same key
     */
    public record Totals(
            long sent,
            long confirmed,
            long missing,
            long back,
            long outOfOrder,
            long redelivered) {}

    /** Records a send before it starts, and returns the number that its message must carry. */
    public int sending(String sender, String key) {
        return audit.sending(List.of(GROUP), sender, key);
    }

    public void confirmed(int number) {
        audit.confirmed(number);
    }

    /** Records a delivery, before it is acknowledged. */
    public void delivered(int number) {
        audit.delivered(GROUP, number, "");
    }

    /** Records that an acknowledgement is confirmed. */
    public void acknowledged(int number) {
        audit.acknowledged(GROUP, number);
    }

    public Totals totals() {
        Findings findings = audit.check();
        return new Totals(
                findings.sent(),
                findings.confirmed(),
                findings.count(Kind.LOST),
                findings.afterAcknowledgement() + findings.count(Kind.DOUBLED),
                findings.count(Kind.REORDERED),
                findings.redelivered());
    }

    /** Returns the explanations of the lost and reordered messages, once the queue is empty. */
    public List<String> violations() {
        return audit.check().violations().stream()
                .filter(violation -> violation.kind() != Kind.DOUBLED)
                .map(Violation::text)
                .toList();
    }
}
