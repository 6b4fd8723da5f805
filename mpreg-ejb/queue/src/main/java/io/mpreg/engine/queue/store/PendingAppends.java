package io.mpreg.engine.queue.store;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import java.lang.System.Logger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The messages of a stream that wait for the journal. It gives the offsets, and hands the messages
 * to the stream's files in that order when the journal has confirmed them.
 *
 * <p><b>Threads.</b> Thread-safe. An appender holds {@link #lock} while it gives an offset and
 * appends, and may wait there for room in the journal. So the journal's writing thread never takes
 * that lock; it shares only the monitor of the waiting messages, under which nobody waits.
 */
final class PendingAppends {
    private static final Logger LOG = System.getLogger(PendingAppends.class.getName());

    /** The queue's number. A batch locks its streams in the order of these. */
    final int queue;

    private final Journal journal;
    private final CheckpointedLog files;
    private final Consumer<PendingAppends> confirmed;

    private final ReentrantLock appending = new ReentrantLock();
    private final ArrayDeque<Pending> waiting = new ArrayDeque<>();

    /** The next offset to give. Guarded by {@code appending}. */
    private long next;

    /** Whether a {@link #drain} is due. Used by the journal's writing thread. */
    private boolean due;

    /**
     * Creates the tail of recovered files.
     *
     * @param confirmed has {@link #drain} called at the end of the current group commit
     */
    PendingAppends(
            int queue,
            Journal journal,
            CheckpointedLog files,
            long next,
            Consumer<PendingAppends> confirmed) {
        this.queue = queue;
        this.journal = journal;
        this.files = files;
        this.next = next;
        this.confirmed = confirmed;
    }

    /** Encodes a message, which needs no lock. */
    Pending prepare(
            StoredMessage message,
            List<StoredMark> marks,
            long batch,
            Durability level,
            Progress progress) {
        return new Pending(message, marks, batch, level, progress);
    }

    void append(Pending one) {
        appending.lock();
        try {
            number(one);
            try {
                journal.appendInBurst(
                        JournalStore.APPENDED,
                        one.record,
                        one.body,
                        JournalStore.safe(one.level),
                        one);
            } catch (RuntimeException e) {
                withdrawLast();
                throw e;
            }
        } finally {
            appending.unlock();
        }
    }

    /** Sets the next offset, while no message waits. */
    void restartAt(long offset) {
        appending.lock();
        try {
            next = offset;
        } finally {
            appending.unlock();
        }
    }

    /** Keeps other appenders out, from a batch's first append until its commit is appended. */
    void lock() {
        appending.lock();
    }

    void unlock() {
        appending.unlock();
    }

    /**
     * Appends a member of a batch and returns its position. The caller holds the lock, and either
     * tells the member the outcome of the commit or withdraws it.
     */
    long appendAhead(Pending one) {
        number(one);
        try {
            return journal.appendAhead(JournalStore.APPENDED, one.record, one.body);
        } catch (RuntimeException e) {
            withdrawLast();
            throw e;
        }
    }

    /** Takes the last offset back. The caller has held the lock since that offset was given. */
    void withdrawLast() {
        next--;
        synchronized (waiting) {
            waiting.removeLast();
        }
    }

    /*
     * Assigns the next offset and adds the message to the waiting list. This must precede the
     * append, because the journal may confirm the record before the append returns.
     */
    private void number(Pending one) {
        one.offset = next++;
        StreamRecords.setOffset(one.record, one.offset);
        synchronized (waiting) {
            waiting.addLast(one);
        }
    }

    /**
     * Copies the confirmed messages to the files, up to the first that is not confirmed, and tells
     * their senders. Called by the journal's writing thread.
     */
    void drain() {
        due = false;
        List<Pending> done = new ArrayList<>();
        synchronized (waiting) {
            while (!waiting.isEmpty() && waiting.getFirst().decided) {
                done.add(waiting.removeFirst());
            }
        }
        MpregException failure = files.appendConfirmed(done);
        for (Pending one : done) {
            try {
                if (failure == null) {
                    one.progress.reached(one.offset, one.level);
                } else {
                    one.progress.failed(failure);
                }
            } catch (RuntimeException e) {
                // Log the failure of one sender's callback and go on, so that the other senders
                // still get their outcomes.
                LOG.log(Logger.Level.ERROR, "a listener of a stream failed", e);
            }
        }
    }

    /** A message on its way through the journal. */
    final class Pending implements AppendListener {
        final long time;
        final byte[] header;
        final byte[] body;
        final List<StoredMark> marks;
        long offset;
        long position;

        private final byte[] record;
        private final Durability level;
        private final Progress progress;
        private boolean decided;

        private Pending(
                StoredMessage message,
                List<StoredMark> marks,
                long batch,
                Durability level,
                Progress progress) {
            this.time = message.head().sentAt();
            this.header = MessageRecord.header(message, 0);
            this.body = message.content().payload().bytes();
            this.marks = marks;
            this.record = StreamRecords.appended(batch, marks, header);
            this.level = level == Durability.DISK ? level : Durability.OS;
            this.progress = progress;
        }

        @Override
        public void onDurable(long at) {
            position = at;
            decided = true;
            if (!due) {
                due = true;
                confirmed.accept(PendingAppends.this);
            }
        }

        /*
         * A failed append leaves a gap in the offsets, which the log cannot have. So the stream
         * fails as a whole, even if the journal has confirmed later messages.
         */
        @Override
        public void onFailure(MpregStorageException failure) {
            decided = true;
            files.fail(failure);
            drain();
        }
    }
}
