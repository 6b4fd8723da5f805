package io.mpreg.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.AtomicOperation;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.StructureType;
import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.DeliveryListener;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.ProgressOptions;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.schedule.MissedPolicy;
import io.mpreg.api.schedule.OverlapPolicy;
import io.mpreg.api.schedule.ScheduleClient;
import io.mpreg.api.schedule.ScheduleInfo;
import io.mpreg.api.schedule.ScheduleSpec;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.Branch;
import io.mpreg.api.transaction.BranchClient;
import io.mpreg.api.transaction.BranchId;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.api.workflow.Compensation;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepTry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The remote Java client writes the recorded requests, and reads the recorded values. */
@Timeout(60)
class RecordedClientTest {

    private static final Instant TOMORROW = Instant.parse("2026-01-02T00:00:00Z");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private Recording recording;
    private RecordedNodes nodes;
    private RecordedClient log;

    private RemoteMpregClient start(String system, RecordedNodes behind, String... masked) {
        recording = new Recording("client-" + system + ".txt");
        recording.mask(List.of(masked));
        recording.sort(List.of("tags", "dependsOn", "resources", "targets", "kinds", "priorities"));
        nodes = behind;
        log = new RecordedClient(recording, nodes);
        return log.client();
    }

    private RemoteMpregClient start(String system, String... masked) {
        return start(system, RecordedNodes.alone(List.of()), masked);
    }

    @AfterEach
    void stop() {
        log.client().close();
        nodes.close();
    }

    private static Ulid id(int number) {
        return Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FA" + number);
    }

    private static Publication publication() {
        return Publication.on("orders.new")
                .payload("text")
                .header("colour", "red")
                .correlationId("c1")
                .messageId(id(0))
                .guarantee(Guarantee.QUORUM)
                .priority(Priority.HIGH)
                .timeToLive(MINUTE)
                .requiredAcks(1);
    }

    private static QueueMessage message(int number) {
        return QueueMessage.of("text")
                .topic("orders.new")
                .header("colour", "red")
                .correlationId("c1")
                .messageId(id(number))
                .guarantee(Guarantee.QUORUM)
                .priority(5)
                .delay(ofMillis(1))
                .timeToLive(MINUTE)
                .dedupeId("d" + number)
                .orderingKey("k")
                .deliverAt(Instant.parse("2026-01-01T00:00:00Z"))
                .park(true);
    }

    @Test
    void topics() throws Exception {
        RemoteMpregClient client = start("topics", "version");
        TopicClient topics = client.topics();
        List<Subscription> made = new ArrayList<>();
        SubscriptionSpec full =
                SubscriptionSpec.of("orders.*", "mail")
                        .id("s")
                        .group("g", GroupChoice.STICKY)
                        .filter(Map.of("colour", "red"))
                        .credit(10)
                        .onSlow(SlowConsumerPolicy.COALESCE)
                        .keyHeader("colour");
        SubscriptionSpec kept =
                SubscriptionSpec.of("orders.*")
                        .backlog(ofMillis(1500))
                        .since(id(0))
                        .durable("name")
                        .persistent(true);
        log.call("node", client::node);
        for (SubscriptionSpec spec : List.of(SubscriptionSpec.of("plain"), full, kept)) {
            log.call("subscribe", () -> made.add(topics.subscribe(spec, String.class, log::got)));
        }
        log.call("publish", () -> topics.publish("plain", "text"));
        log.run("request", () -> made.get(1).request(5));
        log.call("unsubscribe", made.get(2)::unsubscribe);
        log.call("publish", () -> topics.publish(publication()));
        log.call("latest", () -> topics.latest("orders.*", 5));
        recording.compare();
    }

