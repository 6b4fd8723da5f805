package io.mpreg.engine.queue.store;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.MessageEdit;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The edits of the messages of one store, which it applies to each content that it reads. They are
 * on the heap, so their size is bounded.
 *
 * <p><b>Threads.</b> Thread-safe. The edits of one message come one after the other.
 */
public final class EditedContents {
    /** The limit of one edit. */
    public static final int MAX_BYTES = 1 << 20;

    /** The limit of all edits whose messages are unfinished. */
    public static final int MAX_TOTAL_BYTES = 16 << 20;

    private final Map<Long, MessageEdit> byRef = new ConcurrentHashMap<>(0);

    /** Takes the edit of a recovered message, if it has one. */
    public void found(long ref, StoredCopies states) {
        states.edit().ifPresent(edit -> byRef.put(ref, edit));
    }

    /**
     * Admits an edit, and returns the receiver of its write. A failed write takes the edit back.
     *
     * @param storeLimit the size of the largest edit that the store can write
     * @throws MpregException if the edit exceeds a limit
     */
    public synchronized QueueStore.Progress begin(
            long ref, MessageEdit edit, int storeLimit, QueueStore.Progress progress) {
        MessageEdit before = byRef.get(ref);
        MessageEdit after = before == null ? edit : before.and(edit);
        int limit = Math.min(MAX_BYTES, storeLimit);
        if (after.size() > limit) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the edit has "
                            + after.size()
                            + " bytes, and the limit is "
                            + limit
                            + "; send a new message, and remove this one",
                    Map.of("limit", limit));
        }
        long others =
                byRef.values().stream().mapToLong(MessageEdit::size).sum()
                        - (before == null ? 0 : before.size());
        if (others + after.size() > MAX_TOTAL_BYTES) {
            throw MpregLimitException.of(
                    "the edited messages of this store have "
                            + others
                            + " bytes; consume, redrive or remove some of them first",
                    MAX_TOTAL_BYTES);
        }
        byRef.put(ref, after);
        return new QueueStore.Progress() {
            @Override
            public void reached(long written, Durability level) {
                progress.reached(written, level);
            }

            @Override
            public void failed(MpregException reason) {
                byRef.computeIfPresent(ref, (same, failed) -> before);
                progress.failed(reason);
            }
        };
    }

    /** Returns the present content of a message, given the one that it was sent with. */
    public MessageContent apply(long ref, MessageContent sent) {
        MessageEdit edit = byRef.isEmpty() ? null : byRef.get(ref);
        return edit == null ? sent : edit.applyTo(sent);
    }

    /** Returns the edits as they are now, which outlast the end of their messages. */
    public EditedContents snapshot() {
        EditedContents now = new EditedContents();
        now.byRef.putAll(byRef);
        return now;
    }

    /** Forgets a message that has left the store. */
    public void forget(long ref) {
        if (!byRef.isEmpty()) {
            byRef.remove(ref);
        }
    }
}
