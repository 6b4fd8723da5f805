package io.mpreg.engine.journal.log;

import io.mpreg.engine.journal.segment.SegmentChain;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.RecoveryReport;
import io.mpreg.engine.time.DurationHistogram;

/**
 * The counters of the append log since it opened.
 *
 * <p><b>Threads.</b> Guarded by the journal's lock.
 */
public final class JournalCounters {

    /** Accepted records. */
    long appended;

    /** Positions released. */
    long releases;

    /** Appends that had to wait for room. */
    long waits;

    /** Appends refused. */
    long refused;

    /** Bytes that wait to be written. */
    long pendingBytes;

    /** Records that are not confirmed or failed yet. */
    long pendingRecords;

    /**
     * Combines all counters into a status.
     *
     * @param reason the current problem, or empty
     */
    JournalStatus status(JournalState state, String reason, SegmentChain chain, Others others) {
        return new JournalStatus(
                state,
                reason,
                chain.segments(),
                chain.spares(),
                chain.bytes(),
                chain.liveBytes(),
                chain.liveRecords(),
                pendingBytes,
                pendingRecords,
                appended,
                releases,
                others.forces,
                others.forceTimes,
                waits,
                refused,
                others.moved,
                others.recycled,
                others.recovery);
    }

    /** The counters of the writer, the keeper and recovery. */
    public record Others(
            long forces,
            DurationHistogram forceTimes,
            long moved,
            long recycled,
            RecoveryReport recovery) {}
}
