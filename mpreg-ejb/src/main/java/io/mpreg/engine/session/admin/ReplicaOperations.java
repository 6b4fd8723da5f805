package io.mpreg.engine.session.admin;

import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.core.WireValues;
import java.util.Map;

/** The operations that show and move the replicas of queues. */
public final class ReplicaOperations {
    private ReplicaOperations() {}

    public static void operations(OperationRegistry<ReplicaClient> registry) {
        registry.blocking("cluster.replicas", ReplicaOperations::list)
                .blocking("cluster.replicas.place", ReplicaOperations::place)
                .blocking(
                        "cluster.replicas.replace",
                        (replicas, fields, answer) ->
                                answer.ok("moving", replicas.replace(fields.text("node"))))
                .blocking(
                        "cluster.replicas.rebalance",
                        (replicas, fields, answer) -> answer.ok("moving", replicas.rebalance()));
    }

    private static void list(ReplicaClient replicas, RequestFields fields, PendingReply answer) {
        answer.ok("groups", replicas.groups().stream().map(ReplicaOperations::row).toList());
    }

    private static Map<String, Object> row(ReplicaGroup group) {
        return WireValues.object(
                "group", group.id(),
                "size", group.size(),
                "leader", group.leader().orElse(null),
                "term", group.term(),
                "nodes", group.nodes(),
                "behind", group.behind(),
                "movingTo", group.movingTo(),
                "queues", group.queues());
    }

    private static void place(ReplicaClient replicas, RequestFields fields, PendingReply answer) {
        answer.ok(
                "group",
                replicas.place(
                        fields.text("queue"),
                        fields.texts("nodes"),
                        fields.optionalText("leader")));
    }
}
