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
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The end of the chain, where records get their places and wait for the writer.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; one lock, under which nothing is read
 * from or written to the disk.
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

    /** Says how to wake the threads of the journal. */
    public void wakeWith(Runnable writer, Runnable keeper) {
        writerWake = writer;
        keeperWake = keeper;
    }

    /** Lets the keeper look what there is to do. */
    void wakeKeeper() {
        keeperWake.run();
    }

    /** Lets the writer look what there is to do. */
    public void wakeWriter() {
        writerWake.run();
    }

    /**
     * Gives a record its place, and wakes the writer for it.
     *
     * @param wait whether to wait for room
     */
    public long add(
            NewRecord part, ReserveUse kind, SyncLevel level, AppendListener done, boolean wait) {
        long position = addWithoutWake(part, kind, level, done, wait);
        writerWake.run();
        return position;
    }

    /** The same for a caller that sees to the writing. */
    public long addWithoutWake(
            NewRecord part, ReserveUse kind, SyncLevel level, AppendListener done, boolean wait) {
        lock.lock();
        try {
            admit(part, kind, wait);
            return place(part, level, done);
        } finally {
            lock.unlock();
        }
    }

    /** Marks records as dead and places the record that says so. */
    public void release(long[] positions, SyncLevel level, AppendListener done, boolean wait) {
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
            // Also without any it waits behind those that were released before it.
            place(new NewRecord.Release(Arrays.copyOf(dead, count)), level, done);
        } finally {
            lock.unlock();
        }
        writerWake.run();
    }

    /**
     * Moves a record, if it still lives.
     *
     * @return its new position; negative if it is dead
     */
    public long move(JournalRecord entry, AppendListener done) {
        lock.lock();
        try {
            if (!chain.isLive(entry.position())) {
                return -1;
            }
            NewRecord.Moved part = new NewRecord.Moved(entry);
            admit(part, ReserveUse.MOVE, false);
            long to = place(part, SyncLevel.DISK, done);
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

    /** Whether the writer has something to do; cheap. */
    public boolean hasWork() {
        return work;
    }

    /** Hands all batches that wait to the writer, in their order. */
    List<WriteBatch> take() {
        lock.lock();
        try {
            work = false;
            return batches.take();
        } finally {
            lock.unlock();
        }
    }

    /** Says that batches are in their files, so that readers find them there. */
    void written(List<WriteBatch> done) {
        lock.lock();
        try {
            counters.pendingBytes -= batches.written(done);
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Says that records were confirmed. */
    void confirmed(long records) {
        lock.lock();
        try {
            counters.pendingRecords -= records;
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Where the idle writer may put a mark; null if there is something to do, or no room. */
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

    /** Ends the taking in. */
    public MpregStorageException fail(MpregStorageException cause) {
        MpregStorageException first = condition.fail(cause);
        supplied();
        return first;
    }

    public boolean failed() {
        return condition.failure() != null;
    }

    /** Says why no segment can be added; null when it can. */
    public void full(@Nullable MpregStorageException why) {
        condition.full(why);
        supplied();
    }

    public boolean isFull() {
        return condition.full() != null || condition.blocked() != null;
    }

    /** Says why what waits cannot be written at present; null when it can. */
    void blocked(@Nullable MpregStorageException why) {
        condition.blocked(why);
        supplied();
    }

    public boolean isBlocked() {
        return condition.blocked() != null;
    }

    /** Takes nothing in any more; false if it was so already. */
    public boolean close() {
        boolean first = condition.close();
        supplied();
        return first;
    }

    /** How many positions were released. */
    public long releases() {
        lock.lock();
        try {
            return counters.releases;
        } finally {
            lock.unlock();
        }
    }

    /** Runs something under the lock. */
    public <T extends @Nullable Object> T with(Function<SegmentChain, T> action) {
        lock.lock();
        try {
            return action.apply(chain);
        } finally {
            lock.unlock();
        }
    }

    /** Lets appenders look again at whether there is room. */
    public void supplied() {
        lock.lock();
        try {
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Where a record is now, and its bytes if they are not in the file yet; null if it is gone. */
    @Nullable Found find(long position) {
        lock.lock();
        try {
            return locate(position);
        } finally {
            lock.unlock();
        }
    }

    /** The same of several. */
    @Nullable Found[] find(long[] positions, int count) {
        @Nullable Found[] found = new @Nullable Found[count];
        lock.lock();
        try {
            for (int i = 0; i < count; i++) {
                found[i] = locate(positions[i]);
            }
        } finally {
            lock.unlock();
        }
        return found;
    }

    private @Nullable Found locate(long position) {
        long now = movedPositions.resolve(position);
        Segment segment = chain.get(RecordFormat.segment(now));
        int offset = RecordFormat.offset(now);
        if (segment == null || !segment.isLive(offset)) {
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
        // A record that moves may come from a time of larger segments.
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
                            + " bytes is larger than a segment of the journal takes: "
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
                || counters.pendingBytes > 0
                        && counters.pendingBytes + bytes > settings.pendingBytes();
    }

    private boolean supplied(int bytes, ReserveUse kind) {
        int needed = fitsHead(bytes) ? kind.sparesLeft : kind.sparesLeft + 1;
        return chain.spares() >= needed;
    }

    private boolean fitsHead(int bytes) {
        int mark = batches.hasRoom(bytes) ? 0 : RecordFormat.HEAD;
        return bytes + mark <= chain.head().capacity - headOffset;
    }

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

    private long place(NewRecord part, SyncLevel level, AppendListener done) {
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
        batch.added(bytes, position, level, done);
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
     * Where a record was found.
     *
     * @param bytes the record itself if it was not in the file yet; else the segment is pinned
     */
    record Found(long position, Segment segment, @Nullable ByteBuffer bytes) {}
}
