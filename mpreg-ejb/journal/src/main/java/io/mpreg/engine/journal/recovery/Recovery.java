package io.mpreg.engine.journal.recovery;

import static java.util.Locale.ROOT;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.journal.disk.DamageException;
import io.mpreg.engine.journal.disk.Disk;
import io.mpreg.engine.journal.disk.JournalErrors;
import io.mpreg.engine.journal.disk.NoSpace;
import io.mpreg.engine.journal.segment.RecordFormat;
import io.mpreg.engine.journal.segment.Segment;
import io.mpreg.engine.journal.segment.SegmentChain;
import io.mpreg.engine.journal.segment.SegmentFiles;
import io.mpreg.engine.journal.segment.SegmentHeader;
import io.mpreg.engine.journal.segment.SegmentReader;
import io.mpreg.engine.journal.segment.TailRewrite;
import io.mpreg.engine.journal.spi.RecoveryReport;
import io.mpreg.engine.journal.spi.ReplayListener;
import io.mpreg.engine.time.Clock;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the segment chain of a folder: scans it, clears a torn tail, and replays the live records.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class Recovery {

    private static final Logger LOG = System.getLogger(Recovery.class.getName());
    private static final int ZEROS = 1 << 16;

    /** Smaller clock corrections are not logged. */
    private static final long CLOCK_WARNING_MILLIS = 1_000;

    private final Disk disk;
    private final SegmentFiles files;
    private final Clock clock;
    private final List<Segment> opened = new ArrayList<>();

    public Recovery(Disk disk, SegmentFiles files, Clock clock) {
        this.disk = disk;
        this.files = files;
        this.clock = clock;
    }

    /** Recovers the journal and replays its live records. */
    public Recovered run(ReplayListener replay, long begin) {
        boolean complete = false;
        try {
            files.clear();
            JournalScan scan = JournalScan.of(disk, opened);
            Recovered recovered = scan == null ? fresh() : recovered(scan, replay, begin);
            complete = true;
            return recovered;
        } catch (DamageException e) {
            throw JournalErrors.corrupt(e);
        } catch (IOException e) {
            throw NoSpace.caused(e)
                    ? JournalErrors.unopened(disk, String.valueOf(e.getMessage()))
                    : JournalErrors.failed(disk, "opening it", e);
        } finally {
            if (!complete) {
                closeAll();
            }
        }
    }

    private Recovered fresh() throws IOException {
        MpregStorageException full = files.shortage(0);
        Segment first = full == null ? files.create(1, 1, 0) : null;
        if (first == null) {
            MpregStorageException why = full != null ? full : files.lastShortage();
            throw why.code() == ErrorCode.STORAGE_FULL
                    ? JournalErrors.unopened(disk, String.valueOf(why.details().get("reason")))
                    : why;
        }
        return new Recovered(
                new SegmentChain(List.of(first), List.of()),
                SegmentHeader.BYTES,
                1,
                0,
                new RecoveryReport(0, 0, 0, 0, 0, "", Duration.ZERO));
    }

    private Recovered recovered(JournalScan scan, ReplayListener replay, long begin)
            throws IOException {
        checkClock(scan.latest());
        List<Segment> spares = new ArrayList<>(fitting(scan.spares()));
        String tornAt = clearTorn(scan, spares);
        withSpace(spares, () -> secureTail(scan));
        // The last segments may have been renamed just before the process was killed.
        disk.forceNames();
        for (Segment leftover : scan.leftovers()) {
            leftover.close();
            disk.delete(leftover.name());
            disk.forceNames();
        }
        files.journal(scan.head().header.journal());
        scan.head().written(scan.recordsEnd());
        SegmentChain chain = new SegmentChain(scan.chain(), spares);
        long records = replayLive(scan.chain(), replay);
        RecoveryReport report =
                new RecoveryReport(
                        chain.segments(),
                        records,
                        scan.bytes(),
                        scan.released(),
                        scan.tornBytes(),
                        tornAt,
                        Duration.ofNanos(clock.nanos() - begin));
        return new Recovered(chain, scan.recordsEnd(), scan.nextSequence(), scan.latest(), report);
    }

    /*
     * Rewrites and forces the tail. A force alone skips pages that a failed force left in the cache.
     */
    private static void secureTail(JournalScan scan) throws IOException {
        TailRewrite.copyOver(scan.head(), scan.firstUnforcedOffset(), scan.recordsEnd());
        scan.head().file.force();
    }

    /** Runs an overwrite, deleting spares if a full disk needs space even for that. */
    private void withSpace(List<Segment> spares, WriteAction action) throws IOException {
        while (true) {
            try {
                action.run();
                return;
            } catch (IOException e) {
                if (!NoSpace.caused(e) || spares.isEmpty()) {
                    throw e;
                }
                files.copiesOnWrite();
                files.delete(spares.remove(spares.size() - 1));
            }
        }
    }

    private void checkClock(long latest) {
        long ahead = latest - clock.millis();
        if (ahead >= CLOCK_WARNING_MILLIS) {
            LOG.log(
                    Logger.Level.WARNING,
                    "the clock was set back: the journal in {0} was last written at {1}, {2} after"
                            + " the present time. New message ids still follow the old ones;"
                            + " delays and lifetimes continue with the time that was left then",
                    disk.name(),
                    Instant.ofEpochMilli(latest),
                    Duration.ofSeconds(ahead / 1000).toString().substring(2).toLowerCase(ROOT));
        }
    }

    /** Returns the spares, or deletes them all if the segment size has changed. */
    private List<Segment> fitting(List<Segment> spares) throws IOException {
        if (spares.stream().allMatch(files::fits)) {
            return spares;
        }
        // Delete from the end, so that the numbers stay consecutive.
        for (int i = spares.size() - 1; i >= 0; i--) {
            files.delete(spares.get(i));
        }
        return List.of();
    }

    private String clearTorn(JournalScan scan, List<Segment> spares) throws IOException {
        if (scan.tornBytes() == 0) {
            return "";
        }
        Segment head = scan.head();
        String tornAt = head.name() + " at " + scan.end();
        LOG.log(
                Logger.Level.WARNING,
                "MPREG-3002: the journal in {0} was not stopped cleanly: {1} bytes behind the last"
                        + " good record, in {2}, were never confirmed and are dropped",
                disk.name(),
                Long.toString(scan.tornBytes()),
                tornAt);
        // Valid but dropped records must not reappear when the log grows up to them.
        for (Segment segment : scan.remnants()) {
            int from = segment == head ? scan.end() : SegmentHeader.BYTES;
            withSpace(
                    spares,
                    () -> {
                        // A spare may have been deleted to free space.
                        if (segment == head || spares.contains(segment)) {
                            clear(segment, from);
                        }
                    });
        }
        return tornAt;
    }

    private static void clear(Segment segment, int from) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect(ZEROS);
        for (int at = from; at < segment.capacity; at += ZEROS) {
            zeros.clear().limit(Math.min(ZEROS, segment.capacity - at));
            segment.file.write(zeros, at);
        }
        segment.file.force();
    }

    static long replayLive(List<Segment> chain, ReplayListener replay) throws IOException {
        ByteBuffer buffer = SegmentReader.buffer(chain.get(0).capacity);
        long records = 0;
        for (Segment segment : chain) {
            if (segment.liveRecords() > 0) {
                SegmentReader reader = new SegmentReader(segment, buffer);
                while (reader.next()) {
                    if (reader.kind() == RecordFormat.DATA && segment.isLive(reader.offset())) {
                        replay.record(reader.entry());
                        records++;
                    }
                }
                buffer = reader.reuse();
            }
        }
        return records;
    }

    private void closeAll() {
        for (Segment segment : opened) {
            try {
                segment.close();
            } catch (IOException e) {
                LOG.log(Logger.Level.WARNING, "cannot close " + segment.name(), e);
            }
        }
    }

    @FunctionalInterface
    private interface WriteAction {
        void run() throws IOException;
    }

    /**
     * The state from which a journal continues.
     *
     * @param end the next record's offset in the head
     * @param latest the time of the last write in epoch milliseconds; 0 for a new journal
     */
    public record Recovered(
            SegmentChain chain, int end, long nextSequence, long latest, RecoveryReport report) {}
}
