package io.mpreg.engine.consensus.raft;

import static io.mpreg.engine.consensus.raft.RaftMember.nodeOf;

import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.RaftEndpoint;
import io.microraft.report.RaftGroupMembers;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import java.lang.System.Logger;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The single changes of a group's members that a leader makes. Used by the replica's thread. */
record MemberChanges(
        ReplicaHost host, ReplicaIdentity identity, LibraryNode node, Followers followers) {
    private static final Logger LOG = System.getLogger(MemberChanges.class.getName());

    /** The silence after which a replica that is being filled is given up. */
    static final long LEARNER_SILENCE_MS = 30_000;

    /**
     * Adds a learner. Its node is asked once; if that fails, the learner counts as lost and gets a
     * new token.
     */
    void add(String name) {
        RaftMember learner = new RaftMember(new ReplicaId(name, host.tokens().getAsLong()));
        change(learner, MembershipChangeMode.ADD_LEARNER, "is being filled")
                .thenAccept(
                        added ->
                                host.cluster()
                                        .member(name)
                                        .ifPresent(
                                                member ->
                                                        invite(
                                                                member,
                                                                learner,
                                                                added.getCommitIndex())));
    }

    private void invite(Member member, RaftMember learner, long since) {
        ReplicaIdentity joining =
                new ReplicaIdentity(identity.group(), learner.id(), since, identity.founders());
        host.cluster()
                .questions()
                .ask(member, host.frames().join(), joining)
                .thenRun(() -> node.submit(() -> followers.hurry(learner)));
    }

    void promote(RaftEndpoint learner) {
        change(learner, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER, "has caught up");
    }

    /** Adds the seat or a proxy, which has no log to fill. */
    void addThird(ReplicaId voter) {
        if (areNodesCurrent()) {
            change(
                    new RaftMember(voter),
                    MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER,
                    "is the third voter");
        }
    }

    /** Returns whether other nodes vote, and all of them are current. */
    boolean areNodesCurrent() {
        List<RaftEndpoint> others =
                node.remoteVotingMembers().stream().filter(RaftMember::isNode).toList();
        return !others.isEmpty() && others.stream().allMatch(followers::isCurrent);
    }

    /**
     * Removes a member, if a number of voters remain and most of them are current. The seat goes
     * only if all are, because a group without it gives no marks.
     */
    void remove(RaftEndpoint member, int remaining, String reason) {
        List<RaftEndpoint> rest =
                node.api().getCommittedMembers().getVotingMembers().stream()
                        .filter(voter -> !voter.equals(member))
                        .toList();
        if (rest.size() >= remaining
                && Quorum.isMajority(
                        rest.stream().filter(followers::isCurrent).count(), rest.size())
                && (RaftMember.isNode(member) || areNodesCurrent())) {
            change(member, MembershipChangeMode.REMOVE_MEMBER, "is removed, because " + reason);
        }
    }

    private CompletableFuture<Ordered<RaftGroupMembers>> change(
            RaftEndpoint member, MembershipChangeMode mode, String event) {
        LOG.log(
                Logger.Level.INFO,
                "the replica of group {0} on node ''{1}'' {2}",
                identity.group(),
                nodeOf(member),
                event);
        return node.api()
                .changeMembership(member, mode, node.api().getCommittedMembers().getLogIndex());
    }
}
