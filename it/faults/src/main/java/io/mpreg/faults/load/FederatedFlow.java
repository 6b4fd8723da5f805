package io.mpreg.faults.load;

import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends from every node to a queue of the federated cluster, in the order of their node. */
final class FederatedFlow implements RecordedFlow {
    private static final Receiver QUEUE = Receiver.queue(Rig.FAR_PREFIX + "reports", 1);
    private static final Map<String, ?> TARGET =
            Map.of("headers", Map.of("targetCluster", Rig.FAR_CLUSTER));

    private final Rig rig;
    private final DeliveryAudit audit;
    private @Nullable AuditedClient consumer;

    FederatedFlow(Rig rig, DeliveryAudit audit) {
        this.rig = rig;
        this.audit = audit;
    }

    @Override
    public void create(AuditedClient client) throws InterruptedException {
        rig.awaitLink();
        RigNode far = rig.far().orElseThrow();
        far.ask("queue.create", Map.of("queue", QUEUE.name()));
        consumer = new AuditedClient(far, audit);
        consumer.attach(QUEUE);
    }

    @Override
    public List<Receiver> receivers() {
        return List.of(QUEUE);
    }

    @Override
    public void send(List<AuditedClient> clients) {
        for (AuditedClient client : clients) {
            if (client.hasRoom(QUEUE.name())) {
                var unused = client.sendInOrder(QUEUE, client.node().id(), TARGET);
            }
        }
    }

    @Override
    public boolean flowsSince(int number) {
        return audit.newestReceived(QUEUE.label()) >= number;
    }

    @Override
    public void close() {
        if (consumer != null) {
            consumer.close();
        }
    }
}