    @Test
    void schedules() throws Exception {
        ScheduleClient schedules = start("schedules").schedules();
        ScheduleSpec full =
                ScheduleSpec.of("nightly")
                        .cron("0 3 * * *")
                        .zone("Europe/Berlin")
                        .queue("reports")
                        .payload("text")
                        .missed(MissedPolicy.SKIP)
                        .overlap(OverlapPolicy.SKIP);
        ScheduleSpec plain = ScheduleSpec.of("tick").every(Duration.ofHours(1)).topic("ticks");

        log.call("put", () -> schedules.put(full));
        log.call("declare", () -> schedules.declare("shop", List.of(plain)));
        log.call("declare", () -> schedules.declare("shop", List.of()));
        log.run("pause", () -> schedules.pause("tick"));
        log.call("list", schedules::list);
        log.run("resume", () -> schedules.resume("tick"));
        log.call("run", () -> schedules.run("nightly"));
        log.call("find", () -> schedules.find("nightly"));
        log.call("remove", () -> schedules.remove("nightly"));
        log.call("find", () -> schedules.find("nightly"));
        log.run("pause", () -> schedules.pause("nightly"));
        recording.compare();
    }

    @Test
    void aListOfSchedulesTakesSeveralReplies() {
        ScheduleClient schedules = start("schedules").schedules();
        List<String> names = IntStream.range(10, 50).mapToObj(n -> "s" + n).toList();
        String payload = "x".repeat(15_000);
        names.forEach(
                name ->
                        schedules.put(
                                ScheduleSpec.of(name).cron("@daily").queue("q").payload(payload)));

        assertThat(schedules.list()).extracting(ScheduleInfo::name).isEqualTo(names);
    }

    @Test
    void queues() throws Exception {
        QueueClient queues =
                start("queues", "cursor", "consumer", "delivery", "deliveries").queues();
        QueueSpec full =
                QueueSpec.builder("orders")
                        .type(QueueType.PRIORITY)
                        .maxDepth(100)
                        .maxRetries(2)
                        .ackTimeout(ofSeconds(5))
                        .timeToLive(MINUTE)
                        .backoff(ofMillis(100))
                        .dedupe(Dedupe.ID)
                        .dedupeWindow(ofSeconds(7))
                        .deadLetter(false)
                        .durability(Durability.MEMORY)
                        .singleActive(true)
                        .delay(ofMillis(1))
                        .replicas(1)
                        .build();
        QueueBinding binding =
                new QueueBinding(
                        "orders",
                        List.of("orders.*", "mail"),
                        2,
                        3,
                        true,
                        Optional.of(Guarantee.EXACTLY_ONCE));
        log.call("create", () -> queues.create(QueueSpec.named("work")));
        log.call("create", () -> queues.create(full));
        log.call("configure", () -> queues.configure(QueueSpec.named("work")));
        log.call("configure", () -> queues.configure(full));
        log.call("list", queues::list);
        log.run("bind", () -> queues.bind(QueueBinding.of("work", "work.#")));
        log.run("bind", () -> queues.bind(binding));
        log.call("send", () -> queues.send("orders", "text"));
        log.call("send", () -> queues.send("orders", message(1)));
        log.call("sendVia", () -> queues.sendVia("mail", "text"));
        log.call("sendVia", () -> queues.sendVia("mail", message(2), SendStrategy.ROUND_ROBIN));
        log.call("browse", () -> queues.browse("orders", 10));
        log.call("info", () -> queues.info("orders"));
        log.call("info", () -> queues.info("none"));
        log.run("pause", () -> queues.pause("orders"));
        log.run("resume", () -> queues.resume("orders"));
        log.call("unbind", () -> queues.unbind("orders", List.of("mail")));
        log.call("unbind", () -> queues.unbind("orders", List.of()));
        log.call("purge", () -> queues.purge("orders"));
        consume(queues);
        RedriveSpec some =
                RedriveSpec.of(List.of(id(3)))
                        .to("orders")
                        .reason("broken")
                        .topic("work.*")
                        .header("colour", "red")
                        .ratePerSecond(1000.5);
        log.call("deadLetters", () -> queues.deadLetters("work", 10));
        log.call("deadLetter", () -> queues.deadLetter("work", id(3)));
        log.call("redrive", () -> queues.redrive("work", some));
        log.call("redrive", () -> queues.redrive("work", RedriveSpec.all()));
        log.call("remove", () -> queues.remove("work", List.of(new Ulid(1, 2))));
        log.call("purgeDeadLetters", () -> queues.purgeDeadLetters("work"));
        log.call("delete", () -> queues.delete("work"));
        log.call("purge", () -> queues.purge("work"));
        recording.compare();
    }

