package io.mpreg.engine.journal.spi;

import io.mpreg.engine.time.DurationHistogram;

/**
 * A snapshot of a journal. Counters start when it opens.
 *
 * @param state the operating state
 * @param reason the problem and its remedy; empty if the state is {@link JournalState#OK}
 * @param segments segments with records
 * @param spareSegments prepared segments without records
 * @param bytes size of all segments on disk
 * @param liveBytes bytes of unreleased records
 * @param liveRecords unreleased records
 * @param pendingBytes unwritten bytes
 * @param pendingRecords records without an outcome yet
 * @param appended accepted records
 * @param releases released positions
 * @param forces forces of the log
 * @param forceTimes their durations; this histogram keeps counting
 * @param waits appends that had to wait for room
 * @param refused appends refused at a limit or for lack of space
 * @param moved records that compaction moved
 * @param recycled reused segments
 * @param recovery the result of recovery
 */
public record JournalStatus(
        JournalState state,
        String reason,
        int segments,
        int spareSegments,
        long bytes,
        long liveBytes,
        long liveRecords,
        long pendingBytes,
        long pendingRecords,
        long appended,
        long releases,
        long forces,
        DurationHistogram forceTimes,
        long waits,
        long refused,
        long moved,
        long recycled,
        RecoveryReport recovery) {

    /** Returns this status with another state. */
    public JournalStatus with(JournalState other, String why) {
        return new JournalStatus(
                other,
                why,
                segments,
                spareSegments,
                bytes,
                liveBytes,
                liveRecords,
                pendingBytes,
                pendingRecords,
                appended,
                releases,
                forces,
                forceTimes,
                waits,
                refused,
                moved,
                recycled,
                recovery);
    }
}
