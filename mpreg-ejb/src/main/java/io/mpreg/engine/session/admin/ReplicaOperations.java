package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
import java.util.Map;

/** The operations that show and move the replicas of queues. */
public final class ReplicaOperations {
    private ReplicaOperations() {}

    public static void operations(OperationRows<ReplicaClient> rows) {
        rows.addByHand("cluster.replicas", MONITOR, WORKER, ReplicaOperations::list);
        rows.addByHand("cluster.replicas.place", TRANSPORT, WORKER, ReplicaOperations::place);
        rows.addByHand(
                "cluster.replicas.replace",
                TRANSPORT,
                WORKER,
                (replicas, fields, answer) ->
                        answer.ok("moving", replicas.replace(fields.text("node"))));
        rows.addByHand(
                "cluster.replicas.rebalance",
                TRANSPORT,
                WORKER,
                (replicas, fields, answer) -> answer.ok("moving", replicas.rebalance()));
    }

    private static void list(ReplicaClient replicas, Fields fields, PendingReply answer) {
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

    private static void place(ReplicaClient replicas, Fields fields, PendingReply answer) {
        answer.ok(
                "group",
                replicas.place(
                        fields.text("queue"),
                        fields.texts("nodes"),
                        fields.optionalText("leader")));
    }
}
