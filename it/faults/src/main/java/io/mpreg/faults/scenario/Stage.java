package io.mpreg.faults.scenario;

import io.mpreg.bench.Await;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.RequestRefused;
import io.mpreg.faults.load.AuditedClient;
import io.mpreg.faults.load.FlowArrivals;
import io.mpreg.faults.load.Receiver;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.history.DeliveryAudit;
import io.mpreg.wire.Fields;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The rig, the audit and the connections of one scenario, with the steps that scenarios share. All
 * its names begin with the scenario's, so that scenarios can follow each other on one cluster.
 */
final class Stage {
    /** The number of messages of a batch. */
    static final int BATCH = 20;

    /** The time without an arrival after which the missing messages are lost. */
    private static final Duration QUIET = Duration.ofSeconds(20);

    final Path root;
    final Rig rig;
    final DeliveryAudit audit = new DeliveryAudit();

    private final String scenario;
    private final List<Runnable> closers = new ArrayList<>();

    /**
     * A topic and its receivers: the groups of a bound queue, and a persistent durable name.
     *
     * @param queue the name of the bound queue
     */
    record Feed(String topic, String queue, List<Receiver> receivers) {}

    private Stage(Path root, Rig rig, String scenario) {
        this.root = root;
        this.rig = rig;
        this.scenario = scenario;
    }

    /** Plays a scenario, prints its verdict, and returns the reason if it has failed. */
    static Optional<String> judge(
            Path root, Rig rig, String name, Scenario.Steps steps, Lines lines)
            throws IOException, InterruptedException {
        Stage stage = new Stage(root, rig, name);
        String where = rig.plan().nodes() + " " + rig.plan().on() + " nodes, ";
        try {
            steps.play(stage);
            stage.checkAudit();
            lines.verdict(name, true, where + stage.audit.check());
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            String reason = where + (e.getMessage() == null ? e : e.getMessage());
            lines.verdict(name, false, reason);
            return Optional.of(name + ": " + reason + "; the logs are in " + rig.keepLogs(name));
        } finally {
            stage.closers.forEach(Runnable::run);
        }
    }

    RigNode first() {
        return rig.nodes().get(0);
    }

    RigNode second() {
        return rig.next(first());
    }

    RigNode last() {
        return rig.nodes().get(rig.nodes().size() - 1);
    }

    String name(String suffix) {
        return scenario + "." + suffix;
    }

    /** Opens a connection whose traffic is audited. */
    AuditedClient client(RigNode node) {
        AuditedClient client = new AuditedClient(node, audit);
        closers.add(client::close);
        return client;
    }

    /** Opens a connection whose pushes the scenario handles itself. */
    NodeProbe connect(RigNode node, Consumer<Fields> pushes) {
        NodeProbe probe = new NodeProbe(node.spec());
        probe.onPush(pushes);
        closers.add(probe::close);
        return probe;
    }

    static void expect(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }

    /** Returns the code with which a node refuses a request, or nothing if it agrees. */
    static Optional<String> refusal(RigNode node, String operation, Map<String, ?> fields) {
        try {
            node.ask(operation, fields);
            return Optional.empty();
        } catch (RequestRefused e) {
            return Optional.of(e.code());
        }
    }

    static Fields registry(RigNode node) {
        return node.ask("cluster.registry", Map.of());
    }

    static boolean lists(RigNode node, String queue) {
        return node.ask("queue.list", Map.of()).texts("queues").contains(queue);
    }

    /** Creates a queue at a node, and returns its groups {@code billing} and {@code audit}. */
    List<Receiver> queue(RigNode node, String suffix, int replicas, Map<String, ?> settings) {
        String queue = create(node, suffix, replicas, settings).name();
        List<Receiver> groups =
                Stream.of("billing", "audit")
                        .map(group -> Receiver.group(queue, group, replicas))
                        .toList();
        groups.forEach(client(node)::declare);
        return groups;
    }

