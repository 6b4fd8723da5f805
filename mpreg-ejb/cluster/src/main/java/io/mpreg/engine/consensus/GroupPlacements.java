package io.mpreg.engine.consensus;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.spi.Quorum;
import io.mpreg.engine.consensus.spi.GroupStatus;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The commands with which operators move replicas. Each returns when the groups have stored their
 * new placements; the data follows.
 *
 * <p><b>Threads.</b> Thread-safe. Every method blocks.
 */
public final class GroupPlacements {
    private final GroupDirectory directory;
    private final Quorum quorum;
    private final BiConsumer<String, Placement> leaders;

    GroupPlacements(
            GroupDirectory directory, Quorum quorum, BiConsumer<String, Placement> leaders) {
        this.directory = directory;
        this.quorum = quorum;
        this.leaders = leaders;
    }

    /** Moves a group to the given nodes. */
    public void place(String id, Placement placement) {
        GroupStatus group =
                directory.all().stream()
                        .map(GroupDirectory.KnownGroup::status)
                        .filter(one -> one.id().equals(id))
                        .findAny()
                        .orElseThrow(() -> ConsensusGroups.leaderless(id));
        List<String> nodes = placement.nodes();
        if (followsPair(group)) {
            if (!Quorum.withoutSeat(nodes).stream()
                    .sorted()
                    .toList()
                    .equals(Quorum.withoutSeat(quorum.names()))) {
                throw MpregRequestException.field(
                        "nodes",
                        "the groups of a pair stay on "
                                + quorum.names()
                                + "; a third node gets replicas after 10 minutes, or when one of these stops");
            }
            nodes = quorum.names();
        }
        if (nodes.size() != group.size() || Set.copyOf(nodes).size() != group.size()) {
            throw MpregRequestException.field(
                    "nodes", "it must name " + group.size() + " different nodes");
        }
        Set<String> running = directory.load().keySet();
        for (String node : nodes) {
            if (!running.contains(node) && !group.nodes().contains(node)) {
                throw MpregRequestException.field(
                        "nodes", "'" + LogText.of(node) + "' is not one of the members " + running);
            }
        }
        if (!placement.leader().isEmpty()
                && !(nodes.contains(placement.leader()) && running.contains(placement.leader()))) {
            throw MpregRequestException.field("leader", "it must be a running one of " + nodes);
        }
        leaders.accept(id, new Placement(nodes, placement.leader()));
    }

    private boolean followsPair(GroupStatus group) {
        return group.size() == 3 && quorum.isSeated() && !quorum.outgrown();
    }

    /**
     * Moves all replicas of a node, running or not, to the nodes with the fewest, and returns their
     * number.
     */
    public int replace(String node) {
        return replace(node, any -> true);
    }

    /** Works like {@link #replace(String)} for some groups. */
    public int replace(String node, Predicate<String> chosen) {
        Map<String, Integer> load = directory.load();
        Map<String, Placement> moves = new TreeMap<>();
        int following = 0;
        for (GroupDirectory.KnownGroup known : directory.all()) {
            GroupStatus group = known.status();
            if (Quorum.withoutSeat(group.target()).contains(node) && chosen.test(group.id())) {
                if (followsPair(group)) {
                    if (quorum.voters().contains(node) || quorum.voters().size() < 2) {
                        throw MpregException.of(
                                ErrorCode.CONFLICT,
                                "the groups of a pair follow its nodes; start a further node, which takes the replicas once node '"
                                        + node
                                        + "' has stopped");
                    }
                    following++;
                    continue;
                }
                List<String> nodes =
                        new ArrayList<>(
                                group.target().stream()
                                        .filter(one -> !one.equals(node))
                                        .limit(group.size())
                                        .toList());
                while (nodes.size() < group.size()) {
                    String spare =
                            lightest(load, one -> !one.equals(node) && !nodes.contains(one))
                                    .orElseThrow(
                                            () ->
                                                    MpregException.of(
                                                            ErrorCode.CONFLICT,
                                                            "no node can take the replica of group "
                                                                    + group.id()
                                                                    + " from node '"
                                                                    + node
                                                                    + "'; start a further node first"));
                    nodes.add(spare);
                    load.merge(spare, 1, Integer::sum);
                }
                moves.put(group.id(), new Placement(nodes, ""));
            }
        }
        if (moves.isEmpty() && following == 0 && !load.containsKey(node)) {
            throw MpregRequestException.notFound("node", node);
        }
        moves.forEach(leaders);
        return moves.size() + following;
    }

    /**
     * Evens out replicas and leaders over the running nodes, and returns the number of groups that
     * change. It leaves alone the groups that move or lack a node.
     */
    public int rebalance() {
        Map<String, Integer> load = directory.load();
        Map<String, Integer> leading = new TreeMap<>();
        load.keySet().forEach(node -> leading.put(node, (int) directory.leaderships(node)));
        List<Plan> plans =
                directory.all().stream()
                        .filter(
                                group ->
                                        group.leader().isPresent()
                                                && group.status().moving().equals(Placement.NONE)
                                                && group.status().nodes().size()
                                                        == group.status().size()
                                                && load.keySet()
                                                        .containsAll(
                                                                Quorum.withoutSeat(
                                                                        group.status().nodes())))
                        .map(Plan::new)
                        .toList();
        while (plans.stream().filter(plan -> plan.moveReplica(load)).count() > 0) {
            // Each move lowers the sum of the squared loads, so this ends.
        }
        while (plans.stream().filter(plan -> plan.moveLeader(leading)).count() > 0) {
            // Likewise.
        }
        List<Plan> changed = plans.stream().filter(plan -> plan.changed).toList();
        changed.forEach(plan -> leaders.accept(plan.id, new Placement(plan.nodes, plan.leader)));
        return changed.size();
    }

    private static Optional<String> lightest(
            Map<String, Integer> load, Predicate<String> eligible) {
        return load.entrySet().stream()
                .filter(node -> eligible.test(node.getKey()))
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    /** The placement of one group while a rebalancing is planned. */
    private static final class Plan {
        final String id;
        final List<String> nodes;
        String leader;
        boolean changed;

        Plan(GroupDirectory.KnownGroup group) {
            id = group.status().id();
            nodes = new ArrayList<>(group.status().nodes());
            leader = group.leader().orElseThrow().node();
        }

        boolean moveReplica(Map<String, Integer> load) {
            if (nodes.contains(Quorum.SEAT)) {
                return false;
            }
            String from =
                    Collections.max(
                            nodes, Comparator.comparingInt(node -> load.getOrDefault(node, 0)));
            String to = lightest(load, node -> !nodes.contains(node)).orElse(from);
            if (!shift(load, from, to, false)) {
                return false;
            }
            nodes.set(nodes.indexOf(from), to);
            return true;
        }

        boolean moveLeader(Map<String, Integer> leading) {
            String to = lightest(leading, nodes::contains).orElseThrow();
            if (!shift(leading, leader, to, !nodes.contains(leader))) {
                return false;
            }
            leader = to;
            return true;
        }

        private boolean shift(Map<String, Integer> load, String from, String to, boolean forced) {
            if (!forced && load.getOrDefault(from, 0) - load.getOrDefault(to, 0) < 2) {
                return false;
            }
            load.merge(from, -1, Integer::sum);
            load.merge(to, 1, Integer::sum);
            changed = true;
            return true;
        }
    }
}
