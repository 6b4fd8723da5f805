package io.mpreg.engine.journal.log;

import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.JournalErrors;
import io.mpreg.engine.journal.disk.MissingFileException;
import io.mpreg.engine.journal.disk.NoSpace;
import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.segment.TailRewrite;
import io.mpreg.engine.time.Clock;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes and forces what waits, all in one go.
 *
 * <p>Two orders make the log readable after a crash: a segment is forced before anything is written
 * into the next, and a mark is written with what is known to be forced at that time.
 *
 * <p>Batches that find no space wait, and are written again at the same place: a file system that
 * copies on write needs free space even for what is written over.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; one has the pen. Its fields are guarded
 * by the pen.
 */
public final class JournalWriter {

    private static final Logger LOG = System.getLogger(JournalWriter.class.getName());

    /** How often it is checked that the file that is written is still in the folder. */
    private static final long FOLDER_CHECK_NANOS = 100_000_000;

    /** How soon a write that found no space is tried again. */
    private static final long RETRY_NANOS = 50_000_000;

    private final Disk disk;
    private final AppendLog log;
    private final Clock clock;
    private final AppendNotifier notifier = new AppendNotifier();
    private final ReentrantLock writeLock = new ReentrantLock();
    private final ByteBuffer mark = ByteBuffer.allocateDirect(RecordFormat.HEAD);
    private Segment current;
    private int end;
    private int forcedEnd;
    private boolean dirty;
    private boolean forceFailed;
    private List<WriteBatch> unwritten = List.of();
    private List<WriteBatch> unforced = List.of();
    private boolean blocked;
    private volatile boolean finishing;
    private long tried;
    private long lastFolderCheck;
    private long lastWritten;
    private volatile long lastForced;
    private long lastMarked;
    private volatile long forces;
    private volatile long segment;
    private volatile Runnable makeRoom = () -> {};

    /**
     * @param current the head, forced
     * @param end where its next record goes
     * @param last the sequence of its last record
     */
    public JournalWriter(
            Disk disk, AppendLog log, Clock clock, Segment current, int end, long last) {
        this.disk = disk;
        this.log = log;
        this.clock = clock;
        this.current = current;
        this.segment = current.number();
        this.end = end;
        this.forcedEnd = end;
        this.lastFolderCheck = clock.nanos() - FOLDER_CHECK_NANOS;
        this.lastWritten = last;
        this.lastForced = last;
        this.lastMarked = last;
    }

    /** Says within what appenders are told. */
    public void notifyWithin(Consumer<Runnable> turn) {
        notifier.within(turn);
    }

    /** Says how to free some space for what is written over; called with the pen. */
    public void onNoSpace(Runnable action) {
        makeRoom = action;
    }

    /** How often the log was forced. */
    public long forces() {
        return forces;
    }

    /** The sequence up to which everything is on stable storage. */
    public long lastForced() {
        return lastForced;
    }

    /** The number of the segment that is written now; those before it are complete and forced. */
    public long segment() {
        return segment;
    }

    /**
     * Writes what waits.
     *
     * @param wait whether to wait for the pen
     * @return false if there was nothing to write, no space for it, or another thread is at it
     */
    public boolean round(boolean wait) {
        if (writeLock.isHeldByCurrentThread() || !wait && !writeLock.tryLock()) {
            return false;
        }
        if (wait) {
            writeLock.lock();
        }
        try {
            unwritten = joined(unwritten, log.take());
            if (unwritten.isEmpty() && unforced.isEmpty()
                    || blocked && !finishing && clock.nanos() - tried < RETRY_NANOS) {
                return false;
            }
            return write();
        } finally {
            writeLock.unlock();
        }
    }

    /** Lets nothing wait for space any longer: what finds none from now on has failed. */
    public void stopWaitingForSpace() {
        finishing = true;
    }

    /** Writes what waits, forces everything, and says in the log that it did. */
    public void finish() {
        stopWaitingForSpace();
        round(true);
        writeLock.lock();
        try {
            if (!log.failed()) {
                forceCurrent();
                lastMarked = -1;
                idleMark();
                current.file.force();
            }
        } catch (IOException e) {
            throw log.fail(JournalErrors.failed(disk, "forcing " + current.name(), e));
        } finally {
            writeLock.unlock();
        }
    }

    /* False if something still waits for space. */
    private boolean write() {
        if (log.failed()) {
            fail(null);
            return true;
        }
        try {
            IOException noSpace = putAll();
            forceAll();
            block(noSpace);
        } catch (IOException e) {
            if (finishing || !NoSpace.caused(e)) {
                fail(e);
            } else {
                block(e);
            }
        }
        return !blocked;
    }