    /** Creates a queue at a node, and returns its default group. */
    Receiver create(RigNode node, String suffix, int replicas, Map<String, ?> settings) {
        Map<String, Object> fields = new HashMap<>(settings);
        fields.putAll(Map.of("queue", name(suffix), "replicas", replicas));
        node.ask("queue.create", fields);
        return Receiver.queue(name(suffix), replicas);
    }

    /** Creates a bound queue and a persistent durable name at a node. */
    Feed feed(RigNode node, String suffix) {
        String topic = name(suffix + ".topic");
        List<Receiver> receivers = new ArrayList<>(queue(node, suffix, 1, Map.of()));
        node.ask("queue.bind", Map.of("queue", name(suffix), "patterns", List.of(topic)));
        Receiver durable = Receiver.durable(scenario + "-" + suffix, topic, 1);
        client(node).declare(durable);
        receivers.add(durable);
        return new Feed(topic, name(suffix), receivers);
    }

    /** Begins a batch of sends or publications. */
    static List<CompletableFuture<Boolean>> batch(Supplier<CompletableFuture<Boolean>> one) {
        return Stream.generate(one).limit(BATCH).toList();
    }

    /** Waits for the answers to a batch, and returns whether all are confirmations. */
    static boolean confirmed(List<CompletableFuture<Boolean>> batch) {
        return batch.stream().filter(CompletableFuture::join).count() == batch.size();
    }

    /** Publishes a batch at a node, which has to confirm it. */
    void publish(RigNode node, Feed feed) {
        AuditedClient client = client(node);
        boolean confirmed = confirmed(batch(() -> client.publish(feed.topic, feed.receivers)));
        expect(confirmed, "a publication failed: " + client.lastFailure());
    }

    /** Sends a batch at a node, which has to confirm it. */
    void send(RigNode node, List<Receiver> groups) {
        AuditedClient client = client(node);
        boolean confirmed = confirmed(batch(() -> client.send(groups)));
        expect(confirmed, "a send failed: " + client.lastFailure());
    }

    /** Makes the next replica of a queue its leader. */
    void moveLeader(String queue) throws InterruptedException {
        Fields info = first().ask("queue.info", Map.of("queue", queue));
        List<String> replicas = info.texts("replicas");
        String next = replicas.get((replicas.indexOf(info.text("leader")) + 1) % replicas.size());
        first().ask(
                        "cluster.replicas.place",
                        Map.of("queue", queue, "nodes", replicas, "leader", next));
        Await.until(
                () -> next + " to lead " + queue,
                () ->
                        next.equals(
                                first().ask("queue.info", Map.of("queue", queue))
                                        .text("leader", "")));
    }

    /** Attaches receivers at a node, and checks the audit once their messages have arrived. */
    void collect(RigNode node, List<Receiver> receivers) throws InterruptedException {
        try (AuditedClient client = new AuditedClient(node, audit)) {
            receivers.forEach(client::attachWhenPossible);
            awaitArrivals(receivers);
            Set<String> labels = Set.copyOf(Receiver.labels(receivers));
            if (audit.missing(0, labels::contains) > 0) {
                expect(false, audit.check() + "; the last error: " + client.lastFailure());
            }
            for (String queue : receivers.stream().map(Receiver::name).distinct().toList()) {
                Map<String, String> backlog = FlowArrivals.awaitEmpty(node, queue);
                expect(backlog.isEmpty(), "queues have not become empty: " + backlog);
            }
        }
    }

    /** Waits for the confirmed messages of attached receivers, as long as they keep coming. */
    void awaitArrivals(List<Receiver> receivers) throws InterruptedException {
        Set<String> labels = Set.copyOf(Receiver.labels(receivers));
        FlowArrivals.await(QUIET, () -> audit.missing(0, labels::contains));
    }

    /** Fails if the audit has a violation, which includes a message that is still on its way. */
    void checkAudit() {
        DeliveryAudit.Findings findings = audit.check();
        expect(findings.violations().isEmpty(), findings.toString());
    }
}
