package io.mpreg.engine.cluster.spi;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The votes of a cluster at one moment, and the rules for counting them. A pair with a witness has
 * a third voter without a process, the <em>seat</em>. The registry says whether there is one, so
 * the nodes count alike whatever their own keys are.
 *
 * @param voters the nodes that vote, running or not
 * @param seat the seat's token; 0 without a seat
 * @param outgrown true while a third node takes the seat's place
 * @param casts true if this node has the seat's vote
 * @param self the id of this node
 */
public record Quorum(Set<String> voters, long seat, boolean outgrown, boolean casts, String self) {

    /** The name of the seat. No node can have it, because an id has no parentheses. */
    public static final String SEAT = "(database)";

    /** Returns the votes of a cluster without a seat. */
    public static Quorum of(Set<String> voters) {
        return new Quorum(voters, 0, false, false, "");
    }

    /** Returns the nodes among the names of voters. */
    public static List<String> withoutSeat(Collection<String> names) {
        return names.stream().filter(name -> !name.equals(SEAT)).toList();
    }

    public boolean isSeated() {
        return seat != 0;
    }

    /** Returns the voters as listings show them, the seat last. */
    public List<String> names() {
        return Stream.concat(voters.stream().sorted(), Stream.of(SEAT).filter(any -> isSeated()))
                .toList();
    }

    /** Returns the number of replicas that a queue can have on a number of nodes. */
    public int places(int nodes) {
        return isSeated() && voters.size() > 1 ? Math.max(3, nodes) : nodes;
    }

    /** Returns whether a number of votes is more than half of all. */
    public static boolean isMajority(long votes, long of) {
        return 2 * votes > of;
    }

    /** Returns whether some nodes are a majority of the registry's voters and the seat. */
    public boolean isMajority(Collection<String> nodes) {
        return isMajority(nodes, isSeated() ? names() : voters);
    }

    /**
     * Returns whether some nodes are a majority of a group's members. The seat counts if it is
     * named with the nodes, or if this node is one of them and casts.
     */
    public boolean isMajority(Collection<String> nodes, Collection<String> members) {
        boolean cast = casts && nodes.contains(self) && members.contains(self);
        return isMajority(
                members.stream()
                        .filter(one -> nodes.contains(one) || (cast && one.equals(SEAT)))
                        .count(),
                members.size());
    }
}
