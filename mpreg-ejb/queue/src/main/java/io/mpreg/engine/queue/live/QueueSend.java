package io.mpreg.engine.queue.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.queue.spi.DeliveryTerms;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.SendOrigin;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.queue.NeverDue;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A checked message that has its id, on the way to a queue on any node.
 *
 * @param ownLife true if the sender has set a time to live, even an endless one
 * @param resent true if it comes from another queue, and so is no duplicate
 * @param deadReason if not empty, the message becomes a dead letter for this reason
 * @param redriveKey if not empty, the identity of a message from another queue or cluster; the
 *     queue takes it only once within its dedupe window
 * @param repeatAfterMs the time since an attempt with that key whose outcome is unknown; 0 if there
 *     was none
 * @param additional true for a copy that a binding gives, and for which only a lasting receiver
 *     refuses the sender. If it does not fit, a temporary queue ends, and one with only orphans
 *     misses it
 */
public record QueueSend(
        Ulid id,
        MessageContent content,
        DeliveryTerms terms,
        boolean ownLife,
        boolean resent,
        String deadReason,
        String redriveKey,
        long repeatAfterMs,
        boolean additional) {
    /** Creates the send of a client. */
    public QueueSend(Ulid id, MessageContent content, DeliveryTerms terms, boolean ownLife) {
        this(id, content, terms, ownLife, false, "", "", 0, false);
    }

    /** Creates the send of a dead letter. */
    public static QueueSend dead(Ulid id, MessageContent content, String reason) {
        return new QueueSend(id, content, DeliveryTerms.PLAIN, true, false, reason, "", 0, false);
    }

    /** Creates the send of a dead letter that the queue takes once within its dedupe window. */
    public static QueueSend deadOnce(Ulid id, MessageContent content, String reason, String key) {
        DeliveryTerms terms =
                new DeliveryTerms(
                        Guarantee.AT_LEAST_ONCE,
                        0,
                        0,
                        DeliveryTerms.NEVER,
                        Optional.empty(),
                        Optional.of("\0dead " + Sha256.hex(key.getBytes(UTF_8))),
                        1);
        return new QueueSend(id, content, terms, true, false, reason, "", 0, false);
    }

    /** Returns this send as an additional copy. */
    public QueueSend asAdditional() {
        return new QueueSend(
                id, content, terms, ownLife, resent, deadReason, redriveKey, repeatAfterMs, true);
    }

    /**
     * Returns this send with a key for its id, unless its guarantee needs none. The queue's own
     * deduplication applies too.
     */
    public QueueSend once() {
        Guarantee guarantee = terms.guarantee();
        return guarantee == Guarantee.EXACTLY_ONCE || guarantee == Guarantee.FIRE_AND_FORGET
                ? this
                : new QueueSend(
                        id,
                        content,
                        terms,
                        ownLife,
                        resent,
                        deadReason,
                        "\0once " + id,
                        repeatAfterMs,
                        additional);
    }

    /** Returns whether this is a first send with the key of {@link #once}. */
    public boolean isOnce() {
        return !resent && !redriveKey.isEmpty();
    }

    /** Adds the send time, the consumer groups and the queue's defaults. */
    public StoredMessage stamped(LiveQueue queue, SendOrigin origin) {
        long now = queue.shared().millis();
        // A stream stores a message that was published to a topic as AT_LEAST_ONCE if the publisher
        // has asked for BROADCAST or QUORUM.
        boolean recorded = queue.streamOrNull() != null && content.topic().isPresent();
        DeliveryTerms given = recorded ? terms.undirected() : terms;
        DeliveryTerms stored = given.in(queue.settings(), now, ownLife);
        if (stored.notBefore() > now) {
            warnIfNeverDue(queue, stored, now);
        }
        StoredHead head =
                new StoredHead(
                        queue.number(),
                        id,
                        now,
                        stored,
                        deadReason.isEmpty() ? queue.receiversOf(content, additional) : 1);
        return queue.writer().withStamp(head, content, origin);
    }

    private static void warnIfNeverDue(LiveQueue queue, DeliveryTerms stored, long now) {
        long life = stored.expiresAt() == DeliveryTerms.NEVER ? 0 : stored.expiresAt() - now;
        NeverDue.problem(stored.notBefore() - now, life, queue.settings().retainTime())
                .ifPresent(text -> NeverDue.warn(queue.name(), text));
    }

    /**
     * Starts the write to a queue of this node.
     *
     * @param drive true for a blocking caller, whose thread may do the write
     */
    public CompletableFuture<SendReceipt> writeTo(
            LiveQueue queue, SendOrigin origin, boolean drive) {
        QueueWriter writer = queue.writer();
        if (!deadReason.isEmpty()) {
            return writer.deadLetter(this, origin)
                    .thenApply(stored -> receipt(queue.settings().durability(), false));
        }
        StoredMessage message = stamped(queue, origin);
        if (resent) {
            if (repeatAfterMs > 0) {
                writer.checkRepeat(redriveKey, repeatAfterMs);
            }
            return redriveKey.isEmpty()
                    ? writer.resend(message, () -> {})
                    : writer.resendOnce(message, redriveKey);
        }
        boolean endsIfFull = additional && queue.definition().isTemporary();
        if (isOnce()) {
            return writer.sendOnce(
                    message,
                    redriveKey,
                    endsIfFull ? QueueWriter.Mode.ADDITIONAL : QueueWriter.Mode.PLAIN);
        }
        if (endsIfFull) {
            return writer.sendAdditional(message);
        }
        return drive ? writer.sendAndDrive(message) : writer.send(message);
    }

    /** Starts the write of a message that was confirmed earlier, which a full queue takes too. */
    public CompletableFuture<SendReceipt> writeBeyondLimits(LiveQueue queue, SendOrigin origin) {
        return writeBeyondLimits(queue, origin, false);
    }

    /** Starts such a write, which the thread of a blocking caller may do. */
    public CompletableFuture<SendReceipt> writeBeyondLimits(
            LiveQueue queue, SendOrigin origin, boolean drive) {
        if (isOnce()) {
            return queue.writer()
                    .sendOnce(stamped(queue, origin), redriveKey, QueueWriter.Mode.BEYOND_LIMITS);
        }
        return deadReason.isEmpty()
                ? queue.writer().sendBeyondLimits(stamped(queue, origin), resent, drive)
                : writeTo(queue, origin, false);
    }

    /** Returns the receipt of this message, if it is no duplicate. */
    public SendReceipt receipt(Durability durability, boolean parked) {
        return new SendReceipt(
                id,
                QueueEvents.correlation(content, id).toString(),
                false,
                durability,
                false,
                parked);
    }
}
