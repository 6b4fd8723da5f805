package io.mpreg.faults.scenario;

import static io.mpreg.faults.scenario.Stage.BATCH;
import static io.mpreg.faults.scenario.Stage.batch;
import static io.mpreg.faults.scenario.Stage.confirmed;
import static io.mpreg.faults.scenario.Stage.expect;

import io.mpreg.bench.Await;
import io.mpreg.faults.load.AuditedClient;
import io.mpreg.faults.load.Receiver;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Scenarios in which messages cross to and from the federated cluster. */
final class FederationScenarios {
    static final List<Scenario> ALL =
            List.of(
                    Scenario.from(3, "wiped-source", FederationScenarios::wipedSource)
                            .withFederation(),
                    Scenario.from(3, "wiped-target", FederationScenarios::wipedTarget)
                            .withFederation(),
                    Scenario.from(3, "full-target", FederationScenarios::fullTarget)
                            .withFederation());

    /** A short dedupe window, which still covers a gateway's own repetitions to a slow queue. */
    private static final int WINDOW_MS = 10_000;

    private FederationScenarios() {}

    /** Returns a plan with the federated cluster, and with replicas for federation's queues. */
    static RigPlan linked(RigPlan plan) {
        return plan.withFederation(true)
                .withDefault("mpreg.queue.replicas", "mpreg.federation.#=" + plan.replicas());
    }

    /** Sends and guaranteed publications cross in both directions, once and in order. */
    static void exchange(Stage stage) throws InterruptedException {
        stage.rig.awaitLink();
        Receiver there = farQueue(stage);
        Receiver here = nearQueue(stage, "orders", Map.of());
        for (RigNode node : stage.rig.nodes()) {
            send(stage, node, there);
            publish(stage, node, there);
        }
        send(stage, far(stage), here);
        publish(stage, far(stage), here);
        collect(stage, stage.first(), far(stage), there);
        collect(stage, far(stage), stage.last(), here);
    }

    /** Messages for a cluster that is down outlive the gateway's disk. */
    private static void wipedSource(Stage stage) throws IOException, InterruptedException {
        stage.rig.awaitLink();
        Receiver queue = farQueue(stage);
        stage.rig.stop(far(stage));
        for (RigNode node : stage.rig.nodes()) {
            send(stage, node, queue);
            publish(stage, node, queue);
        }
        stage.rig.wipe(List.of(gateway(stage)));
        stage.rig.makeWhole();
        collect(stage, stage.first(), far(stage), queue);
    }

    /** A gateway loses its disk before the source has its acknowledgements, and nothing doubles. */
    private static void wipedTarget(Stage stage) throws IOException, InterruptedException {
        stage.rig.awaitLink();
        RigNode far = far(stage);
        RigNode gateway = gateway(stage);
        Receiver queue = nearQueue(stage, "orders", Map.of("dedupeWindowMs", WINDOW_MS));
        stage.client(stage.rig.next(gateway)).attach(queue);
        // The first batch opens the link's stream, which takes an answer.
        send(stage, far, queue);
        awaitForwarded(far);
        stage.rig.strike(Fault.CUT_IN, far);
        send(stage, far, queue);
        stage.awaitArrivals(List.of(queue));
        stage.checkAudit();
        // Once the queue has forgotten the ids, only the gateways can recognise a repetition.
        TimeUnit.MILLISECONDS.sleep(WINDOW_MS);
        // Until the source gives up the connection, the end of the cut would bring it the answers.
        Await.until(() -> far + " to lose the link", () -> !far.isLinked());
        stage.rig.wipe(List.of(gateway));
        expect(queued(far) == BATCH, far + " has " + queued(far) + " messages to repeat");
        stage.rig.makeWhole();
        collect(stage, far, stage.first(), queue);
    }

    /** A full queue delays no other, and its held messages outlive the gateway's disk. */
    private static void fullTarget(Stage stage) throws IOException, InterruptedException {
        stage.rig.awaitLink();
        RigNode far = far(stage);
        Receiver full = nearQueue(stage, "full", Map.of("maxDepth", BATCH / 4));
        Receiver free = nearQueue(stage, "free", Map.of());
        for (int i = 0; i < 3; i++) {
            send(stage, far, full);
            send(stage, far, free);
        }
        collect(stage, far, stage.first(), free);
        RigNode gateway = gateway(stage);
        Await.until(
                () -> "held messages in " + gateway.federation().fields(),
                () ->
                        gateway.federation().objects("links").stream()
                                .anyMatch(link -> link.object("held").whole(full.name()) > 0));
        stage.rig.wipe(List.of(gateway));
        stage.rig.makeWhole();
        send(stage, far, full);
        collect(stage, far, stage.first(), full);
    }

    private static RigNode far(Stage stage) {
        return stage.rig.far().orElseThrow();
    }

    private static RigNode gateway(Stage stage) {
        String id = stage.first().federation().text("gateway");
        return stage.rig.nodes().stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the gateway is '" + id + "'"));
    }

    private static Receiver farQueue(Stage stage) {
        return queue(far(stage), Rig.FAR_PREFIX + stage.name("reports"), 1, Map.of());
    }

    private static Receiver nearQueue(Stage stage, String suffix, Map<String, ?> settings) {
        String name = Rig.NEAR_PREFIX + stage.name(suffix);
        return queue(stage.first(), name, stage.rig.plan().replicas(), settings);
    }

    /** Creates a queue that is bound to its name as a topic. */
    private static Receiver queue(RigNode node, String name, int replicas, Map<String, ?> more) {
        Map<String, Object> fields = new HashMap<>(more);
        fields.putAll(Map.of("queue", name, "replicas", replicas));
        node.ask("queue.create", fields);
        node.ask("queue.bind", Map.of("queue", name, "patterns", List.of(name)));
        // Its senders are confirmed by their own link queues, whatever its replicas.
        return Receiver.queue(name, 1);
    }

    /** Sends a batch to the other cluster, which has to keep the order of the node. */
    private static void send(Stage stage, RigNode node, Receiver queue) {
        RigNode target = node.equals(far(stage)) ? stage.first() : far(stage);
        Map<String, ?> headers =
                Map.of("headers", Map.of("targetCluster", target.spec().cluster()));
        AuditedClient client = stage.client(node);
        boolean confirmed = confirmed(batch(() -> client.sendInOrder(queue, node.id(), headers)));
        expect(confirmed, "a send failed: " + client.lastFailure());
    }

    private static void publish(Stage stage, RigNode node, Receiver queue) {
        AuditedClient client = stage.client(node);
        boolean confirmed = confirmed(batch(() -> client.publishAcross(queue.name(), queue)));
        expect(confirmed, "a publication failed: " + client.lastFailure());
    }

    private static long queued(RigNode node) {
        Fields queued = node.federation().object("queued");
        return queued.texts().keySet().stream().mapToLong(queued::whole).sum();
    }

    private static void awaitForwarded(RigNode source) throws InterruptedException {
        Await.until(
                () -> "the link queues to become empty: " + source.federation().fields(),
                () -> source.isLinked() && queued(source) == 0);
    }

    /** Consumes a queue once the source has nothing left that it could repeat. */
    private static void collect(Stage stage, RigNode source, RigNode target, Receiver queue)
            throws InterruptedException {
        awaitForwarded(source);
        stage.collect(target, List.of(queue));
    }
}
