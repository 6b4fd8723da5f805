package io.mpreg.engine.consensus.raft;

import static io.mpreg.engine.consensus.microraft.LibraryNode.MODELS;

import io.microraft.RaftEndpoint;
import io.microraft.RaftRole;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.ReplicaId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answers of a voter without a process: the seat or a {@linkplain ReplicaId#proxy proxy}. One
 * replica gives them, and only to itself. That voter's log is the replica's forced log.
 *
 * <p><b>Threads.</b> Used by the replica's thread, which must deliver an answer in the same task.
 * So marks that it takes after the casting has ended cover all answers.
 */
record Seat(ReplicaHost host, LibraryNode node, ElectionGuard guard) {

    /** Returns whether this replica answers for such a voter now. */
    boolean answers(ReplicaId voter) {
        if (voter.isSeat()) {
            return host.cluster().witness().casts(voter.token());
        }
        // An old copy of the log may have a proxy that the group has ended since. So after a start
        // the other node must have elected or led this replica.
        return voter.equals(RaftMember.of(node.api().getLocalEndpoint()).proxy())
                && guard.hasCaughtUp()
                && host.elastic().test(node.api().getGroupId().toString());
    }

    /** Returns the answer to a request of this replica, or null for silence. */
    @Nullable RaftFrame answer(ReplicaId voter, RaftMessage request) {
        // The time is read first, so that no lease begins after the casting has ended.
        long stamp = RaftFrame.isFromLeader(request) ? node.millis() : 0;
        RaftMessage reply = answers(voter) ? reply(new RaftMember(voter), request) : null;
        return reply == null
                ? null
                : new RaftFrame(
                        false, false, false, false, stamp, 0, node.lastIndex(), reply, List.of());
    }

    private @Nullable RaftMessage reply(RaftEndpoint voter, RaftMessage request) {
        if (request instanceof PreVoteRequest) {
            return MODELS.createPreVoteResponseBuilder()
                    .setGroupId(request.getGroupId())
                    .setSender(voter)
                    .setTerm(request.getTerm())
                    .setGranted(true)
                    .build();
        }
        if (request.getTerm() != node.term()) {
            return null;
        }
        if (request instanceof VoteRequest) {
            return MODELS.createVoteResponseBuilder()
                    .setGroupId(request.getGroupId())
                    .setSender(voter)
                    .setTerm(request.getTerm())
                    .setGranted(true)
                    .build();
        }
        if (node.role() != RaftRole.LEADER) {
            return null;
        }
        // MicroRaft counts the leader's own copy only after it has sent the entries. If the whole
        // log were confirmed here, it would send none, and commit none.
        if (request instanceof AppendEntriesRequest append) {
            return confirm(
                    voter,
                    append.getFlowControlSequenceNumber(),
                    append.getPreviousLogIndex() + append.getLogEntries().size());
        }
        return request instanceof InstallSnapshotRequest install
                ? confirm(voter, install.getFlowControlSequenceNumber(), install.getSnapshotIndex())
                : null;
    }

    private RaftMessage confirm(RaftEndpoint voter, long flowNumber, long index) {
        node.flush();
        return MODELS.createAppendEntriesSuccessResponseBuilder()
                .setGroupId(node.api().getGroupId())
                .setSender(voter)
                .setTerm(node.term())
                .setFlowControlSequenceNumber(flowNumber)
                .setLastLogIndex(index)
                .build();
    }
}
