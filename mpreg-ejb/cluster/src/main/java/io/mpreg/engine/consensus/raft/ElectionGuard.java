package io.mpreg.engine.consensus.raft;

import io.microraft.RaftEndpoint;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.cluster.spi.Witness;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.LogEnd;
import io.mpreg.engine.consensus.spi.ReplicaId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Watches the elections of one replica for what Raft does not expect: voters that have lost their
 * logs, and an old copy of its own.
 *
 * <p>An old copy lacks entries that the replica has confirmed, so its vote could elect a leader
 * without them. Until it has caught up, it therefore supports only the latest log of all voters,
 * and waits until it has heard each of them.
 *
 * <p><b>Threads.</b> Used by the replica's thread.
 */
final class ElectionGuard {
    private final LibraryNode node;
    private final StoreAge age;

    private final Map<RaftEndpoint, LogEnd> ends = new HashMap<>();
    private final Set<RaftEndpoint> lost = new HashSet<>();

    /** The end of the leader's log at the first contact in a term. */
    private LogEnd goal = new LogEnd(0, Long.MAX_VALUE);

    ElectionGuard(LibraryNode node, StoreAge age) {
        this.node = node;
        this.age = age;
    }

    /** Notes a frame, and returns whether MicroRaft may get it. */
    boolean admits(RaftFrame frame) {
        RaftMessage message = frame.message();
        lost.remove(message.getSender());
        if (RaftFrame.isFromLeader(message)) {
            if (message.getTerm() > goal.term() && !hasCaughtUp()) {
                goal = new LogEnd(message.getTerm(), frame.lastIndex());
            }
            ends.clear();
        } else if (message instanceof PreVoteRequest request) {
            LogEnd end = new LogEnd(request.getLastLogTerm(), request.getLastLogIndex());
            ends.put(message.getSender(), end);
            return supports(message.getSender(), end);
        } else if (message instanceof VoteRequest request) {
            return supports(
                    message.getSender(),
                    new LogEnd(request.getLastLogTerm(), request.getLastLogIndex()));
        } else if (message instanceof PreVoteResponse) {
            return supports(message.getSender(), node.end());
        }
        return true;
    }

    private boolean supports(RaftEndpoint peer, LogEnd candidate) {
        return hasCaughtUp()
                || (age.isJudgedBy(RaftMember.nodeOf(peer))
                        && (!age.isOutdated()
                                || (hasHeardAll()
                                        && ends.values().stream()
                                                .allMatch(
                                                        end ->
                                                                LogEnd.ORDER.compare(candidate, end)
                                                                        >= 0))));
    }

    private boolean hasHeardAll() {
        return node.remoteVotingMembers().stream()
                .filter(RaftMember::isNode)
                .allMatch(voter -> ends.containsKey(voter) || lost.contains(voter));
    }

    /** Notes that a member's node has answered that it does not have it. */
    void unknown(RaftEndpoint member) {
        lost.retainAll(node.remoteMembers());
        lost.add(member);
        ends.remove(member);
    }

    void elected() {
        goal = new LogEnd(0, 0);
    }

    /* The leader counts a replica as current before that has heard of the commit. */
    boolean hasCaughtUp() {
        return node.commitIndex() >= goal.index()
                || (node.lastIndex() >= goal.index() && node.lastEntry().getTerm() == goal.term());
    }

    /** Returns whether the replica waits for an absent voter, because its own log is old. */
    boolean abstains() {
        return age.isOutdated() && !hasCaughtUp() && node.leader() == null && !hasHeardAll();
    }

    /** Returns whether so many voters are lost or revoked that no leader can ever be elected. */
    boolean isOrphaned(Witness witness) {
        return node.leader() == null
                && !Quorum.isMajority(
                        node.votingMemberCount()
                                - node.remoteVotingMembers().stream()
                                        .filter(
                                                voter ->
                                                        lost.contains(voter)
                                                                || isRevoked(
                                                                        RaftMember.of(voter),
                                                                        witness))
                                        .count(),
                        node.votingMemberCount());
    }

    private static boolean isRevoked(ReplicaId voter, Witness witness) {
        return voter.isSeat() && witness.isRevoked(voter.token());
    }
}
