package io.mpreg.engine.queue.replica;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.consensus.GroupDirectory;
import io.mpreg.engine.consensus.GroupPlacements;
import io.mpreg.engine.consensus.spi.GroupStatus;
import io.mpreg.engine.consensus.spi.Placement;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One caller's view of the replicas, and its commands.
 *
 * @param queues empty on a node that is alone
 */
public record LocalReplicas(Optional<ReplicatedQueues> queues, Permissions permissions)
        implements ReplicaClient {
    @Override
    public List<ReplicaGroup> groups() {
        permissions.authorize(Action.MONITOR, "cluster.replicas");
        return queues.map(all -> describe(all, permissions::seesQueue)).orElse(List.of());
    }

    /** Returns all groups sorted by id, also those in use whose replicas are all away. */
    public static List<ReplicaGroup> describe(ReplicatedQueues all, Predicate<String> visible) {
        Function<String, List<String>> queuesOf =
                id -> all.queuesOf(id).stream().filter(visible).toList();
        GroupDirectory directory = all.groups().directory();
        Map<String, ReplicaGroup> groups = new TreeMap<>();
        for (GroupDirectory.KnownGroup group : directory.all()) {
            GroupStatus status = group.status();
            groups.put(
                    status.id(),
                    new ReplicaGroup(
                            status.id(),
                            status.size(),
                            group.leader().map(Member::node),
                            status.term(),
                            status.nodes(),
                            directory.behind(group),
                            status.moving().nodes(),
                            queuesOf.apply(status.id())));
        }
        for (String id : all.groupsInUse()) {
            groups.computeIfAbsent(
                    id,
                    unheard ->
                            new ReplicaGroup(
                                    id,
                                    all.sizeOf(id),
                                    Optional.empty(),
                                    0,
                                    List.of(),
                                    List.of(),
                                    List.of(),
                                    queuesOf.apply(id)));
        }
        return List.copyOf(groups.values());
    }

    @Override
    public String place(String queue, List<String> nodes, Optional<String> leader) {
        permissions.authorize(Action.TRANSPORT, "cluster.replicas.place");
        String group =
                queues.flatMap(all -> all.groupOf(queue))
                        .orElseThrow(
                                () -> MpregRequestException.notFound("replicated queue", queue));
        placements()
                .orElseThrow()
                .place(
                        group,
                        new Placement(
                                nodes.stream().map(String::strip).toList(),
                                leader.orElse("").strip()));
        return group;
    }

    @Override
    public int replace(String node) {
        permissions.authorize(Action.TRANSPORT, "cluster.replicas.replace");
        return placements()
                .orElseThrow(() -> MpregRequestException.notFound("cluster member", node))
                .replace(node.strip());
    }

    @Override
    public int rebalance() {
        permissions.authorize(Action.TRANSPORT, "cluster.replicas.rebalance");
        return placements().map(GroupPlacements::rebalance).orElse(0);
    }

    private Optional<GroupPlacements> placements() {
        return queues.map(all -> all.groups().placements());
    }
}
