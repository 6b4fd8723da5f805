package io.mpreg.engine.queue.replica;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.RecentSends;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one log entry, and the format of its commands: the group's time, then each command
 * with its code, then {@link #END}.
 *
 * <p><b>Threads.</b> Guarded by the lock of {@link PendingEntries} until the entry is taken.
 */
final class CommandBatch {
    static final int END = 0;

    /** Stores a definition. It is always the first command of its entry. */
    static final int DEFINE = 1;

    static final int DROP = 2;

    /** Names the node from which the following messages come. */
    static final int ORIGIN = 3;

    /** Stores the entry's next attachment as a message. */
    static final int PUT = 4;

    /** Like {@link #PUT}, unless the message was stored before. */
    static final int REPEAT = 5;

    static final int FINISH = 6;

    /** Adds progress to the copies of a message. */
    static final int PROGRESS = 7;

    static final int MARK = 8;

    /** Appends the entry's next attachment to a stream, and stores its marks. */
    static final int APPEND = 9;

    /** Like {@link #APPEND}, unless the message was stored before. */
    static final int APPEND_REPEAT = 10;

    /** Replaces or removes the cursor of a stream's group. */
    static final int CURSOR = 11;

    /** Removes the messages of a stream below an offset. */
    static final int TRIM = 12;

    /** Empties a stream, and raises its next offset. */
    static final int RESTART = 13;

    /**
     * Adds the following repeats of the entry to {@link DepositedSends}. Only a pair with a witness
     * writes it.
     */
    static final int KEEP_REPEATS = 14;

    private static final int FULL_BYTES = 512 << 10;
    private static final int FULL_COMMAND_BYTES = 64 << 10;

    /** The most that a cursor's command adds to its state. */
    private static final int CURSOR_OVERHEAD = 16;

    private final BinaryWriter out = new BinaryWriter().begin(0);
    private final List<Attachment> attachments = new ArrayList<>();
    private final List<QueueStore.Progress> sends = new ArrayList<>();
    private final List<QueueStore.Progress> others = new ArrayList<>();

    /** The ordinals of the sends to streams; null for none. */
    private @Nullable BitSet appends;

    /** The last state of each cursor, which is written at the end; null for none. */
    private @Nullable Map<CursorKey, byte @Nullable []> cursors;

    private String origin = "";
    private long messageBytes;
    private int cursorBytes;
    private boolean keepsRepeats;

    private record CursorKey(int queue, int bit) {}

    CommandBatch(long groupTime) {
        out.number(groupTime);
    }

    void define(byte[] queue) {
        out.octet(DEFINE).sized(queue);
    }

    void keepRepeats() {
        if (!keepsRepeats) {
            keepsRepeats = true;
            out.octet(KEEP_REPEATS);
        }
    }

    void drop(int queue) {
        out.octet(DROP).number(queue);
    }

    void put(
            StoredMessage message,
            String node,
            Attachment attachment,
            QueueStore.Progress progress) {
        send(message.origin().repeat() ? REPEAT : PUT, message, node, attachment, progress);
        message.replaced().ifPresent(dead -> finish(dead.ref(), dead.group()));
    }

    void append(
            StoredMessage message,
            String node,
            Attachment attachment,
            List<StoredMark> marks,
            QueueStore.Progress progress) {
        if (appends == null) {
            appends = new BitSet();
        }
        appends.set(sends.size());
        send(
                message.origin().repeat() ? APPEND_REPEAT : APPEND,
                message,
                node,
                attachment,
                progress);
        out.list(marks, (mark, to) -> to.sized(RecordFormats.bytes(mark)));
    }

    private void send(
            int code,
            StoredMessage message,
            String node,
            Attachment attachment,
            QueueStore.Progress progress) {
        if (!node.equals(origin)) {
            origin = node;
            out.octet(ORIGIN).text(node);
        }
        out.octet(code)
                .number(message.head().queue())
                .number(RecentSends.fingerprint(message.head().queue(), message.head().id()));
        attachments.add(attachment);
        sends.add(progress);
        messageBytes += attachment.size();
    }

    void cursor(int queue, int bit, byte @Nullable [] state) {
        if (cursors == null) {
            cursors = new LinkedHashMap<>();
        }
        byte[] before = cursors.put(new CursorKey(queue, bit), state);
        cursorBytes += CURSOR_OVERHEAD + (state == null ? 0 : state.length);
        cursorBytes -= before == null ? 0 : CURSOR_OVERHEAD + before.length;
    }

    void trim(int queue, long first) {
        out.octet(TRIM).number(queue).number(first);
    }

    void restart(int queue, long next) {
        out.octet(RESTART).number(queue).number(next);
    }

    void finish(long ref, int group) {
        if (group == QueueStore.ALL) {
            out.octet(FINISH).number(ref);
        } else {
            progress(ref, RecordFormats.bytes(StoredCopies.FRESH.finished(group)));
        }
    }

    void progress(long ref, byte[] change) {
        out.octet(PROGRESS).number(ref).sized(change);
    }

    void mark(StoredMark mark) {
        out.octet(MARK).sized(RecordFormats.bytes(mark));
    }

    void notifies(QueueStore.Progress progress) {
        others.add(progress);
    }

    long messageBytes() {
        return messageBytes;
    }

    /** Returns whether the batch takes no more writes, given the limit of its commands. */
    boolean isFull(int commandBytes) {
        return messageBytes >= FULL_BYTES
                || out.size() + cursorBytes >= Math.min(FULL_COMMAND_BYTES, commandBytes);
    }

    EntryContent toEntry() {
        if (cursors != null) {
            cursors.forEach(this::writeCursor);
        }
        return new EntryContent(
                EntryContent.Kind.COMMANDS, out.octet(END).end().toBytes(), attachments);
    }

    private void writeCursor(CursorKey key, byte @Nullable [] state) {
        out.octet(CURSOR).number(key.queue).number(key.bit).flag(state != null);
        if (state != null) {
            out.sized(state);
        }
    }

    /** Reports the commit. */
    void committed(long index, AppliedSends applied) {
        for (int i = 0; i < sends.size(); i++) {
            QueueStore.Progress send = sends.get(i);
            long offset = applied.offset(i);
            if (applied.isRepeat(i)) {
                if (offset == StreamStates.NO_OFFSET) {
                    send.storedBefore();
                } else {
                    send.storedBefore(offset);
                }
            } else if (appends == null || !appends.get(i)) {
                send.reached(Attachment.ref(index, i), Durability.DISK);
            } else if (offset == StreamStates.NO_OFFSET) {
                send.failed(ReplicatedStream.deleted());
            } else {
                send.reached(offset, Durability.DISK);
            }
        }
        others.forEach(progress -> progress.reached(0, Durability.DISK));
    }

    void failed(MpregException reason) {
        sends.forEach(progress -> progress.failed(reason));
        others.forEach(progress -> progress.failed(reason));
    }
}
