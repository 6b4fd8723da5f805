package io.mpreg.engine.journal.log;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.JournalErrors;
import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentChain;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.time.WriteBurst;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The append end of the segment chain, where records get their positions and wait for the writer.
 *
 * <p><b>Threads.</b> Thread-safe. This class owns the journal's lock; no disk I/O happens under it.
 */
public final class AppendLog {

    private static final long RETRY_AFTER_MS = 1_000;

    private final Disk disk;
    private final JournalSettings settings;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition room = lock.newCondition();
    private final SegmentChain chain;
    private final PendingBatches batches;
    private final MovedPositions movedPositions = new MovedPositions();
    private final JournalCounters counters = new JournalCounters();
    private int headOffset;
    private long nextSequence;
    private final JournalCondition condition = new JournalCondition();
    private volatile boolean work;
    private volatile Runnable writerWake = () -> {};
    private volatile Runnable keeperWake = () -> {};

    public AppendLog(
            Disk disk,
            JournalSettings settings,
            SegmentChain chain,
            int headOffset,
            long nextSequence) {
        this.disk = disk;
        this.settings = settings;
        this.chain = chain;
        this.headOffset = headOffset;
        this.nextSequence = nextSequence;
        int kept = (int) (settings.pendingBytes() / settings.bufferBytes()) + 2;
        this.batches = new PendingBatches(new WriteBuffers(settings.bufferBytes(), kept));
    }

    /** Sets the actions that wake the journal's threads. */
    public void wakeWith(Runnable writer, Runnable keeper) {
        writerWake = writer;
        keeperWake = keeper;
    }

    void wakeKeeper() {
        keeperWake.run();
    }

    /** Returns the sequence of the next record. */
    public long sequence() {
        lock.lock();
        try {
            return nextSequence;
        } finally {
            lock.unlock();
        }
    }

    public void wakeWriter() {
        writerWake.run();
    }

    public void wakeWriterAfterBurst() {
        WriteBurst.wake(writerWake);
    }

    /**
     * Assigns a position to a record and wakes the writer.
     *
     * @param wait whether to wait for room
     */
    public long add(
            NewRecord part,
            ReserveUse kind,
            SyncLevel level,
            AppendListener listener,
            boolean wait) {
        long position = addWithoutWake(part, kind, level, listener, wait);
        writerWake.run();
        return position;
    }

    /** Assigns a position to a record; the caller must get it written. */
    public long addWithoutWake(
            NewRecord part,
            ReserveUse kind,
            SyncLevel level,
            AppendListener listener,
            boolean wait) {
        lock.lock();
        try {
            admit(part, kind, wait);
            return place(part, level, listener);
        } finally {
            lock.unlock();
        }
    }

    /** Marks records as dead and appends the release record. */
    public void release(long[] positions, SyncLevel level, AppendListener listener, boolean wait) {
        lock.lock();
        try {
            NewRecord.Release most = new NewRecord.Release(positions);
            admit(most, ReserveUse.RELEASE, wait);
            int count = 0;
            long[] dead = new long[positions.length];
            for (long position : positions) {
                long now = movedPositions.resolve(position);
                if (chain.markDead(now)) {
                    dead[count++] = now;
                    if (chain.empty(now)) {
                        keeperWake.run();
                    }
                }
            }
            counters.releases += count;
            // Even an empty release is appended, so that it is confirmed after earlier ones.
            place(new NewRecord.Release(Arrays.copyOf(dead, count)), level, listener);
        } finally {
            lock.unlock();
        }
        writerWake.run();
    }

    /** Moves a live record and returns its new position; negative if it is dead. */
    public long move(JournalRecord entry, AppendListener listener) {
        lock.lock();
        try {
            if (!chain.isLive(entry.position())) {
                return -1;
            }
            NewRecord.Moved part = new NewRecord.Moved(entry);
            admit(part, ReserveUse.MOVE, false);
            long to = place(part, SyncLevel.DISK, listener);
            chain.markDead(entry.position());
            movedPositions.put(entry.position(), to);
            return to;
        } finally {
            lock.unlock();
        }
    }