    private void consume(QueueClient queues) throws Exception {
        List<Delivery<String>> got = new ArrayList<>();
        List<Consumer> made = new ArrayList<>();
        DeliveryListener<String> listener =
                one -> {
                    log.got(one.queue(), one.messageId(), one.topic(), one.body());
                    log.got(one.headers(), one.attempt(), one.timestamp());
                    got.add(one);
                };
        ConsumerSpec full = ConsumerSpec.of("orders").id("c").group("g").prefetch(2);
        for (ConsumerSpec spec : List.of(ConsumerSpec.of("work"), full.exclusive(true))) {
            log.call(
                    "consume",
                    () -> made.add(queues.consume(spec.autoAck(false), String.class, listener)));
        }
        QueueMessage message = QueueMessage.of("text").topic("work.new").header("colour", "red");
        log.call("send", () -> queues.send("work", message.messageId(id(3))));
        log.call("extend", () -> got.get(0).extend(MINUTE));
        log.call("nack", () -> got.get(0).nack(Refusal.release()));
        log.call("nack", () -> got.get(1).nack(Refusal.delay(ofMillis(1), "later")));
        log.call("nack", () -> got.get(2).nack(Refusal.deadLetter("broken")));
        log.call("send", () -> queues.send("work", message));
        log.call("ack", () -> got.get(3).ack());
        log.run("request", () -> made.get(1).request(3));
        log.run("close", () -> made.forEach(Consumer::close));
    }

    @Test
    void streams() throws Exception {
        QueueClient queues =
                start("streams", "consumer", "delivery", "deliveries", "stats", "bytes").queues();
        ConsumerSpec audit = ConsumerSpec.of("log").group("audit").from(StreamPosition.FIRST);
        DeliveryListener<String> listener = one -> log.got(one.offset(), one.epoch(), one.missed());

        log.call(
                "create", () -> queues.create(QueueSpec.builder("log").retainTime(MINUTE).build()));
        log.call(
                "configure",
                () -> queues.configure(QueueSpec.builder("log").retainBytes(1 << 20).build()));
        log.call(
                "send",
                () -> queues.send("log", QueueMessage.of("text").topic("a.b").messageId(id(0))));
        log.call("consume", () -> queues.consume(audit, String.class, listener).start());
        log.call("seek", () -> queues.seek("log", "", StreamPosition.time(TOMORROW)));
        log.call("read", () -> queues.read("log", StreamPosition.offset(-1), 10));
        log.call("read", () -> queues.read("log", StreamPosition.NEXT, 10, "a.*"));
        log.call("info", () -> queues.info("log").orElseThrow().stream());
        log.call("deleteGroup", () -> queues.deleteGroup("log", ""));
        recording.compare();
    }

