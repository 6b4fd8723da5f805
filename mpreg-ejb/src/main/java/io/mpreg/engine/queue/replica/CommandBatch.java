package io.mpreg.engine.queue.replica;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.store.RecordFormats;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The writes of one log entry, and the format of its commands: the group's time, then each command
 * with its code, then {@link #END}.
 *
 * <p><b>Threads.</b> Guarded by the store's lock until the entry is taken.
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

    private static final int FULL_BYTES = 512 << 10;
    private static final int FULL_COMMAND_BYTES = 64 << 10;

    private final BinaryWriter out = new BinaryWriter().begin(0);
    private final List<Attachment> attachments = new ArrayList<>();
    private final List<QueueStore.Progress> sends = new ArrayList<>();
    private final List<QueueStore.Progress> others = new ArrayList<>();
    private String origin = "";
    private long messageBytes;

    CommandBatch(long groupTime) {
        out.number(groupTime);
    }

    void define(byte[] queue) {
        out.octet(DEFINE).sized(queue);
    }

    void drop(int queue) {
        out.octet(DROP).number(queue);
    }

    void put(
            StoredMessage message,
            String node,
            Attachment attachment,
            QueueStore.Progress progress) {
        if (!node.equals(origin)) {
            origin = node;
            out.octet(ORIGIN).text(node);
        }
        out.octet(message.origin().repeat() ? REPEAT : PUT)
                .number(message.head().queue())
                .number(RecentSends.fingerprint(message.head()));
        attachments.add(attachment);
        sends.add(progress);
        messageBytes += attachment.size();
        message.replaced().ifPresent(dead -> finish(dead.ref(), dead.group()));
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
                || out.size() >= Math.min(FULL_COMMAND_BYTES, commandBytes);
    }

    EntryContent toEntry() {
        return new EntryContent(
                EntryContent.Kind.COMMANDS, out.octet(END).end().toBytes(), attachments);
    }

    /**
     * Reports the commit; {@code repeats} has the ordinals of the messages that were stored before.
     */
    void committed(long index, BitSet repeats) {
        for (int i = 0; i < sends.size(); i++) {
            if (repeats.get(i)) {
                sends.get(i).storedBefore();
            } else {
                sends.get(i).reached(Attachment.ref(index, i), Durability.DISK);
            }
        }
        others.forEach(progress -> progress.reached(0, Durability.DISK));
    }

    void failed(MpregException reason) {
        sends.forEach(progress -> progress.failed(reason));
        others.forEach(progress -> progress.failed(reason));
    }
}
