package io.mpreg.faults.load;

import io.mpreg.history.DeliveryAudit;
import java.util.List;
import java.util.Map;

/**
 * Guaranteed publications from every node to a bound queue with two groups, and to a persistent
 * durable name whose subscriber is away.
 */
final class PublicationFlow implements RecordedFlow {
    private static final String TOPIC = "orders.placed";
    private static final String QUEUE = "orders";
    private static final List<Receiver> GROUPS =
            List.of(Receiver.group(QUEUE, "billing", 1), Receiver.group(QUEUE, "audit", 1));
    private static final Receiver NAME = Receiver.durable("archive", TOPIC, 1);
    private static final List<Receiver> ALL = List.of(GROUPS.get(0), GROUPS.get(1), NAME);

    private final DeliveryAudit audit;

    PublicationFlow(DeliveryAudit audit) {
        this.audit = audit;
    }

    @Override
    public void create(AuditedClient client) {
        client.node().ask("queue.create", Map.of("queue", QUEUE, "maxRetries", 1_000));
        client.node().ask("queue.bind", Map.of("queue", QUEUE, "patterns", List.of(TOPIC)));
        ALL.forEach(client::declare);
    }

    @Override
    public List<Receiver> receivers() {
        return ALL;
    }

    @Override
    public List<Receiver> absentNames() {
        return List.of(NAME);
    }

    @Override
    public void connected(AuditedClient client) {
        GROUPS.forEach(client::attachWhenPossible);
    }

    @Override
    public void send(List<AuditedClient> clients) {
        for (AuditedClient client : clients) {
            if (client.hasRoom(TOPIC)) {
                var unused = client.publish(TOPIC, ALL);
            }
        }
    }

    @Override
    public boolean flowsSince(int number) {
        return GROUPS.stream().allMatch(group -> audit.newestReceived(group.label()) >= number);
    }
}