    @Test
    void transactions() throws Exception {
        RemoteMpregClient client = start("transactions");
        TransactionClient transactions = client.transactions();
        Payload text = Payload.json("\"text\"");
        QueueMessage plain = QueueMessage.of(text);
        Payload call = Payload.json("{\"commands\":[{\"name\":\"a\",\"function\":\"f\"}]}");
        List<DeferredOperation> all =
                List.of(
                        new DeferredOperation.Publish(id(1), publication().payload(text)),
                        new DeferredOperation.Send(id(2), "orders", plain.priority(5).park(true)),
                        new DeferredOperation.SendVia(
                                id(3), "orders.new", plain, SendStrategy.ROUND_ROBIN, true),
                        new DeferredOperation.Invalidate(
                                id(4),
                                "prices",
                                DeferredOperation.Scope.TAG,
                                "fruit",
                                Optional.of("c1")),
                        new DeferredOperation.Call(id(5), "later", call));
        DeferredOperation lost =
                new DeferredOperation.SendVia(id(6), "none", plain, SendStrategy.FANOUT_ALL, false);
        client.queues().create(QueueSpec.named("orders"));
        client.queues().bind(QueueBinding.of("orders", "orders.*"));
        log.run("check", () -> transactions.check(all.get(1)));
        log.run("prepare", () -> transactions.prepare(id(9), all));
        log.call("operations", () -> transactions.operations(id(9)));
        nodes.node().left("test");
        nodes.time().advance(Duration.ofMinutes(10));
        log.call("undecided", () -> transactions.undecided(5));
        log.call("rollback", () -> transactions.rollback(id(9)));
        log.call("commit", () -> transactions.commit(id(8)));
        log.call("deliver", () -> transactions.deliver(List.of(all.get(1), lost)));
        recording.compare();
    }

    @Test
    void branches() throws Exception {
        RemoteMpregClient client = start("branches");
        TransactionClient transactions = client.transactions();
        BranchClient branches = transactions.branches();
        BranchId xid = BranchId.parse("7:00ff:01");
        List<DeferredOperation> send =
                List.of(
                        new DeferredOperation.Send(
                                id(1), "orders", QueueMessage.of(Payload.json("1"))));
        TransactionWork work = new TransactionWork(send, List.of());
        TransactionWork stale =
                new TransactionWork(send, List.of(new Acknowledgement("orders", "1", id(2))));
        log.run("execute", () -> transactions.execute(id(9), work));
        log.run("execute too late", () -> transactions.execute(id(8), stale));
        log.run("prepare", () -> branches.prepare(xid, work));
        log.call("recover", () -> branches.recover().stream().map(Branch::state).toList());
        log.call("recover here", () -> branches.recoverLocal().size());
        log.run("prepare other work", () -> branches.prepare(xid, stale));
        log.run("repeat", () -> branches.prepare(xid, work));
        log.call("commit", () -> branches.commit(xid));
        log.call("rollback", () -> branches.rollback(xid));
        log.call("forget", () -> branches.forget(xid));
        recording.compare();
    }

    @Test
    void cache() throws Exception {
        RemoteMpregClient client = start("cache", "reservation", "cursor");
        CacheClient cache = client.cache("prices");
        RegionSpec full =
                RegionSpec.defaults()
                        .mode(RegionSpec.Mode.LOCAL)
                        .policy(RegionSpec.Policy.LRU)
                        .maxEntries(100)
                        .maxBytes(100_000)
                        .timeToLive(MINUTE)
                        .maxIdle(ofSeconds(50))
                        .conflict(RegionSpec.Conflict.HIGHEST_QUALITY)
                        .refreshAfter(ofSeconds(40));
        PutOptions options =
                PutOptions.NONE
                        .timeToLive(ofSeconds(30))
                        .tags("fruit")
                        .dependsOn("apple")
                        .cost(ofMillis(5))
                        .ifAbsent(true)
                        .weight(10)
                        .quality(0.5);
        log.call("configure", () -> client.cache("plain").configure(RegionSpec.defaults()));
        log.call("configure", () -> cache.configure(full));
        log.call("put", () -> cache.put("apple", 1));
        log.call("put", () -> cache.put("fruit.pear", "text", options));
        log.call("get", () -> cache.get("apple"));
        log.call("get", () -> cache.get("none", Integer.class));
        log.call("entry", () -> cache.entry("fruit.pear"));
        log.call("contains", () -> cache.contains("apple"));
        log.call("getOrLoad", () -> cache.getOrLoad("plum", Integer.class, key -> 3, options));
        log.run(
                "getOrReserve",
                () -> cache.getOrReserve("fig", options).reservation().orElseThrow().close());
        log.call("putAll", () -> cache.putAll(Map.of("a", 1, "b", "text"), options));
        log.call("getAll", () -> cache.getAll(List.of("a", "none")));
        log.call("scan", () -> cache.scan("#", 2, Optional.empty()));
        log.call("atomic", () -> cache.atomic("a", AtomicOperation.COMPARE_AND_SET, 1, 5));
        log.call("change", () -> cache.change("a", AtomicOperation.INCREMENT, null, 1));
        log.call(
                "structure",
                () ->
                        cache.structure(
                                "rank",
                                StructureType.SORTED_SET,
                                "add",
                                Map.of("member", "m", "score", 1.5)));
        log.call("stats", cache::stats);
        log.call("warmFromPeers", cache::warmFromPeers);
        log.call("check", () -> cache.check(true));
        log.call("remove", () -> cache.remove("a"));
        log.call("removeAll", () -> cache.removeAll(List.of("b")));
        log.call("invalidate", () -> cache.invalidate("plum"));
        log.call("invalidatePattern", () -> cache.invalidatePattern("fruit.*"));
        log.call("invalidateTag", () -> cache.invalidateTag("fruit"));
        log.call("invalidateDependency", () -> cache.invalidateDependency("apple"));
        log.call("clear", cache::clear);
        log.call("removeRegion", cache::removeRegion);
        recording.compare();
    }