    public boolean leaveHead() {
        return with(all -> all.isSpent() && roll());
    }

    private boolean roll() {
        batches.close();
        headOffset = SegmentHeader.BYTES;
        keeperWake.run();
        return chain.roll();
    }

    /** Returns whether the writer has work, without locking. */
    public boolean hasWork() {
        return work;
    }

    /** Hands all pending batches to the writer, in order. */
    List<WriteBatch> take() {
        lock.lock();
        try {
            work = false;
            return batches.take();
        } finally {
            lock.unlock();
        }
    }

    /** Marks batches as written, so that readers use the files. */
    void written(List<WriteBatch> written) {
        lock.lock();
        try {
            counters.pendingBytes -= batches.written(written);
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Frees the capacity of confirmed records. */
    void confirmed(long records) {
        lock.lock();
        try {
            counters.pendingRecords -= records;
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the place for an idle mark; null if batches are pending or the head is full. */
    @Nullable Place idlePlace() {
        lock.lock();
        try {
            Segment head = chain.head();
            return batches.isEmpty() && headOffset + RecordFormat.HEAD <= head.capacity
                    ? new Place(head, headOffset, nextSequence)
                    : null;
        } finally {
            lock.unlock();
        }
    }

    /** Fails the journal permanently and returns its first failure. */
    public MpregStorageException fail(MpregStorageException cause) {
        MpregStorageException first = condition.fail(cause);
        supplied();
        return first;
    }

    public boolean failed() {
        return condition.failure() != null;
    }

    /** Sets the reason why no segment can be added; null clears it. */
    public void full(@Nullable MpregStorageException why) {
        condition.full(why);
        supplied();
    }

    public boolean isFull() {
        return condition.full() != null || condition.blocked() != null;
    }

    /** Sets the reason why pending batches cannot be written; null clears it. */
    void blocked(@Nullable MpregStorageException why) {
        condition.blocked(why);
        supplied();
    }

    public boolean isBlocked() {
        return condition.blocked() != null;
    }

    /** Stops accepting records; returns false if already closed. */
    public boolean close() {
        boolean first = condition.close();
        supplied();
        return first;
    }

    public long releases() {
        lock.lock();
        try {
            return counters.releases;
        } finally {
            lock.unlock();
        }
    }

    /** Runs an action on the chain under the lock. */
    public <T extends @Nullable Object> T with(Function<SegmentChain, T> action) {
        lock.lock();
        try {
            return action.apply(chain);
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the appenders that wait for room. */
    public void supplied() {
        lock.lock();
        try {
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Locates a record; returns null if it is dead, or with {@code released} if it is gone. */
    @Nullable Found find(long position, boolean released) {
        lock.lock();
        try {
            return locate(position, released);
        } finally {
            lock.unlock();
        }
    }

    /** Locates several records under one lock. */
    @Nullable Found[] find(long[] positions, int count, boolean released) {
        @Nullable Found[] found = new @Nullable Found[count];
        lock.lock();
        try {
            for (int i = 0; i < count; i++) {
                found[i] = locate(positions[i], released);
            }
        } finally {
            lock.unlock();
        }
        return found;
    }

    private @Nullable Found locate(long position, boolean released) {
        long now = movedPositions.resolve(position);
        Segment segment = chain.get(RecordFormat.segment(now));
        int offset = RecordFormat.offset(now);
        if (segment == null || !(released || segment.isLive(offset))) {
            return null;
        }
        ByteBuffer bytes = batches.find(segment, offset);
        return bytes != null || segment.pin() ? new Found(now, segment, bytes) : null;
    }

    public JournalStatus status(JournalCounters.Others others) {
        lock.lock();
        try {
            return counters.status(condition.state(), condition.text(), chain, others);
        } finally {
            lock.unlock();
        }
    }

    /** Returns when there is room for the record, or throws. */
    private void admit(NewRecord part, ReserveUse kind, boolean wait) {
        int bytes = RecordFormat.align(part.length());
        // A moved record may date from a larger segment size.
        boolean large =
                kind == ReserveUse.RECORD
                        ? part.length() - RecordFormat.HEAD > settings.maxRecordBytes()
                        : bytes + RecordFormat.HEAD > settings.segmentBytes() - SegmentHeader.BYTES;
        if (large) {
            counters.refused++;
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "A record of "
                            + (part.length() - RecordFormat.HEAD)
                            + " bytes exceeds the journal's record limit of "
                            + settings.maxRecordBytes()
                            + " bytes.");
        }
        long left = settings.appendWait().toNanos();
        boolean waited = false;
        while (true) {
            check();
            refuse(kind == ReserveUse.RECORD ? condition.blocked() : null);
            boolean limited = limited(bytes);
            boolean scarce = !limited && !supplied(bytes, kind);
            if (scarce) {
                keeperWake.run();
            }
            if (!limited && !scarce) {
                return;
            }
            refuse(scarce ? condition.full() : null);
            if (!wait || left <= 0) {
                counters.refused++;
                throw limit(limited);
            }
            if (!waited) {
                counters.waits++;
                waited = true;
            }
            // The room may be taken by records that were added without a wake-up.
            writerWake.run();
            left = await(left);
        }
    }

    private void check() {
        refuse(condition.failure());
        if (condition.isClosed()) {
            throw JournalErrors.closed(disk);
        }
    }

    private void refuse(@Nullable MpregStorageException why) {
        if (why != null) {
            counters.refused++;
            throw why;
        }
    }

    private boolean limited(int bytes) {
        return counters.pendingRecords >= settings.pendingRecords()
                || (counters.pendingBytes > 0
                        && counters.pendingBytes + bytes > settings.pendingBytes());
    }

    private boolean supplied(int bytes, ReserveUse kind) {
        int needed = fitsHead(bytes) ? kind.sparesLeft : kind.sparesLeft + 1;
        return chain.spares() >= needed;
    }

    private boolean fitsHead(int bytes) {
        int mark = batches.hasRoom(bytes) ? 0 : RecordFormat.HEAD;
        return bytes + mark <= chain.head().capacity - headOffset;
    }

    @SuppressWarnings("WaitNotInLoop") // The caller loops.
    private long await(long nanos) {
        try {
            return room.awaitNanos(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    private MpregLimitException limit(boolean limited) {
        return counters.pendingRecords >= settings.pendingRecords()
                ? MpregLimitException.refusal(
                        "Too many records wait for the disk in the journal " + disk.name(),
                        settings.pendingRecords(),
                        RETRY_AFTER_MS)
                : MpregLimitException.refusal(
                        limited
                                ? "Too many bytes wait for the disk in the journal " + disk.name()
                                : "No segment is prepared yet in the journal " + disk.name(),
                        limited ? settings.pendingBytes() : settings.spareSegments(),
                        RETRY_AFTER_MS);
    }

    private long place(NewRecord part, SyncLevel level, AppendListener listener) {
        int length = part.length();
        int bytes = RecordFormat.align(length);
        if (!fitsHead(bytes)) {
            roll();
        }
        if (!batches.hasRoom(bytes)) {
            batches.close();
        }
        WriteBatch batch = batches.open(chain.head(), headOffset, nextSequence, bytes);
        if (batch.records() == 0) {
            headOffset += RecordFormat.HEAD;
            counters.pendingBytes += RecordFormat.HEAD;
        }
        int at = batch.end();
        int offset = batch.nextOffset();
        part.put(batch.buffer, at, nextSequence);
        RecordFormat.seal(batch.buffer, at, length, batch.segment.header.salt(), offset);
        long position = RecordFormat.position(batch.segment.number(), offset);
        batch.added(bytes, position, level, listener);
        if (part.isLive()) {
            batch.segment.markLive(offset, length);
            counters.appended++;
        }
        nextSequence++;
        headOffset += bytes;
        counters.pendingBytes += bytes;
        counters.pendingRecords++;
        work = true;
        return position;
    }

    /** A place in a segment. */
    record Place(Segment segment, int offset, long sequence) {}

    /**
     * The location of a record.
     *
     * @param bytes the record if it is not in the file yet; otherwise null, and the segment is
     *     pinned
     */
    record Found(long position, Segment segment, @Nullable ByteBuffer bytes) {}
}
