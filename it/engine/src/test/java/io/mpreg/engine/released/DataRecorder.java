package io.mpreg.engine.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.engine.declaration.Declarations;
import io.mpreg.engine.declaration.StartFiles;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.Archives;
import io.mpreg.engine.node.NodesOnFiles;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The program that records the data folders of a release. Run it on the test class path of the
 * release's commit, with the folder {@code src/test/resources/released/VERSION} as its argument. It
 * adds the archives that the folder lacks.
 *
 * <p>A single node and a cluster store the same things, the cluster with three replicas. The user
 * {@code ann} is the author. The folders are packed while the nodes run, as a crash leaves them.
 * Each archive also has a backup and a definitions file, in {@code exports}. States that would
 * disturb the others, such as a node that has not joined, have archives of their own.
 */
final class DataRecorder {

    static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    static final List<String> NODE = List.of("a");
    static final List<String> CLUSTER = List.of("a", "b", "c");

    /** The queue of a durable subscription, as the JMS provider names it. */
    static final String JMS_QUEUE = "jms.durable.audit@shop%201.single-59652cb27471c1a27e6ff4da";

    static final BranchId PREPARED = BranchId.parse("7:00ff:01");
    static final BranchId HEURISTIC = BranchId.parse("7:00ff:02");
    static final Ulid EXECUTED = Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FP1");
    static final Duration HOUR = Duration.ofHours(1);

    private static final String DEFINITIONS =
            """
            {
              "regions": {"prices": {"maxBytes": "1MiB", "mode": "REPLICATED", "ttl": "1h"}},
              "policies": {"near": {"maxHops": 0, "pattern": "prices.#"}, "gone": {"pattern": "x"}},
              "permissionRules": {"payroll": "deny all on payroll.# to user:ann"},
              "federationRules": {"strong": {"pattern": "quakes.strong.#", "targets": ["us"]}}
            }
            """;

    private interface Recording {
        void writeTo(Path archive) throws IOException;
    }

    private final DeferredOperations operations = operations();
    private final NodesOnFiles nodes;
    private final MpregClient ann;
    private final QueueClient queues;

    private DataRecorder(NodesOnFiles nodes) {
        this.nodes = nodes;
        this.ann = user(nodes, "a", "ann");
        this.queues = ann.queues();
    }

    public static void main(String[] args) throws IOException {
        Path target = Files.createDirectories(Path.of(args[0]));
        Map<String, Recording> all = new TreeMap<>();
        all.put("node", archive -> record(NODE, archive));
        all.put("cluster", archive -> record(CLUSTER, archive));
        all.put("rare-states-node", archive -> RareStateRecorder.record(NODE, archive));
        all.put("rare-states-cluster", archive -> RareStateRecorder.record(CLUSTER, archive));
        all.put("federation", FederationRecorder::record);
        all.put("deposits", DepositRecorder::record);
        all.put("large-deposit", DepositRecorder::large);
        all.put("early-commits", EarlyCommitRecorder::record);
        all.put("takeover-node", SignalRecorder::takeover);
        all.put("poisoned-node", IncidentRecorder::poison);
        all.put("old-copies", IncidentRecorder::oldCopies);
        all.put("damaged-stores", IncidentRecorder::damagedStores);
        all.put("provisional", IncidentRecorder::provisional);
        all.put("workflow-move", IncidentRecorder::move);
        all.put("workflow-shift", IncidentRecorder::shift);
        all.put("message-move", IncidentRecorder::messageMove);
        all.put("queue-sealed", archive -> IncidentRecorder.queueMove(archive, "SEALED"));
        all.put("queue-arrived", archive -> IncidentRecorder.queueMove(archive, "ARRIVED"));
        all.put("receivers-node", archive -> ReceiverRecorder.record(NODE, archive));
        all.put("receivers-cluster", archive -> ReceiverRecorder.record(CLUSTER, archive));
        all.put("sagas-node", archive -> SagaRecorder.record(NODE, archive));
        all.put("sagas-cluster", archive -> SagaRecorder.record(CLUSTER, archive));
        all.put("pair", OutageRecorder::pair);
        all.put("merge", OutageRecorder::merge);
        all.put("forgotten", OutageRecorder::forgotten);
        for (Map.Entry<String, Recording> one : all.entrySet()) {
            Path archive = target.resolve(one.getKey() + ".zip");
            if (Files.notExists(archive)) {
                one.getValue().writeTo(archive);
            }
        }
    }