    @Test
    void calls() throws Exception {
        RpcClient rpc = start("rpc", "usage", "cpuMs", "allocatedBytes", "idempotencyKey").rpc();
        FunctionSpec spec =
                FunctionSpec.named("taxes")
                        .functionId("tax")
                        .version("2.1")
                        .resources("gpu", "db")
                        .tags("money")
                        .idempotent(true)
                        .concurrency(4)
                        .description("adds taxes")
                        .parameter("net", "a price")
                        .result("the gross")
                        .cacheable(new Cacheability(ofSeconds(1), Set.of("tax"), Set.of("rates")))
                        .topics("bills.*")
                        .publishTo("taxed");
        EventDependency paid =
                EventDependency.on("paid", EventDependency.Type.PUBSUB_MESSAGE, "paid.*")
                        .filter(Map.of("colour", "red"))
                        .field("total")
                        .when("total", EventDependency.Operator.GREATER, 1)
                        .batch(2, ofMillis(1))
                        .delayed(ofMillis(1))
                        .timeout(ofMillis(2))
                        .orElse("nothing");
        RpcRequest full =
                RpcRequest.of(
                                Command.of("one", "taxes", 1)
                                        .kwarg("eu", true)
                                        .resources("db")
                                        .version(">=2")
                                        .functionId("tax")
                                        .targetCluster("lab")
                                        .timeout(ofSeconds(5))
                                        .after(paid),
                                Command.of("two", "mpreg.fail", Ref.to("one")),
                                Command.of("three", "mpreg.echo", Ref.to("two")))
                        .requestId("full")
                        .correlationId("c1")
                        .timeout(ofSeconds(9))
                        .intermediate(true)
                        .summary(true)
                        .progress(ProgressOptions.on("watch").every(MINUTE).metadata("job", 1))
                        .headers(Headers.NONE.with("colour", "red"))
                        .cacheable(true)
                        .priority(Priority.HIGH)
                        .deadline(TOMORROW)
                        .delivery(Guarantee.AT_LEAST_ONCE);
        RpcRequest sleep = RpcRequest.of(Command.of("one", "mpreg.sleep", 5000)).requestId("nap");
        FunctionHandler taxes =
                call -> {
                    log.got(call.args(), call.kwargs(), call.function(), call.version());
                    log.got(call.requestId(), call.command(), call.headers(), call.timeLeft());
                    call.progress(40.5, "adding");
                    return "gross";
                };
        log.run("register", () -> rpc.register(FunctionSpec.named("plain"), call -> 1).close());
        log.run("register", () -> rpc.register(spec, taxes));
        log.call("call", () -> rpc.call("mpreg.add", 1, 2));
        log.call("call", () -> rpc.call("nobody"));
        log.call("execute", () -> rpc.executeAsync(full));
        log.call("result", () -> rpc.result("full"));
        log.call("result", () -> rpc.result("none"));
        log.call("submit", () -> rpc.submit(sleep));
        log.call("progress", () -> rpc.progress("nap:one"));
        log.call("progress", () -> rpc.progress("none:one"));
        log.call("active", rpc::active);
        log.call("cancel", () -> rpc.cancel("nap"));
        log.call("explain", () -> rpc.explain(full));
        log.call("functions", () -> rpc.functions("taxes"));
        log.call("analytics", rpc::analytics);
        RpcRequest saga =
                RpcRequest.inOrder(
                                Command.of("pay", "mpreg.echo", 5)
                                        .notBefore(Instant.EPOCH)
                                        .compensate(
                                                Compensation.of("mpreg.merge")
                                                        .kwarg("paid", Ref.to("pay"))),
                                Command.of("ship", "mpreg.fail", "no")
                                        .delay(ofMillis(1))
                                        .retry(Retry.attempts(2).backoff(MINUTE).on("MPREG-1003")))
                        .requestId("saga")
                        .onEnd(EndTarget.topic("ends"));
        log.call("submit", () -> rpc.submit(saga));
        log.call("status", () -> rpc.status("saga"));
        log.call("status", () -> rpc.status("none"));
        log.call("workflows", () -> rpc.workflows(WorkflowQuery.all().limit(1)));
        log.call(
                "workflows",
                () ->
                        rpc.workflows(
                                WorkflowQuery.all()
                                        .state(WorkflowState.WAITING)
                                        .onlyStuck()
                                        .after("1_r")));
        log.call("skip", () -> rpc.skip("saga", "pay"));
        log.call("retry", () -> rpc.retry("saga"));
        log.call("result", () -> rpc.result("saga"));
        log.call("decide", () -> rpc.decide("none", Decision.done("pay", 1).forCompensation()));
        log.call(
                "decideAll",
                () ->
                        rpc.decideAll(
                                WorkflowQuery.all().kind("none"),
                                Decision.argument("pay", 1, null)));
        log.call("stages", () -> FlowHost.of(rpc).stages("saga"));
        log.call("stages", () -> FlowHost.of(rpc).stages("none"));
        log.call(
                "checkPlan",
                () -> {
                    FlowHost.of(rpc)
                            .checkPlan(StagePlan.END, new StepTry.Planning(2, 9, List.of("saga")));
                    return true;
                });
        log.call("positions", () -> FlowHost.of(rpc).positions(List.of("saga", "none")));
        recording.compare();
    }

