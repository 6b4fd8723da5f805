package io.mpreg.engine.consensus.spi;

import java.util.Comparator;
import java.util.List;

/**
 * A group as one of its replicas announces it.
 *
 * @param size the number of replicas that it should have
 * @param leading true if the announcing node serves as its leader
 * @param membersIndex the log index of the committed members
 * @param members the voters, and a replica that is being filled
 * @param behind the nodes that are silent or catching up; only a leader knows them
 * @param history the committed terms of its log
 */
public record GroupStatus(
        String id,
        int size,
        int term,
        boolean leading,
        long membersIndex,
        List<ReplicaId> members,
        List<String> behind,
        Placement moving,
        List<TermSpan> history) {
    /** Returns the nodes of the members, sorted, and then the seat. */
    public List<String> nodes() {
        return members.stream()
                .filter(member -> !member.isProxy())
                .sorted(Comparator.comparing(ReplicaId::isSeat).thenComparing(ReplicaId::node))
                .map(ReplicaId::node)
                .toList();
    }

    /** Returns the nodes that the group has after its move, if it makes one. */
    public List<String> target() {
        return moving.nodes().isEmpty() ? nodes() : moving.nodes();
    }
}
