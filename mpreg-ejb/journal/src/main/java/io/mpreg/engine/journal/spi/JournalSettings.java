package io.mpreg.engine.journal.spi;

import static io.mpreg.engine.SettingRanges.between;
import static io.mpreg.engine.SettingRanges.check;

import java.time.Duration;

/**
 * The sizes and limits of a journal.
 *
 * @param segmentBytes {@code mpreg.journal.segment-size}: the size of a new journal file, a
 *     multiple of 4KiB
 * @param maxBytes {@code mpreg.journal.max-bytes}: the size limit of all journal files, which is at
 *     least four segments, or 0 for none
 * @param spareSegments the maximum number of prepared segments, at least 3; two are a reserve for
 *     releases and moves on a full disk
 * @param bufferBytes the size of a write buffer
 * @param pendingBytes the limit of unwritten bytes
 * @param pendingRecords the limit of unconfirmed records
 * @param appendWait the timeout of an append that waits for room
 * @param liveShare the share of live bytes below which compaction starts, 0 to 0.9
 * @param compactFrom the minimum number of segments for compaction; half as many suffice for a
 *     nearly dead segment
 * @param spin the time that an idle writer spins before it parks
 */
public record JournalSettings(
        int segmentBytes,
        long maxBytes,
        int spareSegments,
        int bufferBytes,
        long pendingBytes,
        int pendingRecords,
        Duration appendWait,
        double liveShare,
        int compactFrom,
        Duration spin) {

    public static final int RESERVE = 2;

    public JournalSettings {
        between("segmentBytes", segmentBytes, 8192, 1 << 30);
        between("maxBytes", maxBytes, 0, Long.MAX_VALUE);
        between("spareSegments", spareSegments, RESERVE + 1, 1024);
        between("bufferBytes", bufferBytes, 4096, 64 << 20);
        between("pendingBytes", pendingBytes, bufferBytes, 1L << 30);
        between("pendingRecords", pendingRecords, 1, 1 << 24);
        between("compactFrom", compactFrom, 2, Integer.MAX_VALUE);
        check(liveShare >= 0 && liveShare <= 0.9, "liveShare", "be 0 to 0.9", liveShare);
        check(segmentBytes % 4096 == 0, "segmentBytes", "be a multiple of 4096", segmentBytes);
        int fewest = RESERVE + 2;
        check(
                maxBytes == 0 || maxBytes >= (long) segmentBytes * fewest,
                "maxBytes",
                "be 0 or at least " + fewest + " segments",
                maxBytes);
    }

    public static JournalSettings defaults() {
        return new JournalSettings(
                32 << 20,
                0,
                6,
                1 << 20,
                16 << 20,
                65_536,
                Duration.ofSeconds(5),
                0.4,
                8,
                Duration.ofNanos(50_000));
    }

    /** Returns a copy with another segment size and total size. */
    public JournalSettings sizes(int segment, long most) {
        return new JournalSettings(
                segment,
                most,
                spareSegments,
                bufferBytes,
                pendingBytes,
                pendingRecords,
                appendWait,
                liveShare,
                compactFrom,
                spin);
    }

    /** Returns the maximum size of a record's header and body together. */
    public int maxRecordBytes() {
        return segmentBytes - 4096 - 256;
    }
}