    @Test
    void routes() throws Exception {
        RemoteMpregClient client = start("routes");
        RoutingClient routing = client.routing();
        RoutePolicy full =
                RoutePolicy.of("near", "orders.#")
                        .kinds(RouteKind.QUEUE, RouteKind.PUBSUB)
                        .priorities(Priority.NORMAL, Priority.HIGH)
                        .preferLocal(true)
                        .maxHops(2)
                        .maxLatency(Duration.ofNanos(2_500_000))
                        .maxCost(10)
                        .minReliability(0.5)
                        .order(-3);
        client.queues().create(QueueSpec.named("q"));
        client.queues().bind(QueueBinding.of("q", "orders.#"));
        log.call("put", () -> routing.put(RoutePolicy.of("plain", "a.#")));
        log.call("put", () -> routing.put(RoutePolicy.of("slow", "b").maxLatency(ofMillis(20))));
        log.call("put", () -> routing.put(full));
        log.call("explain", () -> client.explain("orders.new"));
        log.call("explain", () -> client.explain("orders.new", RouteKind.QUEUE));
        log.call("explain", () -> client.explain("orders.new", Guarantee.AT_LEAST_ONCE));
        log.call("policies", routing::policies);
        log.call("statistics", routing::statistics);
        log.call("remove", () -> routing.remove("plain"));
        recording.compare();
    }

