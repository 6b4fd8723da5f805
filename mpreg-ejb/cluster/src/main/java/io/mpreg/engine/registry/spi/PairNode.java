package io.mpreg.engine.registry.spi;

import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.cluster.spi.VoteStatus;
import io.mpreg.engine.cluster.spi.VoteStatus.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The ability of one node of a pair to serve without the other.
 *
 * @param condition empty if the node is absent, stops or drains
 * @param turn the node's turn of the casting vote; 0 without a condition
 * @param reason the cause and the remedy; empty if a takeover is possible
 */
public record PairNode(
        String node, boolean possible, Optional<Condition> condition, long turn, String reason) {

    private static final String NO_WITNESS =
            "if one of two nodes crashes, its queues and all locks, counters and schedules wait for it; add a third node, or set mpreg.cluster.witness on both";

    /** Returns the nodes of a pair, and all nodes that the vote keeps apart, by id. */
    public static List<PairNode> of(
            List<RegistryStatus.Node> nodes, Quorum quorum, VoteStatus vote) {
        Map<String, PairNode> all = new TreeMap<>();
        for (RegistryStatus.Node one : nodes) {
            if (nodes.size() == 2 || (quorum.isSeated() && quorum.voters().contains(one.node()))) {
                all.put(one.node(), of(one, vote));
            }
        }
        vote.nodes().stream()
                .filter(one -> one.condition().isContained())
                .forEach(one -> all.put(one.node(), of(one)));
        return List.copyOf(all.values());
    }

    private static PairNode of(RegistryStatus.Node one, VoteStatus vote) {
        String node = one.node();
        return switch (one.state()) {
            case AWAY, STOPPED -> without(node, "is absent; start it, or repair the network");
            case STOPPING -> without(node, "is stopping or draining; restart or resume it");
            case CURRENT, BEHIND ->
                    of(
                            vote.of(node)
                                    .orElse(
                                            new VoteStatus.Node(
                                                    node, 0, Condition.NO_KEY, NO_WITNESS)));
        };
    }

    private static PairNode of(VoteStatus.Node one) {
        return new PairNode(
                one.node(),
                one.canTakeOver(),
                Optional.of(one.condition()),
                one.turn(),
                one.reason());
    }

    private static PairNode without(String node, String cause) {
        return new PairNode(node, false, Optional.empty(), 0, "node '" + node + "' " + cause);
    }

    /** Returns whether the node is in one of some conditions. */
    public boolean is(Condition... any) {
        return condition.filter(List.of(any)::contains).isPresent();
    }
}
