package io.mpreg.engine.consensus.raft;

import io.microraft.RaftEndpoint;
import io.mpreg.engine.consensus.spi.ElasticMachine;
import io.mpreg.engine.consensus.spi.ReplicaId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The leader's steps from the present members of a group to those that its {@link ElasticMachine}
 * plans.
 *
 * <pre>
 * the first condition that holds               step
 * a member's node has lost it                  remove it
 * the learner is silent or not wanted          remove it
 * there is a learner                           promote it once it is current
 * a wanted member of the view has no replica   add a learner there
 * this node is not to lead                     hand over
 * a voter is not wanted                        remove it, the most silent first
 * the wanted seat is no member                 add it
 * </pre>
 */
final class VoterRules {
    private final ElasticMachine machine;
    private final MemberChanges changes;
    private final Followers followers;
    private boolean settled;

    VoterRules(ElasticMachine machine, MemberChanges changes) {
        this.machine = machine;
        this.changes = changes;
        this.followers = changes.followers();
    }

    /** Returns whether the last step found nothing to do. */
    boolean isSettled() {
        return settled;
    }

    /**
     * Takes the next step, and returns the nodes to one of which the leadership is to go first;
     * usually none.
     */
    List<String> step() {
        Collection<RaftEndpoint> members = changes.node().api().getCommittedMembers().getMembers();
        Collection<RaftEndpoint> voters =
                changes.node().api().getCommittedMembers().getVotingMembers();
        ElasticMachine.VoterPlan plan =
                machine.plan(voters.stream().map(RaftMember::nodeOf).toList()).orElse(null);
        settled = false;
        if (plan == null) {
            return List.of();
        }
        ReplicaId seat = ReplicaId.seat(plan.seat());
        Predicate<RaftEndpoint> wanted =
                member ->
                        plan.voters().contains(RaftMember.nodeOf(member))
                                || RaftMember.of(member).equals(seat);
        Optional<RaftEndpoint> lost = members.stream().filter(followers::isLost).findFirst();
        Optional<RaftEndpoint> learner =
                members.stream().filter(member -> !voters.contains(member)).findFirst();
        Optional<String> vacant =
                plan.voters().stream()
                        .filter(
                                name ->
                                        members.stream()
                                                .map(RaftMember::nodeOf)
                                                .noneMatch(name::equals))
                        .filter(name -> changes.host().cluster().member(name).isPresent())
                        .findFirst();
        Optional<RaftEndpoint> unwanted =
                voters.stream()
                        .filter(wanted.negate())
                        .filter(voter -> RaftMember.isNode(voter) || changes.areNodesCurrent())
                        .max(Comparator.comparingLong(followers::silence));
        if (lost.isPresent()) {
            changes.remove(lost.get(), 1, "its node has lost the data");
        } else if (learner.isPresent()) {
            if (!wanted.test(learner.get())
                    || followers.silence(learner.get()) > MemberChanges.LEARNER_SILENCE_MS) {
                changes.remove(learner.get(), 1, "it is silent or no longer wanted");
            } else if (followers.isCurrent(learner.get())) {
                changes.promote(learner.get());
            }
        } else if (vacant.isPresent()) {
            changes.add(vacant.get());
        } else if (!plan.leaders().contains(changes.identity().self().node())) {
            return plan.leaders();
        } else if (unwanted.isPresent()) {
            changes.remove(unwanted.get(), 1, "the cluster has changed");
        } else if (plan.seat() != 0 && !voters.contains(new RaftMember(seat))) {
            changes.addThird(seat);
        } else {
            settled = true;
        }
        return List.of();
    }
}