    /** Returns whether a journal below a folder has a text, in a live or a released record. */
    static boolean hasStored(Path folder, String text) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".journal")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Starts secured nodes with the configuration of the recording. */
    static NodesOnFiles start(Path data, List<String> ids, Instant now) {
        NodesOnFiles nodes = secured(data, now);
        start(nodes, ids);
        return nodes;
    }

    static void start(NodesOnFiles nodes, List<String> ids) {
        if (ids.equals(NODE)) {
            nodes.start(new NodeIdentity("a", "lab"), "a", false);
        } else {
            nodes.set("mpreg.queue.replicas", "3");
            nodes.startAll(ids);
        }
    }

    /** Returns secured nodes, of which none has started. */
    static NodesOnFiles secured(Path data, Instant now) {
        NodesOnFiles nodes = new NodesOnFiles(data, now);
        nodes.set("mpreg.transport.secured", "true");
        return nodes;
    }

    /** Starts a member of the cluster without waiting for the others. */
    static void launch(NodesOnFiles nodes, String id) {
        nodes.start(new NodeIdentity(id, "lab"), id, true);
    }

    static DeferredOperations operations() {
        return new DeferredOperations(Codecs.plain(), Clock.fixed(START, ZoneOffset.UTC));
    }

    static MpregClient user(NodesOnFiles nodes, String node, String name) {
        return user(nodes, node, name, "shop", Codecs.plain());
    }

    /** Returns ann's client in an application of edition 0.5. */
    static MpregClient newest(NodesOnFiles nodes, String node, String application) {
        var codec =
                Codecs.inEdition(new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.5"));
        return user(nodes, node, "ann", application, codec);
    }

    static MpregClient user(
            NodesOnFiles nodes, String node, String name, String application, ValueCodec codec) {
        return nodes.node(node)
                .as(new Identity(name, Set.of("mpreg-client")))
                .client(application, codec);
    }

    static Publication guaranteed(String topic, String payload) {
        return Publication.on(topic).payload(payload).guarantee(Guarantee.AT_LEAST_ONCE);
    }

    private static void record(List<String> ids, Path archive) throws IOException {
        Path data = Files.createTempDirectory("mpreg-release");
        try (NodesOnFiles nodes = start(data, ids, START)) {
            Path exports = Files.createDirectory(data.resolve("exports"));
            DataRecorder recorder = new DataRecorder(nodes);
            recorder.definitions();
            nodes.run(recorder::queues);
            nodes.run(recorder::settledMessages);
            nodes.run(recorder::stream);
            nodes.run(recorder::subscriptions);
            nodes.run(recorder::workflows);
            SignalRecorder.record(nodes, recorder.operations, exports);
            nodes.run(recorder::schedules);
            // The replicas take snapshots meanwhile. Later changes are only in their logs.
            nodes.idle(Duration.ofSeconds(70));
            nodes.run(recorder::lastMessages);
            nodes.run(recorder::locksAndCounters);
            nodes.run(recorder::branches);
            recorder.transactions(exports);
            if (ids.equals(CLUSTER)) {
                nodes.run(recorder::queueOfC);
            }
            recorder.export(exports);
            if (ids.equals(CLUSTER)) {
                nodes.kill("c");
                nodes.idle(Duration.ofSeconds(10));
                nodes.run(recorder::whileCIsAway);
            }
            nodes.idle(Duration.ofSeconds(2));
            Archives.pack(data, archive);
        }
    }

    private void definitions() {
        nodes.rest("a", "POST", "/definitions/import", Json.write(Map.of("file", DEFINITIONS)));
        nodes.rest("a", "PUT", "/users/eve/block", Json.write(Map.of("reason", "has left")));
        nodes.rest("a", "PUT", "/users/carl/limit", Json.write(Map.of("perSecond", 5)));
        nodes.run(() -> nodes.client("a").routing().remove("gone"));
        Declarations declared = nodes.node("a").declarations();
        nodes.run(() -> declared.declare(Caller.local("shop"), "shop", List.of("queue orders")));
        nodes.run(() -> declared.startFiles().record("digest", StartFiles.Age.NEW));
    }

    private void queues() {
        queues.create(
                QueueSpec.builder("orders")
                        .type(QueueType.PRIORITY)
                        .maxDepth(500)
                        .maxRetries(7)
                        .build());
        queues.bind(QueueBinding.of("orders", "orders.#").selector("region = 'eu'"));
        queues.send("orders", "low 1");
        queues.send(
                "orders",
                QueueMessage.of("high €")
                        .priority(9)
                        .topic("orders.eu")
                        .header("region", "eu")
                        .correlationId("order-17")
                        .orderingKey("17"));
        queues.send("delayed", QueueMessage.of("later").delay(HOUR));
        queues.send("expiring", QueueMessage.of("brief").timeToLive(HOUR));
        queues.send("paused", "waits");
        queues.pause("paused");
        queues.send("deleted", "gone");
        queues.delete("deleted");
    }

    private void settledMessages() {
        queues.create(QueueSpec.builder("settled").dedupe(Dedupe.ID).dedupeWindow(HOUR).build());
        queues.send("settled", QueueMessage.of("done").dedupeId("done"));
        settle(ConsumerSpec.of("settled"), Delivery::ack);
        queues.send("settled", "dead");
        settle(ConsumerSpec.of("settled"), one -> one.nack(Refusal.deadLetter("no such customer")));
        queues.send("settled", "retried");
        settle(ConsumerSpec.of("settled"), one -> one.nack(Refusal.delay(HOUR, "busy")));

        queues.create(QueueSpec.named("grouped"));
        queues.openPull(ConsumerSpec.of("grouped").group("audit"), String.class).close();
        queues.openPull(ConsumerSpec.of("grouped").group("billing"), String.class).close();
        queues.send("grouped", "first");
        queues.send("grouped", "second");
        settle(ConsumerSpec.of("grouped").group("billing"), Delivery::ack);
    }

    private void stream() {
        queues.create(QueueSpec.builder("events").retainTime(Duration.ofDays(7)).build());
        List.of("e0", "e1", "e2").forEach(event -> queues.send("events", event));
        settle(ConsumerSpec.of("events").group("audit").from(StreamPosition.FIRST), Delivery::ack);
        queues.seek("events", "billing", StreamPosition.offset(2));
    }

    private void subscriptions() {
        ann.topics()
                .subscribe(
                        SubscriptionSpec.of("news.#").durable("reader").persistent(true),
                        String.class,
                        message -> {})
                .close();
        queues.create(QueueSpec.builder(JMS_QUEUE).type(QueueType.PRIORITY).build());
        queues.bind(QueueBinding.of(JMS_QUEUE, "news").all(true).selector("n > 1"));
        ann.topics().publish(news(1));
        ann.topics().publish(news(2));
    }

    static Publication news(int number) {
        return guaranteed("news", "news " + number).headers(Headers.NONE.withTyped("n", number));
    }

    /* Together they have every kind of fact: outcome, pause, arrival, end of a wait, stop and end. */
    private void workflows() {
        RpcClient rpc = ann.rpc();
        rpc.register(FunctionSpec.named("reserve"), call -> "reserved");
        rpc.register(
                FunctionSpec.named("charge"),
                call -> {
                    throw new IllegalStateException("declined");
                });
        queues.create(QueueSpec.named("ended"));
        rpc.submit(
                RpcRequest.of(Command.of("r", "mpreg.add", 40, 2))
                        .requestId("finished")
                        .onEnd(EndTarget.queue("ended")));
        rpc.submit(
                RpcRequest.inOrder(
                                Command.of("reserve", "reserve"),
                                Command.of(
                                        "r",
                                        "ship",
                                        Ref.to("reserve"),
                                        Ref.event("paid").within(HOUR),
                                        Ref.event("approved").within(HOUR)))
                        .requestId("open")
                        .onEnd(EndTarget.queue("ended")));
        ann.topics().publish(guaranteed("paid", "paid"));
        rpc.submit(
                RpcRequest.inOrder(
                                Command.of("reserve", "reserve")
                                        .compensate("release", Ref.to("reserve")),
                                Command.of("r", "charge"))
                        .requestId("saga"));
        rpc.submit(
                RpcRequest.of(
                                Command.of("r", "charge", "card")
                                        .retry(Retry.attempts(2).backoff(HOUR)),
                                Command.of(
                                        "late",
                                        "mpreg.echo",
                                        Ref.event("never").within(Duration.ofSeconds(1))))
                        .requestId("retrying"));
        // A trigger goes on storing calls for some minutes after its last provider has gone.
        rpc.register(
                        FunctionSpec.named("greet").topics("signups").publishTo("greeted"),
                        call -> "early")
                .close();
        queues.create(QueueSpec.named("greetings"));
        queues.bind(QueueBinding.of("greetings", "greeted"));
        ann.topics().publish(guaranteed("signups", "bob"));
    }

    private void schedules() {
        queues.create(QueueSpec.named("reports"));
        ann.schedules()
                .put(
                        ScheduleSpec.of("hourly")
                                .cron("1 * * * *")
                                .zone("Europe/Berlin")
                                .queue("reports")
                                .payload("report")
                                .missed(MissedPolicy.ALL));
        ann.schedules().put(ScheduleSpec.of("resting").every(HOUR).queue("reports"));
        ann.schedules().pause("resting");
        queues.create(QueueSpec.named("monthly"));
        ann.schedules()
                .put(
                        ScheduleSpec.of("monthly")
                                .cron("2 1 * * FRI#1")
                                .queue("monthly")
                                .payload("first Friday"));
    }

    private void lastMessages() {
        queues.send("orders", "low 2");
        queues.send("events", "e3");
    }

    private void locksAndCounters() {
        LockSpec held = LockSpec.of("held").ttl(Duration.ofSeconds(30));
        assertThat(ann.locks().tryAcquire(held)).isPresent();
        ann.locks().tryAcquire("released").orElseThrow().close();
        ann.counters().add("invoices", 41);
    }

    private void branches() {
        queues.send("input", "held");
        queues.send("input", "free");
        Delivery<String> held =
                queues.<String>openPull(ConsumerSpec.of("input"), String.class)
                        .take(HOUR)
                        .orElseThrow();
        BranchClient branches = ann.transactions().branches();
        branches.prepare(HEURISTIC, new TransactionWork(send("output", "heuristic"), List.of()));
        branches.prepare(
                PREPARED,
                new TransactionWork(send("output", "branch"), List.of(Acknowledgement.of(held))));
    }

    private void transactions(Path exports) throws IOException {
        TransactionClient transactions = ann.transactions();
        Branch heuristic =
                nodes.call(transactions.branches()::recover).stream()
                        .filter(branch -> branch.xid().equals(HEURISTIC))
                        .findFirst()
                        .orElseThrow();
        nodes.rest("a", "POST", "/branches/" + heuristic.transaction() + "/rollback", new byte[0]);
        List<DeferredOperation> everyKind =
                List.of(
                        operations.send("output", QueueMessage.of("undecided")),
                        operations.sendVia(
                                "orders.eu",
                                QueueMessage.of("via").header("region", "eu"),
                                SendStrategy.FANOUT_ALL),
                        operations.publish(news(3)),
                        operations.invalidate("prices", DeferredOperation.Scope.KEY, "tea"),
                        operations.call(
                                RpcRequest.of(Command.of("r", "mpreg.add", 1, 2))
                                        .requestId("deferred")));
        nodes.run(() -> transactions.prepare(operations.nextId(), everyKind));
        nodes.run(
                () ->
                        transactions.execute(
                                EXECUTED,
                                new TransactionWork(send("once", "executed"), List.of())));
        List<DeferredOperation> row = send("once", "relayed");
        assertThat(nodes.call(() -> transactions.deliver(row))).isEmpty();
        Files.write(exports.resolve("outbox-row"), row.get(0).toBytes());
    }

    private void queueOfC() {
        user(nodes, "c", "ann").queues().create(QueueSpec.builder("mail").replicas(1).build());
        queues.send("mail", "arrived");
    }

    private void whileCIsAway() {
        assertThat(queues.send("mail", QueueMessage.of("parked send").park(true)).parked())
                .isTrue();
        ann.transactions()
                .execute(
                        operations.nextId(),
                        new TransactionWork(send("mail", "parked commit"), List.of()));
        queues.send("paused", "missed by c");
    }

    private void export(Path exports) throws IOException {
        Files.write(
                exports.resolve("mpreg.backup"), nodes.rest("a", "GET", "/backup", new byte[0]));
        byte[] definitions = nodes.rest("a", "GET", "/definitions", new byte[0]);
        Files.writeString(
                exports.resolve("mpreg.json"), Fields.of(Json.message(definitions)).text("file"));
    }

    private List<DeferredOperation> send(String queue, String payload) {
        return List.of(operations.send(queue, QueueMessage.of(payload)));
    }

    private void settle(
            ConsumerSpec spec, Function<Delivery<String>, CompletionStage<Boolean>> how) {
        try (PullConsumer<String> consumer = queues.openPull(spec, String.class)) {
            assertThat(how.apply(consumer.take(HOUR).orElseThrow()).toCompletableFuture().join())
                    .isTrue();
        }
    }
}
