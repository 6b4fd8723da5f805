package io.mpreg.engine.journal.log;

import io.mpreg.engine.journal.segment.SegmentChain;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.JournalStatus;
import io.mpreg.engine.journal.spi.RecoveryReport;

/**
 * What a log counts since its opening.
 *
 * <p><b>Threads.</b> Guarded by the journal's lock.
 */
public final class JournalCounters {

    /** Records taken. */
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
     * The journal at this moment.
     *
     * @param reason why it is not well; else empty
     * @param others what others count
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
                waits,
                refused,
                others.moved,
                others.recycled,
                others.recovery);
    }

    /**
     * What the other parts of a journal count.
     *
     * @param forces forces of the log
     * @param moved records that compaction moved
     * @param recycled segments used again
     * @param recovery what the opening found
     */
    public record Others(long forces, long moved, long recycled, RecoveryReport recovery) {}
}
