package io.mpreg.engine.registry.voter;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.GroupDirectory;
import io.mpreg.engine.consensus.spi.ElasticMachine;
import io.mpreg.engine.consensus.spi.GroupStatus;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.registry.state.SeatRecord;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The rule by which the seat comes and goes. Its record is written before any group has the seat,
 * and cleared after the registry's own group has given it up.
 *
 * <pre>
 * state      event                                                        next state
 * none       two voters run with the key, and no third is expected        seated, with a new token
 * seated     both run, and neither can ever win the seat again            seated, with a new token
 * seated     three nodes have been members for 10 minutes                 outgrown
 * outgrown   fewer than three run                                         seated
 * outgrown   no group of queues has the seat any more                     none
 * either     a voter runs without the key, and no group needs the seat    none
 * </pre>
 *
 * @param nodes the choice of voters without regard to a seat
 */
record SeatChoice(Cluster cluster, Departures departures, SeatRecord present, VoterChoice nodes) {

    ElasticMachine.VoterPlan plan() {
        return present.token() == 0 || ends() ? nodes.plan() : nodes.planWith(present.token());
    }

    /**
     * Returns the record that is due; {@code votes} is true while the registry has a seat's vote.
     */
    SeatRecord next(boolean votes, LongSupplier ids) {
        if (isPair() && (present.token() == 0 || isLost())) {
            return new SeatRecord(ids.getAsLong(), false);
        }
        if (present.token() == 0 || (!votes && ends())) {
            return SeatRecord.NONE;
        }
        // A new leader has not heard of all running nodes yet, so the members count.
        boolean three = cluster.members().size() - nodes.stopping().size() >= 3;
        return new SeatRecord(
                present.token(), three && (present.outgrown() || departures.hasThirdStayed()));
    }

    /* The witness speaks of the seat in this node's copy, which may be the one before. */
    private boolean isLost() {
        return cluster.standing().quorum().seat() == present.token()
                && cluster.witness().isSeatLost();
    }

    private boolean isPair() {
        return cluster.members().size() == 2
                && nodes.running().size() == 2
                && nodes.voters().containsAll(nodes.running())
                && cluster.witness().allowsSeat()
                && nodes.voters().stream()
                        .filter(voter -> !nodes.running().contains(voter))
                        .noneMatch(
                                voter ->
                                        nodes.expected().contains(voter)
                                                && departures.isRecent(voter));
    }

    private boolean ends() {
        return (present.outgrown()
                        && nodes.running().size() >= 3
                        && seatedGroups().noneMatch(GroupStatus::leading))
                || (lacksKey()
                        && seatedGroups()
                                .allMatch(
                                        group ->
                                                group.behind().isEmpty()
                                                        && Quorum.withoutSeat(group.nodes()).size()
                                                                >= 2));
    }

    /* Only a current node has the catalogs in which the members announce their keys. */
    private boolean lacksKey() {
        return cluster.members().stream()
                .filter(member -> nodes.voters().contains(member.node()))
                .anyMatch(
                        member ->
                                cluster.standing().isCurrent()
                                        && !cluster.witness().hasKey(member));
    }

    private Stream<GroupStatus> seatedGroups() {
        return GroupDirectory.announcedForQueues(cluster)
                .filter(group -> group.members().contains(ReplicaId.seat(present.token())));
    }
}
