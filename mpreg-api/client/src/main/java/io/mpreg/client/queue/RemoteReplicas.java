package io.mpreg.client.queue;

import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.client.connection.Connection;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.replica.ReplicaForms;
import java.util.List;
import java.util.Optional;

/** The replicas of queues over a connection. */
public record RemoteReplicas(Connection connection) implements ReplicaClient {

    @Override
    public List<ReplicaGroup> groups() {
        return connection.call(ReplicaForms.GROUPS, Nothing.VALUE);
    }

    @Override
    public String place(String queue, List<String> nodes, Optional<String> leader) {
        return connection.call(
                ReplicaForms.PLACE, new ReplicaForms.Placement(queue, nodes, leader));
    }

    @Override
    public int replace(String node) {
        return connection.call(ReplicaForms.REPLACE, node);
    }

    @Override
    public int rebalance() {
        return connection.call(ReplicaForms.REBALANCE, Nothing.VALUE);
    }
}
