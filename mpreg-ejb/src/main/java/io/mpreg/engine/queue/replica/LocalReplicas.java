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
import java.util.Optional;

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
        return queues.map(all -> all.groups().directory().all()).orElse(List.of()).stream()
                .map(this::describe)
                .toList();
    }

    private ReplicaGroup describe(GroupDirectory.KnownGroup group) {
        GroupStatus status = group.status();
        return new ReplicaGroup(
                status.id(),
                status.size(),
                group.leader().map(Member::node),
                status.term(),
                status.nodes(),
                status.behind(),
                status.moving().nodes(),
                queues.orElseThrow().queuesOf(status.id()).stream()
                        .filter(permissions::seesQueue)
                        .toList());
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
