package io.mpreg.faults.load;

import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Broadcasts from every node to a consumer with a fixed id on every node. A broadcast is due to the
 * consumers that are certainly attached: those that have got one that was sent after the last fault
 * of their node.
 */
final class BroadcastFlow implements RecordedFlow {
    private static final String QUEUE = "notices";
    private static final int DISTURBED = Integer.MAX_VALUE;

    private final DeliveryAudit audit;
    private final int replicas;
    private final Map<RigNode, Receiver> addressees = new LinkedHashMap<>();

    /** For each node, the first number whose delivery proves that its consumer is attached. */
    private final Map<RigNode, Integer> proofs = new HashMap<>();

    BroadcastFlow(Rig rig, DeliveryAudit audit) {
        this.audit = audit;
        this.replicas = rig.plan().replicas();
        rig.nodes()
                .forEach(
                        node ->
                                addressees.put(
                                        node, Receiver.addressee(QUEUE, node.id(), replicas)));
    }

    @Override
    public void create(AuditedClient client) {
        client.node()
                .ask(
                        "queue.create",
                        Map.of("queue", QUEUE, "replicas", replicas, "maxRetries", 1_000));
    }

    @Override
    public List<Receiver> receivers() {
        return List.copyOf(addressees.values());
    }

    private Receiver addressee(RigNode node) {
        return Objects.requireNonNull(addressees.get(node));
    }

    @Override
    public void connected(AuditedClient client) {
        audit.detached(addressee(client.node()).label());
        proofs.merge(client.node(), audit.next(), Math::max);
        client.attachWhenPossible(addressee(client.node()));
    }

    @Override
    public void send(List<AuditedClient> clients) {
        List<Receiver> attached =
                clients.stream()
                        .map(AuditedClient::node)
                        .filter(node -> hasReceived(node, proofs.getOrDefault(node, DISTURBED)))
                        .map(this::addressee)
                        .toList();
        for (AuditedClient client : clients) {
            if (client.hasRoom(QUEUE)) {
                var unused = client.broadcast(addressee(client.node()), attached);
            }
        }
    }

    private boolean hasReceived(RigNode node, int number) {
        return audit.newestReceived(addressee(node).label()) >= number;
    }

    @Override
    public boolean flowsSince(int number) {
        return addressees.keySet().stream().allMatch(node -> hasReceived(node, number));
    }

    @Override
    public void disturbed(RigNode node) {
        proofs.put(node, DISTURBED);
        audit.detached(addressee(node).label());
    }

    @Override
    public void recovered() {
        proofs.replaceAll((node, proof) -> proof == DISTURBED ? audit.next() : proof);
    }
}
