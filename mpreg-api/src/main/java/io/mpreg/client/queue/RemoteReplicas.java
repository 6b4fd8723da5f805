package io.mpreg.client.queue;

import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import java.util.List;
import java.util.Optional;

/** The replicas of queues over a connection. */
public record RemoteReplicas(Connection connection) implements ReplicaClient {
    @Override
    public List<ReplicaGroup> groups() {
        return ask(Request.op("cluster.replicas")).objects("groups").stream()
                .map(RemoteReplicas::group)
                .toList();
    }

    @Override
    public String place(String queue, List<String> nodes, Optional<String> leader) {
        Request request =
                Request.op("cluster.replicas.place")
                        .with("queue", queue)
                        .unlessEmpty("nodes", nodes);
        leader.ifPresent(node -> request.with("leader", node));
        return ask(request).text("group");
    }

    @Override
    public int replace(String node) {
        return ask(Request.op("cluster.replicas.replace").with("node", node)).integer("moving");
    }

    @Override
    public int rebalance() {
        return ask(Request.op("cluster.replicas.rebalance")).integer("moving");
    }

    private Fields ask(Request request) {
        return ClientFailures.awaitNewOperation(request.op(), connection.request(request));
    }

    private static ReplicaGroup group(Fields row) {
        return new ReplicaGroup(
                row.text("group"),
                row.integer("size"),
                row.optionalText("leader"),
                row.integer("term"),
                row.texts("nodes"),
                row.texts("behind"),
                row.texts("movingTo"),
                row.texts("queues"));
    }
}
