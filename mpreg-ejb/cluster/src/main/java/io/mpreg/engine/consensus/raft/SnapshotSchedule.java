package io.mpreg.engine.consensus.raft;

import io.microraft.RaftRole;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.ReplicatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * The rule for taking snapshots, which is how a replica frees its disk. It counts bytes, not
 * entries.
 */
final class SnapshotSchedule {
    private static final long INTERVAL_BYTES = 32 << 20;
    private static final long INTERVAL_MS = 30_000;

    /** The factor by which a follower that is catching up stretches both intervals. */
    private static final int STRETCH = 8;

    /** The time for which the entries below a snapshot stay for slow followers. */
    private static final long KEEP_MS = 10_000;

    /** On a full disk, a snapshot must free at least one attachment in this number. */
    private static final int WORTHWHILE = 16;

    private final ReplicaLog log;
    private final ReplicatedMachine machine;
    private final long intervalBytes;
    private long takenAt;

    SnapshotSchedule(ReplicaLog log, ReplicatedMachine machine) {
        this.log = log;
        this.machine = machine;
        this.intervalBytes = Math.min(INTERVAL_BYTES, log.maxBytes());
    }

    /**
     * Takes a snapshot and releases old entries if that is due; {@code followers} is null unless
     * the replica leads.
     */
    void run(LibraryNode node, @Nullable Followers followers) {
        if (log.floor() == log.snapshotIndex()) {
            log.releaseAttachments();
        }
        long now = node.millis();
        long due =
                Math.max(log.bytesSinceSnapshot() / intervalBytes, (now - takenAt) / INTERVAL_MS);
        boolean urgent =
                log.isFull()
                        && now - takenAt > KEEP_MS / 10
                        && log.attachmentCount() - machine.attachments()
                                > log.attachmentCount() / WORTHWHILE;
        // MicroRaft applies entries before a snapshot, which a candidate must not.
        if (node.role() != RaftRole.CANDIDATE
                && node.lastApplied() > log.snapshotIndex()
                && (urgent
                        || due >= STRETCH
                        || (due > 0 && (followers == null || !followers.isAnyCatchingUp())))) {
            takenAt = now;
            node.api().takeSnapshot().join();
        }
        if (log.floor() < log.snapshotIndex() && (log.isFull() || now - takenAt > KEEP_MS)) {
            log.raiseFloor(log.snapshotIndex());
            if (followers != null) {
                followers.floorRaised();
            }
        }
    }
}
