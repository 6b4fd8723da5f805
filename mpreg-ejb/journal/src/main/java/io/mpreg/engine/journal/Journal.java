package io.mpreg.engine.journal;

import io.mpreg.engine.journal.disk.DamageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.FolderDisk;
import io.mpreg.engine.journal.disk.JournalErrors;
import io.mpreg.engine.journal.log.AppendLog;
import io.mpreg.engine.journal.log.JournalCounters;
import io.mpreg.engine.journal.log.JournalReader;
import io.mpreg.engine.journal.log.JournalWriter;
import io.mpreg.engine.journal.log.NewRecord;
import io.mpreg.engine.journal.log.ReserveUse;
import io.mpreg.engine.journal.maintenance.Keeper;
import io.mpreg.engine.journal.maintenance.Scrubber;
import io.mpreg.engine.journal.recovery.Recovery;
import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentChain;
import io.mpreg.engine.journal.segment.SegmentFiles;
import io.mpreg.engine.journal.spi.AppendListener;
import io.mpreg.engine.journal.spi.JournalRecord;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.RecordSink;
import io.mpreg.engine.journal.spi.RecoveryReport;
import io.mpreg.engine.journal.spi.Relocation;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.journal.spi.SyncLevel;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Scheduler;
import io.mpreg.engine.time.WriteBurst;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An append-only log in its own folder, which keeps records until they are released.
 *
 * <p><b>Positions.</b> An append returns the record's position, which is valid until the record is
 * released or {@linkplain Relocation moved}. Positions only grow. {@link JournalRecord#sequence}
 * identifies a record permanently.
 *
 * <p><b>Releasing.</b> {@link #release} writes a record that lists the dead positions. Replay shows
 * neither the release nor its targets. The release stays on disk as long as any target does.
 *
 * <p><b>Threads.</b> Thread-safe. The journal owns two threads: the writer writes and forces
 * pending records together, and the keeper prepares, recycles and compacts segments.
 *
 * <p><b>Failure.</b> When no segment can be added, appends fail with {@code MPREG-3004} and
 * releases still work. After a failed write or force the content of the disk is unknown, so appends
 * and releases fail with {@code MPREG-3001}; reads still work. {@link #status} reports both states.
 */
public final class Journal implements AutoCloseable {

    /** The maximum number of positions in one release. */
    public static final int MAX_RELEASE = 4096;

    private static final Logger LOG = System.getLogger(Journal.class.getName());
    private static final int ONE_RELEASE = 400;
    private static final byte[] NOTHING = new byte[0];

    private final Disk disk;
    private final Disk.Lock lock;
    private final RecoveryReport recovery;
    private final AppendLog log;
    private final long sequenceAtOpen;
    private final JournalReader reader;
    private final JournalReader retained;
    private final JournalWriter writer;
    private final Keeper keeper;
    private final Scrubber scrubber;
    private final JournalThreads threads;
    private final long latest;
    private final int maxRecordBytes;
    private final long usableBytes;

    private Journal(
            Disk disk,
            Disk.Lock lock,
            JournalSettings settings,
            Platform platform,
            SegmentFiles files,
            Recovery.Recovered recovered,
            Relocation relocation) {
        this.disk = disk;
        this.lock = lock;
        this.recovery = recovered.report();
        this.latest = recovered.latest();
        this.maxRecordBytes = settings.maxRecordBytes();
        this.usableBytes =
                files.capacity(recovered.chain().bytes())
                        - (long) JournalSettings.RESERVE * settings.segmentBytes();
        SegmentChain chain = recovered.chain();
        this.sequenceAtOpen = recovered.nextSequence();
        this.log = new AppendLog(disk, settings, chain, recovered.end(), recovered.nextSequence());
        this.reader = new JournalReader(disk, log, false);
        this.retained = new JournalReader(disk, log, true);
        this.scrubber = new Scrubber(disk, log);
        Clock clock = platform.clock();
        this.writer =
                new JournalWriter(
                        disk,
                        log,
                        clock,
                        chain.head(),
                        recovered.end(),
                        recovered.nextSequence() - 1);
        this.keeper = new Keeper(disk, settings, log, writer, files, clock, relocation);
        writer.onNoSpace(keeper::giveUpSpare);
        this.threads = new JournalThreads(platform, settings, log, writer, keeper);
    }

    /**
     * Opens the journal in a folder, creating it if necessary, and replays all live records.
     *
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3003} if it is already open; {@code
     *     MPREG-3002} if it is damaged or has a newer format; {@code MPREG-3001} or {@code
     *     MPREG-3004} if it cannot be read or created
     */
    public static Journal open(
            Path folder,
            JournalSettings settings,
            Platform platform,
            ReplayListener replay,
            Relocation relocation) {
        Disk disk;
        try {
            disk = FolderDisk.create(folder);
        } catch (IOException e) {
            throw JournalErrors.failed(new FolderDisk(folder), "creating the folder", e);
        }
        Journal journal = open(disk, settings, platform, replay, relocation);
        journal.threads.start();
        return journal;
    }

    /**
     * Checks that no journal in the subfolders of a folder is open. Other faults are left to {@link
     * #open}.
     *
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3003} if one is open
     */
    public static void checkNoneOpen(Path parent) {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent)) {
            for (Path folder : folders) {
                FolderDisk disk = new FolderDisk(folder);
                if (disk.isLocked()) {
                    throw JournalErrors.locked(disk);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            LOG.log(Logger.Level.DEBUG, "cannot check the locks in " + parent, e);
        }
    }

    /**
     * Opens a journal without starting its threads; {@link #drive} and {@link #keep} do their work.
     */
    static Journal open(
            Disk disk,
            JournalSettings settings,
            Platform platform,
            ReplayListener replay,
            Relocation relocation) {
        long begin = platform.clock().nanos();
        Disk.Lock lock = lock(disk);
        boolean complete = false;
        try {
            SegmentFiles files = new SegmentFiles(disk, settings, platform.clock());
            Recovery.Recovered recovered =
                    new Recovery(disk, files, platform.clock()).run(replay, begin);
            Journal journal =
                    new Journal(disk, lock, settings, platform, files, recovered, relocation);
            journal.keeper.pass();
            complete = true;
            return journal;
        } finally {
            if (!complete) {
                unlock(disk, lock);
            }
        }
    }

    /**
     * Sets a wrapper around the notifications of each group commit. It runs on the writing thread.
     */
    public void notifyWithin(Consumer<Runnable> turn) {
        writer.notifyWithin(turn);
    }

    /**
     * Appends a record, waiting for room if too many writes are pending.
     *
     * @param type the caller's record type, 0 to 65535
     * @param header the first part, copied
     * @param body the second part, copied
     * @param listener receives the outcome
     * @return the record's position
     * @throws io.mpreg.api.MpregLimitException if the wait for room times out
     * @throws io.mpreg.api.MpregStorageException if the journal is full or has failed
     * @throws io.mpreg.api.MpregRequestException if the record is too large for a segment
     * @throws io.mpreg.api.MpregUnavailableException if the journal is closed
     */
    public long append(
            int type, byte[] header, byte[] body, SyncLevel level, AppendListener listener) {
        return log.add(
                new NewRecord.Data(type, header, body), ReserveUse.RECORD, level, listener, true);
    }

    /** Appends like {@link #append}, and shares a force with the rest of a {@link WriteBurst}. */
    public long appendInBurst(
            int type, byte[] header, byte[] body, SyncLevel level, AppendListener listener) {
        NewRecord record = new NewRecord.Data(type, header, body);
        long position = log.addWithoutWake(record, ReserveUse.RECORD, level, listener, true);
        log.wakeWriterAfterBurst();
        return position;
    }

    /**
     * Appends like {@link #append} and writes on the calling thread, which saves waking the writer.
     * The listener is notified before this returns, or later if another thread is writing.
     */
    public void appendAndDrive(
            int type, byte[] header, byte[] body, SyncLevel level, AppendListener listener) {
        log.addWithoutWake(
                new NewRecord.Data(type, header, body), ReserveUse.RECORD, level, listener, true);
        if (!writer.round(false)) {
            log.wakeWriter();
        }
    }

    /**
     * Appends a record that is written with the caller's next append or release, and so does not
     * wake the writer.
     */
    public long appendAhead(int type, byte[] header, byte[] body) {
        return log.addWithoutWake(
                new NewRecord.Data(type, header, body),
                ReserveUse.RECORD,
                SyncLevel.OS,
                AppendListener.IGNORED,
                true);
    }

    /** Appends like {@link #append}, but refuses instead of waiting. */
    public long tryAppend(
            int type, byte[] header, byte[] body, SyncLevel level, AppendListener listener) {
        return log.add(
                new NewRecord.Data(type, header, body), ReserveUse.RECORD, level, listener, false);
    }

    /**
     * Appends a short record about the state of another, like {@link #tryAppend}. It may use part
     * of the reserve, so that a full journal can still be drained.
     */
    public long tryNote(int type, byte[] header, SyncLevel level, AppendListener listener) {
        return log.add(
                new NewRecord.Data(type, header, NOTHING), ReserveUse.MOVE, level, listener, false);
    }

    /**
     * Marks records as dead, waiting for room if too many writes are pending.
     *
     * <p>Once the release is confirmed, replay omits them. Unknown and already released positions
     * are ignored. Releasing works on a full journal.
     *
     * @param positions 1 to {@link #MAX_RELEASE} positions
     * @param listener receives the outcome, with the position of the release record
     */
    public void release(long[] positions, SyncLevel level, AppendListener listener) {
        release(positions, level, listener, true);
    }

    /**
     * Releases like {@link #release}, but refuses instead of waiting. A refused release may have
     * been applied in part and is safe to repeat.
     */
    public void tryRelease(long[] positions, SyncLevel level, AppendListener listener) {
        release(positions, level, listener, false);
    }

    /**
     * Reads a record, even one that is not on disk yet.
     *
     * @return the record in buffers that the caller owns; empty if it was released
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3002} if it is damaged, {@code
     *     MPREG-3001} if it cannot be read
     */
    public Optional<JournalRecord> read(long position) {
        return reader.read(position);
    }

    /**
     * Reads neighbouring records with one disk read. Released, damaged and isolated records are
     * skipped; use {@link #read} for them.
     *
     * <p>At most {@value JournalReader#BLOCKS} threads do this at a time, each with a block of
     * {@value JournalReader#BLOCK} bytes. For further threads the call does nothing.
     *
     * @param positions the positions, in any order
     * @param count the number of positions
     */
    public void readTogether(long[] positions, int count, RecordSink into) {
        reader.readTogether(positions, count, into);
    }

    /**
     * Writes and forces pending records on the calling thread, unless another thread is writing.
     * This shortens the wait for a confirmation, because no thread has to wake up.
     *
     * @return whether anything was written
     */
    public boolean drive() {
        return writer.round(false);
    }

    /**
     * Returns the time of the last write before opening, in epoch milliseconds; 0 for a new
     * journal. It lies in the future if the clock was set back.
     */
    public long latest() {
        return latest;
    }

    /** Returns the size that its limit and its disk allowed when it opened, without the reserve. */
    public long usableBytes() {
        return usableBytes;
    }

    /** Returns the maximum size of a record's header and body together. */
    public int maxRecordBytes() {
        return maxRecordBytes;
    }

    /**
     * Checks the next bytes of the files, for one thread at a time.
     *
     * @return whether that has completed a pass over all of them
     * @throws io.mpreg.api.MpregStorageException {@code MPREG-3002} for damage
     */
    public boolean scrub(int bytes) {
        try {
            return scrubber.step(bytes);
        } catch (IOException e) {
            throw JournalErrors.failed(disk, "checking its files", e);
        } catch (DamageException e) {
            throw JournalErrors.corrupt(e);
        }
    }

    /** Returns the current state and counters. */
    public JournalStatus status() {
        return log.status(
                new JournalCounters.Others(
                        writer.forces(),
                        writer.forceTimes(),
                        keeper.moved(),
                        keeper.recycled(),
                        recovery));
    }

    /** Writes, forces and confirms pending records, then unlocks the folder. */
    @Override
    public void close() {
        if (!log.close()) {
            return;
        }
        // The keeper may be waiting for its own records.
        writer.stopWaitingForSpace();
        threads.stop();
        try {
            writer.finish();
        } finally {
            log.with(SegmentChain::all).forEach(this::close);
            unlock(disk, lock);
        }
    }

    /** Returns a number that grows with each append and release, also over restarts. */
    public long sequence() {
        return log.sequence();
    }

    /** Returns the {@link #sequence} that the files had. */
    public long sequenceAtOpen() {
        return sequenceAtOpen;
    }

    /** Returns the segment number of a position, for messages. */
    public static long segment(long position) {
        return RecordFormat.segment(position);
    }

    /** Lets a pool do the work of the two threads, which are not started. */
    void workOn(Scheduler pool) {
        Runnable write =
                () -> {
                    while (writer.round(true)) {
                        // Each round writes the records that have arrived meanwhile.
                    }
                };
        Runnable keep = pool.loop().coalescing(this::keep);
        log.wakeWith(pool.loop().coalescing(write), keep);
        keep.run();
    }

    /** Runs one pass of the keeper on the calling thread. */
    void keep() {
        keeper.pass();
    }

    private void release(long[] positions, SyncLevel level, AppendListener listener, boolean wait) {
        if (positions.length < 1 || positions.length > MAX_RELEASE) {
            throw new IllegalArgumentException(
                    "positions must be 1 to " + MAX_RELEASE + ", were " + positions.length);
        }
        int from = 0;
        while (positions.length - from > ONE_RELEASE) {
            long[] part = Arrays.copyOfRange(positions, from, from + ONE_RELEASE);
            log.release(part, level, AppendListener.IGNORED, wait);
            from += ONE_RELEASE;
        }
        // Records become durable in order, so the last confirmation covers all parts.
        log.release(Arrays.copyOfRange(positions, from, positions.length), level, listener, wait);
    }

    private void close(Segment segment) {
        try {
            segment.close();
        } catch (IOException e) {
            LOG.log(Logger.Level.WARNING, "cannot close " + segment.name(), e);
        }
    }

    private static Disk.Lock lock(Disk disk) {
        try {
            Disk.Lock lock = disk.lock();
            if (lock == null) {
                throw JournalErrors.locked(disk);
            }
            return lock;
        } catch (IOException e) {
            throw JournalErrors.failed(disk, "locking it", e);
        }
    }

    private static void unlock(Disk disk, Disk.Lock lock) {
        try {
            lock.close();
        } catch (IOException e) {
            LOG.log(Logger.Level.WARNING, "cannot unlock " + disk.name(), e);
        }
    }

    /** Appends like {@link #appendAhead}, and may use part of the reserve. */
    public long appendReserved(int type, byte[] header, byte[] body) {
        return log.addWithoutWake(
                new NewRecord.Data(type, header, body),
                ReserveUse.MOVE,
                SyncLevel.OS,
                AppendListener.IGNORED,
                true);
    }

    /** Writes and forces all earlier records on the calling thread. */
    public void force(AppendListener listener) {
        log.addWithoutWake(
                new NewRecord.Release(new long[0]),
                ReserveUse.RELEASE,
                SyncLevel.DISK,
                listener,
                true);
        writer.round(true);
    }

    /** Returns whether only the reserve is left. */
    public boolean isFull() {
        return log.isFull();
    }

    /**
     * Keeps released records readable until the result is closed. No segment is dropped or
     * compacted meanwhile, unless the journal is full.
     */
    public Retained retain() {
        log.with(chain -> chain.retain(1));
        return new Retained();
    }

    /** A reader of the records that were live at its creation. It is closed once. */
    public final class Retained implements AutoCloseable {
        private Retained() {}

        /** Reads like {@link Journal#read}; empty if a full journal has dropped the record. */
        public Optional<JournalRecord> read(long position) {
            return retained.read(position);
        }

        /** Reads like {@link Journal#readTogether}. */
        public void readTogether(long[] positions, RecordSink into) {
            retained.readTogether(positions, positions.length, into);
        }

        @Override
        public void close() {
            log.with(chain -> chain.retain(-1));
        }
    }
}