    @Test
    void monitor() throws Exception {
        RemoteMpregClient client = start("monitor", "metrics", "cursor");
        MonitorClient monitor = client.monitor();
        EventQuery full =
                EventQuery.all()
                        .system(MpregSystem.QUEUE)
                        .type("queue.*")
                        .topic("#")
                        .success(true)
                        .node("a")
                        .since(Instant.EPOCH)
                        .until(TOMORROW)
                        .limit(5);
        client.queues().create(QueueSpec.builder("q").maxDepth(1).build());
        client.queues().bind(QueueBinding.of("q", "orders.#"));
        client.topics().publish(publication().timeToLive(Duration.ofHours(1)));
        client.rpc().submit(RpcRequest.of(Command.of("one", "mpreg.sleep", 900)).requestId("nap"));
        log.call("active", () -> monitor.active(Optional.empty(), 10));
        log.call("active", () -> monitor.active(Optional.of(MpregSystem.RPC), 1));
        nodes.time().advance(ofSeconds(1));
        log.call("timelineOf", () -> monitor.timelineOf("nap"));
        log.call("timelineOfCorrelation", () -> monitor.timelineOfCorrelation("c1"));
        log.call("timelineOfMessage", () -> monitor.timelineOfMessage(id(0)));
        log.call("search", () -> monitor.search(EventQuery.all().limit(1)));
        log.call("search", () -> monitor.search(full));
        log.call("search", () -> monitor.search(EventQuery.all().cursor("none")));
        log.call("pairs", monitor::pairs);
        log.call("health", monitor::health);
        log.call("metrics", () -> monitor.metrics().get("transport.sessions"));
        log.call("members", monitor::members);
        log.call("requests", () -> monitor.requests(Optional.empty(), 2));
        log.call("requests", () -> monitor.requests(Optional.of("none"), 2));
        nodes.time().advance(Duration.ofMinutes(6));
        log.call("alerts", monitor::alerts);
        recording.compare();
    }

    @Test
    void federation() throws Exception {
        FederationClient federation =
                start(
                                "federation",
                                RecordedNodes.federated(),
                                "framesSent",
                                "bytesSent",
                                "bytesReceived")
                        .federation();
        FederationRule full =
                FederationRule.of("full", "eu.orders.#")
                        .to("c", "b")
                        .kinds(FederationKind.QUEUE, FederationKind.PUBSUB)
                        .priority(-3)
                        .enabled(false)
                        .strategy(HopStrategy.LOWEST_LATENCY)
                        .mapPrefix("eu", "world");
        log.call("put", () -> federation.put(FederationRule.of("plain", "a.#")));
        log.call("put", () -> federation.put(full));
        log.call("rules", federation::rules);
        log.call("status", federation::status);
        log.call("plan", federation::plan);
        log.call("remove", () -> federation.remove("plain"));
        log.run("openBreaker", () -> federation.openBreaker("b"));
        log.run("resetBreaker", () -> federation.resetBreaker("b"));
        recording.compare();
    }

    @Test
    void replicas() throws Exception {
        RemoteMpregClient client = start("replicas", RecordedNodes.clustered(), "id", "term");
        ReplicaClient replicas = client.replicas();
        List<String> target = List.of("a", "b", "d");
        client.queues().create(QueueSpec.builder("orders").replicas(3).build());
        nodes.cluster().orElseThrow().start("d");
        log.call("place", () -> replicas.place("orders", target, Optional.of("a")).isEmpty());
        nodes.time().advance(ofSeconds(10));
        log.call("groups", replicas::groups);
        log.call("place", () -> replicas.place("orders", List.of(), Optional.empty()));
        log.call("rebalance", replicas::rebalance);
        log.call("replace", () -> replicas.replace("b"));
        recording.compare();
    }
}
