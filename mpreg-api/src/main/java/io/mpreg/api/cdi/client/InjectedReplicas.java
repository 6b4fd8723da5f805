package io.mpreg.api.cdi.client;

import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import java.util.List;
import java.util.Optional;

/** The replicas of queues at the application's current node. */
record InjectedReplicas(NodeTracker node) implements ReplicaClient {
    @Override
    public List<ReplicaGroup> groups() {
        return node.client().replicas().groups();
    }

    @Override
    public String place(String queue, List<String> nodes, Optional<String> leader) {
        return node.client().replicas().place(queue, nodes, leader);
    }

    @Override
    public int replace(String id) {
        return node.client().replicas().replace(id);
    }

    @Override
    public int rebalance() {
        return node.client().replicas().rebalance();
    }
}