    /** Writes the batches in their order; returns why those that are left found no space. */
    private @Nullable IOException putAll() throws IOException {
        IOException noSpace = null;
        int count = 0;
        while (noSpace == null && count < unwritten.size()) {
            try {
                put(unwritten.get(count));
                count++;
            } catch (IOException e) {
                if (finishing || !NoSpace.caused(e)) {
                    throw e;
                }
                noSpace = e;
            }
        }
        if (count > 0) {
            checkFolder();
            boolean all = count == unwritten.size();
            List<WriteBatch> written = all ? unwritten : List.copyOf(unwritten.subList(0, count));
            unwritten = all ? List.of() : List.copyOf(unwritten.subList(count, unwritten.size()));
            unforced = joined(unforced, written);
            log.written(written);
            log.confirmed(notifier.notifyListeners(written, false));
        }
        return noSpace;
    }

    private void put(WriteBatch batch) throws IOException {
        if (batch.segment != current) {
            forceCurrent();
            current = batch.segment;
            segment = current.number();
            end = SegmentHeader.BYTES;
            forcedEnd = end;
            lastFolderCheck -= FOLDER_CHECK_NANOS;
            log.wakeKeeper();
        }
        ByteBuffer content = batch.content();
        putMark(content, current, batch.offset, batch.firstSequence);
        // Also if only a part of it is written.
        dirty = true;
        current.file.write(content, batch.offset);
        end = batch.nextOffset();
        lastWritten = batch.firstSequence + batch.records() - 1;
    }

    /* Whoever deletes the folder shall not be told for long that messages are safe in it. */
    private void checkFolder() throws MissingFileException {
        long now = clock.nanos();
        if (now - lastFolderCheck >= FOLDER_CHECK_NANOS) {
            current.checkPresent(disk);
            lastFolderCheck = now;
        }
    }

    /** Forces the log if a record that was written wants it. */
    private void forceAll() throws IOException {
        boolean force = false;
        for (WriteBatch batch : unforced) {
            force |= batch.force();
        }
        if (force) {
            forceCurrent();
        }
        List<WriteBatch> safe = unforced;
        unforced = List.of();
        if (force) {
            log.confirmed(notifier.notifyListeners(safe, true));
            idleMark();
        }
    }

    private void forceCurrent() throws IOException {
        if (dirty) {
            if (forceFailed) {
                TailRewrite.writeAgain(current, forcedEnd, end);
            }
            forceFailed = true;
            current.file.force();
            forceFailed = false;
            forces++;
            dirty = false;
            forcedEnd = end;
        }
        lastForced = lastWritten;
    }

    /** Leaves word that the last records are safe, for a start after the process was killed. */
    private void idleMark() throws IOException {
        AppendLog.Place place = lastMarked < lastForced ? log.idlePlace() : null;
        if (place == null || place.segment() != current) {
            return;
        }
        mark.clear();
        putMark(mark, current, place.offset(), place.sequence());
        try {
            current.file.write(mark, place.offset());
            lastMarked = lastForced;
        } catch (IOException e) {
            // It can be done without; the next batch will tell whether there is space.
            if (!NoSpace.caused(e)) {
                throw e;
            }
        }
    }

    private void putMark(ByteBuffer buffer, Segment segment, int offset, long sequence) {
        RecordFormat.mark(buffer, sequence, lastForced, clock.millis());
        RecordFormat.seal(buffer, 0, RecordFormat.HEAD, segment.header.salt(), offset);
    }

    /** Notes whether something waits for space. */
    private void block(@Nullable IOException noSpace) {
        if (noSpace == null) {
            if (blocked) {
                blocked = false;
                log.blocked(null);
                log.wakeKeeper();
            }
            return;
        }
        if (!blocked) {
            blocked = true;
            MpregStorageException full =
                    JournalErrors.full(
                            disk, "writing " + current.name() + ": " + noSpace.getMessage());
            log.blocked(full);
            LOG.log(Logger.Level.WARNING, full.toString());
        }
        tried = clock.nanos();
        makeRoom.run();
    }

    /** Ends the journal, and tells all who still wait. */
    private void fail(@Nullable IOException cause) {
        MpregStorageException failure =
                log.fail(
                        JournalErrors.failed(
                                disk,
                                "writing " + current.name(),
                                cause == null ? new IOException("it failed before") : cause));
        if (cause != null) {
            LOG.log(Logger.Level.ERROR, failure.toString(), cause);
        }
        List<WriteBatch> written = unforced;
        List<WriteBatch> rest = unwritten;
        unforced = List.of();
        unwritten = List.of();
        log.confirmed(notifier.fail(written, true, failure) + notifier.fail(rest, false, failure));
    }

    private static List<WriteBatch> joined(List<WriteBatch> first, List<WriteBatch> second) {
        if (first.isEmpty() || second.isEmpty()) {
            return first.isEmpty() ? second : first;
        }
        List<WriteBatch> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
