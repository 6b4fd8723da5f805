package io.mpreg.engine.consensus.raft;

import io.microraft.RaftEndpoint;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.spi.ReplicaId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members that a group of three wants while the cluster has two nodes.
 *
 * <pre>
 * the registry has a seat            the registry's two voters, and the seat
 * the other node stops in order      both nodes, and the leader's proxy, if the group allows one
 * </pre>
 *
 * <p><b>Threads.</b> Used by the leader's thread, for one step.
 */
record PairRules(MemberChanges changes, Quorum quorum, Collection<RaftEndpoint> members) {

    /** Returns the wanted members, the third voter last; none if these rules do not apply. */
    List<String> wanted() {
        if (changes.identity().size() != 3 || quorum.outgrown() || !isCurrent()) {
            return List.of();
        }
        if (!quorum.isSeated()) {
            return stopping()
                    .filter(any -> changes.host().allowsProxy(changes.identity()))
                    .map(
                            partner ->
                                    List.of(
                                            changes.identity().self().node(),
                                            RaftMember.nodeOf(partner),
                                            third().node()))
                    .orElse(List.of());
        }
        List<String> present = RaftMember.nodes(members);
        Stream<String> pair =
                Stream.of(
                                present.stream().filter(quorum.voters()::contains),
                                quorum.voters().stream()
                                        .filter(
                                                one ->
                                                        !present.contains(one)
                                                                && changes.host()
                                                                        .nodesByLoad()
                                                                        .get()
                                                                        .contains(one)),
                                present.stream()
                                        .filter(
                                                one ->
                                                        changes.host()
                                                                .cluster()
                                                                .member(one)
                                                                .isPresent()),
                                present.stream())
                        .flatMap(nodes -> nodes)
                        .distinct()
                        .limit(2);
        return Stream.concat(pair, Stream.of(Quorum.SEAT)).toList();
    }

    /** Returns the voter without a process that the group may get now. */
    ReplicaId third() {
        return quorum.isSeated()
                ? ReplicaId.seat(quorum.seat())
                : changes.identity().self().proxy();
    }

    /** Returns a seat that the registry has ended, or a proxy that has done its work. */
    Optional<RaftEndpoint> obsolete() {
        return members.stream()
                .filter(member -> !RaftMember.isNode(member) && isCurrent())
                .filter(
                        member ->
                                !RaftMember.of(member).equals(third())
                                        || (!quorum.isSeated() && stopping().isEmpty()))
                .filter(member -> changes.areNodesCurrent())
                .findFirst();
    }

    private Optional<RaftEndpoint> stopping() {
        return changes.node().remoteVotingMembers().stream()
                .filter(changes.followers()::isStopping)
                .findFirst();
    }

    /* An old copy of the registry may name another seat, or other voters. */
    private boolean isCurrent() {
        return changes.host().cluster().standing().isCurrent();
    }
}
