package io.mpreg.engine.consensus.raft;

import static io.mpreg.engine.consensus.raft.RaftMember.nodeOf;

import io.microraft.RaftEndpoint;
import io.mpreg.engine.consensus.microraft.LibraryNode;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import java.lang.System.Logger;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The leader's steps from the present members of a group to the wanted ones. Each step follows from
 * the committed state, so a new leader continues where the last one stopped.
 *
 * <pre>
 * the first condition that holds               step
 * the seat or a proxy is obsolete              remove it
 * a member's node has lost it                  remove it
 * the learner is not wanted                    remove it
 * there are too many voters                    remove an unwanted one; hand over if it leads
 * the learner is current                       remove an unwanted, silent voter, or promote
 * the seat or a proxy is wanted                remove an unwanted voter, or add it
 * a wanted node has no replica                 add a learner there
 * a placement is reached                       hand over once its leader is current, or end it
 * </pre>
 */
final class MembershipRules {
    private static final Logger LOG = System.getLogger(MembershipRules.class.getName());

    private final ReplicaHost host;
    private final ReplicaIdentity identity;
    private final LibraryNode node;
    private final Followers followers;
    private final MemberChanges changes;
    private CompletableFuture<?> placing = CompletableFuture.completedFuture(null);

    MembershipRules(
            ReplicaHost host, ReplicaIdentity identity, LibraryNode node, Followers followers) {
        this.host = host;
        this.identity = identity;
        this.node = node;
        this.followers = followers;
        this.changes = new MemberChanges(host, identity, node, followers);
    }

    /**
     * Takes the next step, and returns the nodes to one of which the leadership is to go first;
     * usually none.
     */
    List<String> step(Placement placement) {
        Collection<RaftEndpoint> members = node.api().getCommittedMembers().getMembers();
        Collection<RaftEndpoint> voters = node.api().getCommittedMembers().getVotingMembers();
        boolean placed = !placement.nodes().isEmpty();
        PairRules pair = new PairRules(changes, host.cluster().standing().quorum(), members);
        Optional<RaftEndpoint> obsolete = pair.obsolete();
        if (obsolete.isPresent()) {
            remove(obsolete.get(), "the nodes vote without it");
            return List.of();
        }
        List<String> chosen = placed ? placement.nodes() : pair.wanted();
        if (chosen.isEmpty()
                && members.size() == identity.size()
                && voters.size() == identity.size()
                && members.stream().allMatch(followers::answers)) {
            return List.of();
        }
        List<String> wanted = chosen.isEmpty() ? wanted(members, voters) : chosen;
        Optional<RaftEndpoint> lost = members.stream().filter(followers::isLost).findFirst();
        Optional<RaftEndpoint> learner =
                members.stream().filter(member -> !voters.contains(member)).findFirst();
        Optional<RaftEndpoint> unwanted =
                voters.stream()
                        .filter(voter -> !wanted.contains(nodeOf(voter)))
                        .filter(voter -> RaftMember.isNode(voter) || changes.areNodesCurrent())
                        .max(Comparator.comparingLong(followers::silence));
        Optional<String> vacant =
                wanted.stream()
                        .filter(
                                name ->
                                        members.stream()
                                                .noneMatch(member -> nodeOf(member).equals(name)))
                        .findFirst();
        boolean lacksThird = learner.isEmpty() && vacant.equals(Optional.of(pair.third().node()));
        if (lost.isPresent()) {
            remove(lost.get(), "its node has lost the data");
        } else if (learner.isPresent()
                && (isGone(learner.get()) || !wanted.contains(nodeOf(learner.get())))) {
            remove(learner.get(), "it is silent or no longer wanted");
        } else if (placed
                && (vacant.filter(name -> host.cluster().member(name).isEmpty()).isPresent()
                        || voters.stream()
                                .anyMatch(
                                        voter ->
                                                isGone(voter) && wanted.contains(nodeOf(voter))))) {
            LOG.log(
                    Logger.Level.WARNING,
                    "replica group {0} stops moving to {1}, because one of these nodes is away",
                    identity.group(),
                    wanted);
            place(Placement.NONE);
        } else if (voters.size() + (lacksThird ? 1 : 0) > identity.size()) {
            if (unwanted.equals(Optional.of(node.api().getLocalEndpoint()))) {
                return wanted;
            }
            unwanted.ifPresent(voter -> remove(voter, "it has been replaced"));
        } else if (learner.isPresent()) {
            if (followers.isCurrent(learner.get())) {
                unwanted.filter(
                                voter ->
                                        voters.size() == identity.size()
                                                && !followers.answers(voter))
                        .ifPresentOrElse(
                                voter -> remove(voter, "it is silent and has been replaced"),
                                () -> changes.promote(learner.get()));
            }
        } else if (lacksThird) {
            changes.addThird(pair.third());
        } else if (vacant.isPresent()) {
            changes.add(vacant.get());
        } else if (placed) {
            if (followers
                    .successors()
                    .anyMatch(voter -> nodeOf(voter).equals(placement.leader()))) {
                return List.of(placement.leader());
            }
            if (!followers.mayBecomeSuccessor(placement.leader())) {
                place(Placement.NONE);
            }
        }
        return List.of();
    }

    /* A member that is gone stays wanted while no other node could take its place. */
    private List<String> wanted(Collection<RaftEndpoint> members, Collection<RaftEndpoint> voters) {
        List<String> present = members.stream().map(RaftMember::nodeOf).toList();
        Set<String> wanted = new LinkedHashSet<>();
        members.stream()
                .filter(member -> !isGone(member))
                .sorted(
                        Comparator.<RaftEndpoint, Boolean>comparing(
                                        member -> !voters.contains(member))
                                .thenComparingLong(followers::silence))
                .forEach(member -> wanted.add(nodeOf(member)));
        host.nodesByLoad().get().stream()
                .filter(name -> !present.contains(name))
                .forEach(wanted::add);
        wanted.addAll(present);
        return wanted.stream().limit(identity.size()).toList();
    }

    private boolean isGone(RaftEndpoint member) {
        if (!RaftMember.isNode(member)) {
            return host.cluster().standing().quorum().outgrown();
        }
        long limit =
                node.isVotingMember(member)
                        ? host.replaceAfter().toMillis()
                        : MemberChanges.LEARNER_SILENCE_MS;
        return limit > 0
                && !followers.answers(member)
                && (followers.silence(member) > limit || isSucceeded(nodeOf(member)));
    }

    /* A pod without a volume does not return, and the next one stops as soon as its successor is ready. */
    private boolean isSucceeded(String name) {
        List<String> voters =
                node.api().getCommittedMembers().getVotingMembers().stream()
                        .map(RaftMember::nodeOf)
                        .toList();
        return host.cluster().standing().hasStopped(name)
                && !voters.containsAll(host.newcomers().get());
    }

    /** Replicates a placement. */
    CompletableFuture<?> place(Placement placement) {
        placing = node.api().replicate(RaftCodec.handle(placement));
        return placing;
    }

    boolean isPlacing() {
        return !placing.isDone();
    }

    private void remove(RaftEndpoint member, String reason) {
        changes.remove(member, 2, reason);
    }
}
