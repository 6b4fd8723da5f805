package io.mpreg.engine.queue.store;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.MovedRecords;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.queue.spi.QueueStore;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StreamStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;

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
    private final OpenJournal work;
    private final MovedRecords moves;

    BatchWriter(OpenJournal work, MovedRecords moves) {
        this.work = work;
        this.moves = moves;
    }

    /** Reads the batch number from the header of an intent or a note; 0 for a note on its own. */
    static long batch(ByteBuffer header) {
        FieldReader in = new FieldReader(header);
        FieldReader.checkVersion("batch", in.bits8(), VERSION);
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
            return new long[] {outcome(written::await)};
        }
        Members members = new Members(batch, messages.size() + notes.size());
        try {
            members.append(messages, notes);
            members.commit(level, written);
            journal.drive();
            outcome(written::await);
        } catch (MpregException e) {
            members.discard();
            throw e;
        }
        moves.forget(members.intent);
        return members.refs;
    }

    /**
     * Writes a batch with appends to streams, and returns the references, then the offsets.
     *
     * <p>It is always forced, or a power loss could leave a stream's files with a part of a batch
     * that the journal has lost. Once its commit is appended, later messages have the following
     * offsets. So it is not taken back, and waits as long as the journal waits for space.
     */
    long[] write(
            long batch,
            List<StoredMessage> messages,
            List<byte[]> notes,
            List<StreamStore.Append> appends) {
        List<StreamMember> streamed = new ArrayList<>(appends.size());
        SortedSet<PendingAppends> tails =
                new TreeSet<>(Comparator.comparingInt(tail -> tail.queue));
        for (StreamStore.Append one : appends) {
            JournalStream stream = work.streams.of(one);
            if (tails.add(stream.tail)) {
                stream.files.admit();
            }
            AwaitedWrite readable = new AwaitedWrite();
            PendingAppends.Pending pending =
                    stream.tail.prepare(
                            one.message(), one.marks(), batch, Durability.DISK, readable);
            streamed.add(new StreamMember(stream.tail, pending, readable));
        }
        int plain = messages.size() + notes.size();
        Members members = new Members(batch, plain + appends.size());
        tails.forEach(PendingAppends::lock);
        try {
            members.append(messages, notes);
            for (StreamMember one : streamed) {
                members.add(one.tail.appendAhead(one.pending));
            }
            members.commit(SyncLevel.DISK, new Commit(streamed, members.refs, plain));
        } catch (RuntimeException | Error e) {
            for (int i = members.count - plain - 1; i >= 0; i--) {
                streamed.get(i).tail.withdrawLast();
            }
            members.discard();
            throw e;
        } finally {
            tails.forEach(PendingAppends::unlock);
        }
        moves.forget(members.intent);
        work.journal.drive();
        long[] refs = members.refs.clone();
        for (int i = 0; i < streamed.size(); i++) {
            refs[plain + i] = outcome(streamed.get(i).readable::awaitWithoutLimit);
        }
        return refs;
    }

    /** Waits for a write whose last record is appended, so that it may survive its failure. */
    private static long outcome(LongSupplier wait) {
        try {
            return wait.getAsLong();
        } catch (MpregException e) {
            Map<String, Object> details = new HashMap<>(e.details());
            details.put(QueueStore.MAY_BE_STORED, true);
            throw MpregException.of(e.code(), String.valueOf(e.getMessage()), details, e);
        }
    }

    /** Appends notes, each on its own, which are written with the next append or release. */
    long[] appendAhead(List<byte[]> notes) {
        Members members = new Members(0, notes.size());
        try {
            for (byte[] note : notes) {
                members.add(work.journal.appendAhead(JournalStore.NOTE, header(0), note));
            }
        } catch (MpregException e) {
            members.discard();
            throw e;
        }
        return members.refs;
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

    /** The records of one batch. */
    private final class Members {
        private final long batch;
        private final long[] refs;
        private int count;
        private long intent;

        Members(long batch, int size) {
            this.batch = batch;
            this.refs = new long[size];
        }

        /** Appends the intent, the messages and the notes. */
        void append(List<StoredMessage> messages, List<byte[]> notes) {
            Journal journal = work.journal;
            byte[] header = header(batch);
            intent = journal.appendAhead(JournalStore.INTENT, header, NOTHING);
            for (StoredMessage message : messages) {
                add(
                        journal.appendAhead(
                                JournalStore.MESSAGE,
                                MessageRecord.header(message, 0, batch),
                                message.content().payload().bytes()));
            }
            for (byte[] note : notes) {
                add(journal.appendAhead(JournalStore.NOTE, header, note));
            }
        }

        void add(long position) {
            refs[count++] = position;
        }

        void commit(SyncLevel level, AppendListener listener) {
            work.journal.release(new long[] {moves.resolve(intent)}, level, listener);
        }

        /*
         * Undoes a failed batch in reverse order, so that a crash at any point is safe. The
         * transaction notes go first, because they claim that the messages exist. The intent record
         * goes last, because a restart discards the rest of a batch as long as it finds that
         * record.
         */
        void discard() {
            while (count > 0) {
                work.discard(refs[--count]);
            }
            if (intent != 0) {
                work.discard(intent);
            }
        }
    }

    private record StreamMember(
            PendingAppends tail, PendingAppends.Pending pending, AwaitedWrite readable) {}

    /** Passes the outcome of a commit to the batch's messages for streams. */
    private static final class Commit implements AppendListener {
        private final List<StreamMember> members;
        private final long[] positions;

        Commit(List<StreamMember> members, long[] refs, int from) {
            this.members = members;
            this.positions = Arrays.copyOfRange(refs, from, refs.length);
        }

        @Override
        public void onDurable(long position) {
            for (int i = 0; i < positions.length; i++) {
                members.get(i).pending.onDurable(positions[i]);
            }
        }

        @Override
        public void onFailure(MpregStorageException failure) {
            members.forEach(one -> one.pending.onFailure(failure));
        }
    }
}
