package io.mpreg.faults.load;

import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.history.DeliveryAudit;
import java.util.List;
import java.util.Map;

/**
 * Guaranteed publications from every node to a persistent durable name with a {@link
 * DyingSubscriber}. With replicas they also go to a name whose subscriber is away, and have to keep
 * the order of their node.
 */
public final class NameFlow implements RecordedFlow {
    /** The start of the names of the queues that hold persistent durable names. */
    static final String QUEUES = "mpreg.durable.";

    private static final String REPLICAS = "mpreg.queue.replicas";
    private static final String SAFE_DYING = "safe1";
    private static final String SAFE_ABSENT = "safe2";

    private final DeliveryAudit audit;
    private final String topic;
    private final Receiver dying;
    private final List<Receiver> names;
    private final DyingSubscriber subscriber;

    NameFlow(Rig rig, DeliveryAudit audit, int replicas, long seed) {
        this.audit = audit;
        topic = replicas > 1 ? "names.replicated" : "names.single";
        dying = Receiver.durable(replicas > 1 ? SAFE_DYING : "single", topic, replicas);
        names =
                replicas > 1
                        ? List.of(dying, Receiver.durable(SAFE_ABSENT, topic, replicas))
                        : List.of(dying);
        subscriber = new DyingSubscriber(dying, rig.nodes(), audit, seed + replicas);
    }

    /** Returns a plan whose nodes replicate the names of this flow, if they are enough. */
    public static RigPlan replicating(RigPlan plan) {
        String rule = QUEUES + "*.%s=" + plan.replicas();
        // A witness would also replicate the queues of the flows that test single copies.
        String others = plan.hasWitness() ? ", 1" : "";
        return plan.withDefault(
                REPLICAS, rule.formatted(SAFE_DYING) + ", " + rule.formatted(SAFE_ABSENT) + others);
    }

    private static void checkReplicas(RigNode node, Receiver name) {
        String queue =
                node.ask("queue.list", Map.of()).texts("queues").stream()
                        .filter(one -> one.startsWith(QUEUES) && one.endsWith("." + name.name()))
                        .findFirst()
                        .orElseThrow(
                                () -> new IllegalStateException(name.name() + " has no queue"));
        if (node.ask("queue.info", Map.of("queue", queue)).items("replicas").size() < 2) {
            throw new IllegalStateException(
                    queue + " has no replicas; " + REPLICAS + " has to cover it");
        }
    }

    @Override
    public void create(AuditedClient client) {
        names.forEach(client::declare);
        names.stream()
                .filter(Receiver::replicated)
                .forEach(name -> checkReplicas(client.node(), name));
        subscriber.start();
    }

    @Override
    public List<Receiver> receivers() {
        return names;
    }

    @Override
    public List<Receiver> absentNames() {
        return names.subList(1, names.size());
    }

    @Override
    public void send(List<AuditedClient> clients) {
        for (AuditedClient client : clients) {
            if (client.hasRoom(topic)) {
                // Without replicas, the messages of a lost node follow newer ones.
                var unused =
                        dying.replicated()
                                ? client.publishInOrder(topic, names, true)
                                : client.publish(topic, names);
            }
        }
    }

    @Override
    public boolean flowsSince(int number) {
        return audit.newestReceived(dying.label()) >= number;
    }

    @Override
    public long unhandled() {
        return subscriber.unhandled();
    }

    @Override
    public String name() {
        return "NameFlow of " + topic;
    }

    @Override
    public void close() {
        subscriber.close();
    }
}
