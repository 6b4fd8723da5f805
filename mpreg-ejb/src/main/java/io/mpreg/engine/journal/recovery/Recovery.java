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
 * Makes a chain of what a folder holds: looks at everything, clears what a crash left behind the
 * end, and presents what lives.
 *
 * <p><b>Threads.</b> For one thread.
 */
public final class Recovery {

    private static final Logger LOG = System.getLogger(Recovery.class.getName());
    private static final int ZEROS = 1 << 16;

    /** Clocks that are kept right by small steps are not worth a word. */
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

    /** What was recovered; presents the live records. */
    public Recovered run(ReplayListener replay, long begin) {
        boolean complete = false;
        try {
            files.clear();
            JournalScan survey = JournalScan.of(disk, opened);
            Recovered recovered = survey == null ? fresh() : recovered(survey, replay, begin);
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

    private Recovered recovered(JournalScan survey, ReplayListener replay, long begin)
            throws IOException {
        checkClock(survey.latest());
        List<Segment> spares = new ArrayList<>(fitting(survey.spares()));
        String tornAt = clearTorn(survey, spares);
        withSpace(spares, () -> secureTail(survey));
        // The last segments may have got their names just before the process was killed.
        disk.forceNames();
        for (Segment leftover : survey.leftovers()) {
            leftover.close();
            disk.delete(leftover.name());
            disk.forceNames();
        }
        files.journal(survey.head().header.journal());
        survey.head().written(survey.recordsEnd());
        SegmentChain chain = new SegmentChain(survey.chain(), spares);
        long records = replayLive(survey.chain(), replay);
        RecoveryReport report =
                new RecoveryReport(
                        chain.segments(),
                        records,
                        survey.bytes(),
                        survey.released(),
                        survey.tornBytes(),
                        tornAt,
                        Duration.ofNanos(clock.nanos() - begin));
        return new Recovered(
                chain, survey.recordsEnd(), survey.nextSequence(), survey.latest(), report);
    }

    /* To force alone would do nothing for pages that a failed force has left in the cache. */
    private static void secureTail(JournalScan survey) throws IOException {
        TailRewrite.copyOver(survey.head(), survey.firstUnforcedOffset(), survey.recordsEnd());
        survey.head().file.force();
    }

    /**
     * Writes over what is there, on a disk that may be full and need space even for that: then with
     * that of the prepared segments.
     */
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
                            + " the present time. New message ids follow the old ones all the same;"
                            + " messages with a delay or an end wait for what was left of it then",
                    disk.name(),
                    Instant.ofEpochMilli(latest),
                    Duration.ofSeconds(ahead / 1000).toString().substring(2).toLowerCase(ROOT));
        }
    }

    /** The prepared segments, or none if they were made for another size of segments. */
    private List<Segment> fitting(List<Segment> spares) throws IOException {
        if (spares.stream().allMatch(files::fits)) {
            return spares;
        }
        // From the last on, so that no number is missing in between at any time.
        for (int i = spares.size() - 1; i >= 0; i--) {
            files.delete(spares.get(i));
        }
        return List.of();
    }

    private String clearTorn(JournalScan survey, List<Segment> spares) throws IOException {
        if (survey.tornBytes() == 0) {
            return "";
        }
        Segment head = survey.head();
        String tornAt = head.name() + " at " + survey.end();
        LOG.log(
                Logger.Level.WARNING,
                "MPREG-3002: the journal in {0} was not stopped cleanly: {1} bytes behind the last"
                        + " good record, in {2}, were never confirmed and are dropped",
                disk.name(),
                Long.toString(survey.tornBytes()),
                tornAt);
        // Sound records that are dropped must not be found again when the log has grown over them.
        for (Segment segment : survey.remnants()) {
            int from = segment == head ? survey.end() : SegmentHeader.BYTES;
            withSpace(
                    spares,
                    () -> {
                        // A prepared one may have been deleted for its space.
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

    private static long replayLive(List<Segment> chain, ReplayListener replay) throws IOException {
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

    /** Something that writes. */
    @FunctionalInterface
    private interface WriteAction {
        void run() throws IOException;
    }

    /**
     * A journal that can go on.
     *
     * @param end where the next record goes in the head
     * @param latest the latest time at which something was written, in milliseconds since 1970; 0
     *     for a new one
     */
    public record Recovered(
            SegmentChain chain, int end, long nextSequence, long latest, RecoveryReport report) {}
}
