package io.mpreg.engine.cluster.spi;

import java.util.List;
import java.util.Optional;

/**
 * The ability of each node to take over, as one node knows it.
 *
 * @param nodes the members, and the running nodes that the vote keeps apart, sorted; none if no
 *     member has a database
 */
public record VoteStatus(List<Node> nodes) {
    /** The condition of a node. */
    public enum Condition {
        /** It could take over. */
        READY,
        /** It has taken over. */
        CASTING,
        /** It has no {@code mpreg.cluster.witness}. */
        NO_KEY,
        /** The registry has no seat, as with one node or three, or during an upgrade. */
        NO_SEAT,
        /** Its statements fail or get no answer. */
        DATABASE_AWAY,
        /** It does not find the row that its partner has written. */
        OTHER_DATABASE,
        /** It cannot store its turn. */
        DISK_FAILS,
        /** It has just started, or may lack something that its partner has confirmed. */
        CATCHING_UP,
        /** It has started from an old copy of the folder with which it served alone. */
        OUTDATED,
        /** It has served alone beside another node, and the database names the other. */
        OVERRULED,
        /** It serves on one side of a split, and neither side has been overruled. */
        SPLIT;

        /** Returns whether the node stays apart from the others until an operator acts. */
        public boolean isContained() {
            return this == OUTDATED || this == OVERRULED || this == SPLIT;
        }
    }

    /**
     * One node.
     *
     * @param reason the cause and the remedy, with the node's id; empty if it can take over
     */
    public record Node(String node, long turn, Condition condition, String reason) {
        /** Returns whether the node would serve if its partner failed now. */
        public boolean canTakeOver() {
            return condition == Condition.READY || condition == Condition.CASTING;
        }
    }

    public VoteStatus {
        nodes = List.copyOf(nodes);
    }

    public Optional<Node> of(String node) {
        return nodes.stream().filter(one -> one.node.equals(node)).findAny();
    }

    /** Returns whether the vote, and not the network, keeps some nodes apart. */
    public boolean containsANode() {
        return nodes.stream().anyMatch(one -> one.condition.isContained());
    }

    /** Returns whether another node would serve if the given one stopped now. */
    public boolean canSpare(String node) {
        return nodes.stream().anyMatch(one -> !one.node.equals(node) && one.canTakeOver());
    }
}
