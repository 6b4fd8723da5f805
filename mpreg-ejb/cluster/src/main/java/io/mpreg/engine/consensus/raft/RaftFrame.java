package io.mpreg.engine.consensus.raft;

import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.RaftMessage;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.TermSpan;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message between replicas, with the sender's condition.
 *
 * @param full true if the sender's disk is full
 * @param stopping true if the sender's node is stopping
 * @param incomplete true if the sender's files lack records
 * @param damaged true if the sender has failed to read a record of its log
 * @param stamp the leader's monotonic time of a request, which the response returns; 0 for none
 * @param groupTime the group's wall clock at the sender
 * @param lastIndex the end of the sender's log
 * @param history the terms of a leader's log, until the receiver has confirmed a request; else
 *     empty
 */
record RaftFrame(
        boolean full,
        boolean stopping,
        boolean incomplete,
        boolean damaged,
        long stamp,
        long groupTime,
        long lastIndex,
        RaftMessage message,
        List<TermSpan> history) {
    /** Writes the frame, and returns the index of the last entry that fitted, or 0. */
    long write(BinaryWriter out, ReplicaLog log) {
        out.octet((full ? 1 : 0) | (stopping ? 2 : 0) | (incomplete ? 4 : 0) | (damaged ? 8 : 0))
                .number(stamp)
                .number(groupTime)
                .number(lastIndex);
        long last = RaftCodec.write(out, message, log);
        TermSpan.writeLast(out, history);
        return last;
    }

    static RaftFrame read(BinaryReader in, String group, ReplicaId from) {
        int flags = in.octet();
        return new RaftFrame(
                (flags & 1) != 0,
                (flags & 2) != 0,
                (flags & 4) != 0,
                (flags & 8) != 0,
                in.number(),
                in.number(),
                in.number(),
                RaftCodec.read(in, group, new RaftMember(from)),
                TermSpan.readLast(in));
    }

    /**
     * Returns the request that the leader could have sent in place of this one and the next, or
     * null if the next does not continue it.
     */
    @Nullable RaftFrame joinedWith(RaftFrame next) {
        if (!(message instanceof AppendEntriesRequest first)
                || !(next.message instanceof AppendEntriesRequest second)
                || first.getTerm() != second.getTerm()
                || first.getLogEntries().isEmpty()
                || second.getLogEntries().isEmpty()
                || first.getPreviousLogIndex() + first.getLogEntries().size()
                        != second.getPreviousLogIndex()) {
            return null;
        }
        List<LogEntry> entries = new ArrayList<>(first.getLogEntries());
        entries.addAll(second.getLogEntries());
        RaftMessage both =
                RaftCodec.startingLike(first)
                        .setCommitIndex(second.getCommitIndex())
                        .setFlowControlSequenceNumber(second.getFlowControlSequenceNumber())
                        .setLogEntries(entries)
                        .build();
        return new RaftFrame(
                next.full,
                next.stopping,
                next.incomplete,
                next.damaged,
                next.stamp,
                next.groupTime,
                next.lastIndex,
                both,
                history);
    }

    /** Returns the history of a leader's request; without one, the entries that it names. */
    List<TermSpan> knownHistory() {
        if (!history.isEmpty()) {
            return history;
        }
        List<TermSpan> named = new ArrayList<>(List.of(TermSpan.of(message.getTerm(), lastIndex)));
        if (message instanceof AppendEntriesRequest request) {
            named.add(TermSpan.of(request.getPreviousLogTerm(), request.getPreviousLogIndex()));
            request.getLogEntries()
                    .forEach(one -> named.add(TermSpan.of(one.getTerm(), one.getIndex())));
        } else if (message instanceof InstallSnapshotRequest request) {
            named.add(TermSpan.of(request.getSnapshotTerm(), request.getSnapshotIndex()));
        }
        return named;
    }

    /** Returns the index that a leader's request shows to be committed. */
    long commitIndex() {
        return message instanceof AppendEntriesRequest request
                ? request.getCommitIndex()
                : ((InstallSnapshotRequest) message).getSnapshotIndex();
    }

    static boolean isFromLeader(RaftMessage message) {
        return message instanceof AppendEntriesRequest || message instanceof InstallSnapshotRequest;
    }
}
