package io.mpreg.engine.journal.spi;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The sizes and limits of a journal.
 *
 * @param segmentBytes the size of a new segment; see {@link #maxRecordBytes}
 * @param maxBytes the maximum size of all segments; 0 for no limit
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
        Objects.requireNonNull(appendWait, "appendWait");
        Objects.requireNonNull(spin, "spin");
        if (!(liveShare >= 0 && liveShare <= 0.9)) {
            throw new IllegalArgumentException("liveShare must be 0 to 0.9, was " + liveShare);
        }
        if (segmentBytes % 4096 != 0) {
            throw new IllegalArgumentException(
                    "segmentBytes must be a multiple of 4096, was " + segmentBytes);
        }
        if (maxBytes != 0 && maxBytes < (long) segmentBytes * (RESERVE + 2)) {
            throw new IllegalArgumentException(
                    "maxBytes must be 0 or at least "
                            + (RESERVE + 2)
                            + " segments, was "
                            + maxBytes);
        }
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
        return with(
                next -> {
                    next.segmentBytes = segment;
                    next.maxBytes = most;
                });
    }

    /** Returns a copy with other limits for pending writes. */
    public JournalSettings pending(long bytes, int records, Duration wait) {
        return with(
                next -> {
                    next.bufferBytes = (int) Math.min(bufferBytes, bytes);
                    next.pendingBytes = bytes;
                    next.pendingRecords = records;
                    next.appendWait = wait;
                });
    }

    /** Returns a copy with other compaction thresholds. */
    public JournalSettings compaction(double share, int from) {
        return with(
                next -> {
                    next.liveShare = share;
                    next.compactFrom = from;
                });
    }

    /** Returns the maximum size of a record's header and body together. */
    public int maxRecordBytes() {
        return segmentBytes - 4096 - 256;
    }

    private static void between(String name, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(
                    name + " must be " + least + " to " + most + ", was " + value);
        }
    }

    private JournalSettings with(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new JournalSettings(
                next.segmentBytes,
                next.maxBytes,
                spareSegments,
                next.bufferBytes,
                next.pendingBytes,
                next.pendingRecords,
                next.appendWait,
                next.liveShare,
                next.compactFrom,
                spin);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        int segmentBytes = segmentBytes();
        long maxBytes = maxBytes();
        int bufferBytes = bufferBytes();
        long pendingBytes = pendingBytes();
        int pendingRecords = pendingRecords();
        Duration appendWait = appendWait();
        double liveShare = liveShare();
        int compactFrom = compactFrom();
    }
}
