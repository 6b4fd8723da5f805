package io.mpreg.engine.queue.store;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.MovedRecords;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredMessage;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Writes messages and notes that a restart finds together or not at all, with one force.
 *
 * <p>An intent record comes first, and each member carries its batch number. Releasing the intent
 * commits the batch: records become durable in order, and {@link QueueReplay} discards the members
 * of an intent that is still there.
 *
 * <p><b>Threads.</b> Thread-safe. Every method may block.
 */
final class BatchWriter {
    private static final byte VERSION = 1;
    private static final byte[] NOTHING = new byte[0];
    private final JournalStore.OpenJournal work;
    private final MovedRecords moves;

    BatchWriter(JournalStore.OpenJournal work, MovedRecords moves) {
        this.work = work;
        this.moves = moves;
    }

    /** Reads the batch number from the header of an intent or a note; 0 for a note on its own. */
    static long batch(ByteBuffer header) {
        FieldReader in = new FieldReader(header);
        RecordVersions.check("batch", in.bits8(), VERSION);
        return in.bits64();
    }

    private static byte[] header(long batch) {
        return new FieldWriter().bits8(VERSION).bits64(batch).toBytes();
    }

    long[] write(long batch, List<StoredMessage> messages, List<byte[]> notes, SyncLevel level) {
        Journal journal = work.journal;
        AwaitedWrite written = new AwaitedWrite();
        if (messages.isEmpty() && notes.size() == 1) {
            journal.appendAndDrive(JournalStore.NOTE, header(0), notes.get(0), level, written);
            return new long[] {written.await()};
        }
        byte[] header = header(batch);
        long[] refs = new long[messages.size() + notes.size()];
        int count = 0;
        long intent = journal.appendAhead(JournalStore.INTENT, header, NOTHING);
        try {
            for (StoredMessage message : messages) {
                refs[count] =
                        journal.appendAhead(
                                JournalStore.MESSAGE,
                                MessageRecord.header(message, 0, batch),
                                message.content().payload().bytes());
                count++;
            }
            for (byte[] note : notes) {
                refs[count] = journal.appendAhead(JournalStore.NOTE, header, note);
                count++;
            }
            journal.release(new long[] {moves.resolve(intent)}, level, written);
            journal.drive();
            written.await();
        } catch (MpregException e) {
            // The notes claim that the messages exist, so they go first, and the intent goes last.
            while (count > 0) {
                work.discard(refs[--count]);
            }
            work.discard(intent);
            throw e;
        }
        moves.forget(intent);
        return refs;
    }

    /** Appends a note on its own, and does not wait. */
    void append(byte[] note, AppendListener listener) {
        work.journal.append(JournalStore.NOTE, header(0), note, SyncLevel.DISK, listener);
    }

    long writeUrgent(byte[] note) {
        AwaitedWrite written = new AwaitedWrite();
        work.journal.tryNote(JournalStore.URGENT_NOTE, note, SyncLevel.DISK, written);
        work.journal.drive();
        return written.await();
    }

    void remove(List<Long> refs, Durability level) {
        if (level == Durability.MEMORY) {
            refs.forEach(ref -> work.release(ref, 0, level, QueueStore.Progress.IGNORED));
            return;
        }
        for (int from = 0; from < refs.size(); from += Journal.MAX_RELEASE) {
            List<Long> part = refs.subList(from, Math.min(refs.size(), from + Journal.MAX_RELEASE));
            AwaitedWrite written = new AwaitedWrite();
            work.journal.release(
                    part.stream().mapToLong(moves::resolve).toArray(),
                    JournalStore.safe(level),
                    written);
            work.journal.drive();
            written.await();
            part.forEach(moves::forget);
        }
    }
}
