package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.wire.replica.ReplicaForms;

/** The operations that show and move the replicas of queues. */
public final class ReplicaOperations {

    private ReplicaOperations() {}

    public static void operations(OperationRows<ReplicaClient> rows) {
        rows.add(ReplicaForms.GROUPS, MONITOR, WORKER, (replicas, none) -> replicas.groups());
        rows.add(
                ReplicaForms.PLACE,
                TRANSPORT,
                WORKER,
                (replicas, to) -> replicas.place(to.queue(), to.nodes(), to.leader()));
        rows.add(ReplicaForms.REPLACE, TRANSPORT, WORKER, ReplicaClient::replace);
        rows.add(
                ReplicaForms.REBALANCE,
                TRANSPORT,
                WORKER,
                (replicas, none) -> replicas.rebalance());
    }
}
