package io.mpreg.engine.queue.live;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.ContentFingerprint;
import io.mpreg.engine.queue.spi.DeadLetterCause;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.state.MergeReceipts;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Matches messages with the {@link MergeReceipts} of a queue.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ReceiptBook {
    /** The groups of a message that is not stored by group. */
    public static final long EVERY_GROUP = -1;

    private static final long RETAINED = -1;
    private static final long RELAYED = -2;

    /** Room for a head with the longest keys, and for a receipt. */
    private static final int HEAD_BYTES = 7 << 10;

    private ReceiptBook() {}

    /**
     * The standing of a message.
     *
     * @param lacking the groups that have not had it, one bit each
     * @param receipt to be stored with it; empty if the queue keeps none, or needs no new one
     */
    public record Entry(long lacking, Optional<StoredMark> receipt) {
        /** Returns the message with its receipt, unless it has a mark or would be too large. */
        public StoredMessage onto(StoredMessage message, LiveQueue queue) {
            int room = queue.shared().store.maxMessageBytes() - message.content().size();
            return room < HEAD_BYTES || message.mark().isPresent()
                    ? message
                    : receipt.map(message::marked).orElse(message);
        }
    }

    /** Returns whether a queue keeps receipts. Those of a MEMORY queue would outlast messages. */
    public static boolean isKeptBy(LiveQueue queue) {
        return queue.settings().durability() != Durability.MEMORY;
    }

    /** Looks up a message for some groups, or a dead letter with its cause. */
    public static Entry find(
            LiveQueue queue, StoredMessage message, long groups, @Nullable DeadLetterCause cause) {
        long form =
                (cause == null ? 0 : cause.diedAt() << 1)
                        | (message.head().terms().isDirected() ? 1 : 0);
        return findAs(queue, message, groups, form);
    }

    /** Looks up a message for a stream's log, which differs from its redriven dead letter. */
    public static Entry findRetained(LiveQueue queue, StoredMessage message) {
        return findAs(queue, message, EVERY_GROUP, RETAINED);
    }

    /** Looks up an outbox row for a name, whose headers have the time and node of one attempt. */
    public static Entry findRelayed(LiveQueue queue, StoredMessage message, long groups) {
        MessageContent content = message.content();
        MessageContent bare = new MessageContent(content.topic(), Headers.NONE, content.payload());
        return findAs(queue, new StoredMessage(message.head(), bare), groups, RELAYED);
    }

    private static Entry findAs(LiveQueue queue, StoredMessage message, long groups, long form) {
        if (!isKeptBy(queue)) {
            return new Entry(groups, Optional.empty());
        }
        Ulid id = message.head().id();
        // A sender may give one id to different messages, except in a series.
        long print =
                message.head().terms().seriesKey(id) != null
                        ? form
                        : form ^ ContentFingerprint.of(message.content()).a();
        long now = queue.shared().millis();
        return queue.call(
                state -> {
                    MergeReceipts receipts = state.deduplication().receipts();
                    long lacking = groups & ~receipts.groups(message.head(), print, now);
                    return new Entry(
                            lacking,
                            lacking == 0
                                    ? Optional.empty()
                                    : Optional.of(
                                            receipts.issue(
                                                    queue.number(), id, print, groups, now)));
                });
    }

    /** Lets the receipts of stored messages count. */
    public static void add(LiveQueue queue, List<StoredMark> receipts) {
        queue.run(state -> receipts.forEach(state.deduplication().receipts()::add));
    }
}
