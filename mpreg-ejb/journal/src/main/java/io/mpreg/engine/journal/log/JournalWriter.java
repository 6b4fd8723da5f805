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
import io.mpreg.engine.time.DurationHistogram;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes and forces all pending batches together (group commit).
 *
 * <p>Two rules keep the log readable after a crash: a segment is forced before the next is written,
 * and each mark states the highest sequence forced so far.
 *
 * <p>Batches that find no space wait and are rewritten at the same offset. A copy-on-write file
 * system needs free space even for overwriting.
 *
 * <p><b>Threads.</b> Thread-safe. The write lock guards the fields.
 */
public final class JournalWriter {

    private static final Logger LOG = System.getLogger(JournalWriter.class.getName());

    /** The interval between checks that the current file is still in the folder. */
    private static final long FOLDER_CHECK_NANOS = 100_000_000;

    /** The retry interval of a write that found no space. */
    private static final long RETRY_NANOS = 50_000_000;

    private final Disk disk;
    private final AppendLog log;
    private final Clock clock;
    private final DurationHistogram forceTimes = new DurationHistogram();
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
     * Creates a writer.
     *
     * @param current the head, already forced
     * @param end the next record's offset
     * @param last the last record's sequence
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

    /** Sets the scope in which the listeners of one round are notified. */
    public void notifyWithin(Consumer<Runnable> turn) {
        notifier.within(turn);
    }

    /** Sets the action that frees space for an overwrite. It runs under the write lock. */
    public void onNoSpace(Runnable action) {
        makeRoom = action;
    }

    public long forces() {
        return forces;
    }

    public DurationHistogram forceTimes() {
        return forceTimes;
    }

    /** Returns the highest sequence on stable storage. */
    public long lastForced() {
        return lastForced;
    }

    /** Returns the current segment's number. Earlier segments are complete and forced. */
    public long segment() {
        return segment;
    }

    /**
     * Writes the pending batches.
     *
     * @param wait whether to wait for the write lock
     * @return false if nothing is pending, there is no space, or another thread is writing
     */
    public boolean round(boolean wait) {
        if (writeLock.isHeldByCurrentThread() || (!wait && !writeLock.tryLock())) {
            return false;
        }
        if (wait) {
            writeLock.lock();
        }
        try {
            unwritten = joined(unwritten, log.take());
            if ((unwritten.isEmpty() && unforced.isEmpty())
                    || (blocked && !finishing && clock.nanos() - tried < RETRY_NANOS)) {
                return false;
            }
            return write();
        } finally {
            writeLock.unlock();
        }
    }

    /** Makes lack of space a failure from now on. */
    public void stopWaitingForSpace() {
        finishing = true;
    }

    /** Writes and forces the pending batches and a final mark. */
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

    /*
     * Returns false if batches still wait for space.
     */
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

    /** Writes the batches in order; returns the out-of-space error that stopped it, if any. */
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
        // Set first, because a failed write may be partial.
        dirty = true;
        current.file.write(content, batch.offset);
        end = batch.nextOffset();
        lastWritten = batch.firstSequence + batch.records() - 1;
    }

    /*
     * Stops confirmations soon after the folder is deleted.
     */
    private void checkFolder() throws MissingFileException {
        long now = clock.nanos();
        if (now - lastFolderCheck >= FOLDER_CHECK_NANOS) {
            current.checkPresent(disk);
            lastFolderCheck = now;
        }
    }

    /** Forces the log if any written record requires it. */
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

    @SuppressWarnings("NonAtomicVolatileUpdate") // Written only under the write lock.
    private void forceCurrent() throws IOException {
        if (dirty) {
            if (forceFailed) {
                TailRewrite.writeAgain(current, forcedEnd, end);
            }
            forceFailed = true;
            long began = clock.nanos();
            current.file.force();
            forceFailed = false;
            forceTimes.recordExclusively(clock.nanos() - began);
            forces++;
            dirty = false;
            forcedEnd = end;
        }
        lastForced = lastWritten;
    }

    /** Writes a mark that the last records are forced, for recovery after a kill. */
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
            // The mark is optional; the next batch will detect the lack of space.
            if (!NoSpace.caused(e)) {
                throw e;
            }
        }
    }

    private void putMark(ByteBuffer buffer, Segment segment, int offset, long sequence) {
        RecordFormat.mark(buffer, sequence, lastForced, clock.millis());
        RecordFormat.seal(buffer, 0, RecordFormat.HEAD, segment.header.salt(), offset);
    }

    /** Enters or leaves the state of waiting for space. */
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

    /** Fails the journal and notifies all waiting listeners. */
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
