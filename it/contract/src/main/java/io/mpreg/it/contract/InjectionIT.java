package io.mpreg.it.contract;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.Correlation;
import io.mpreg.api.Guarantee;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.ProgressOptions;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.ControlTopics;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.it.probe.name.Biller;
import io.mpreg.it.probe.name.Packer;
import io.mpreg.it.probe.name.Sorter;
import io.mpreg.it.probe.name.Texter;
import io.mpreg.it.probe.payload.Cashier;
import io.mpreg.it.probe.region.EarlyWriter;
import io.mpreg.it.probe.stream.Archivist;
import io.mpreg.it.probe.stream.StreamRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The injected client reaches its node in every way, and all four systems work through it. */
@ExtendWith(ArquillianExtension.class)
@RunsOn(SharedNode.PLAIN)
@Tag("smoke")
public class InjectionIT {

    @Deployment(name = "shared", order = 2, testable = false)
    public static WebArchive shared() {
        return Artefacts.shared("shared.war")
                .addPackage(StreamRules.class.getPackage())
                .addPackage(Cashier.class.getPackage())
                .addClasses(
                        Biller.class, EarlyWriter.class, Packer.class, Sorter.class, Texter.class);
    }

    @Deployment(name = "bundled", order = 3, testable = false)
    public static WebArchive bundled() {
        return Artefacts.bundled("bundled.war")
                .addPackage(StreamRules.class.getPackage())
                .addPackage(Cashier.class.getPackage())
                .addClasses(
                        Biller.class, EarlyWriter.class, Packer.class, Sorter.class, Texter.class);
    }

    @Deployment(name = "remote", order = 4, testable = false)
    public static WebArchive remote() {
        return Artefacts.remote("remote.war")
                .addPackage(StreamRules.class.getPackage())
                .addPackage(Cashier.class.getPackage())
                .addClasses(
                        Biller.class, EarlyWriter.class, Packer.class, Sorter.class, Texter.class);
    }

    @Test
    void sharedClasses() throws Exception {
        assertScenario("shared", "SHARED");
    }

    @Test
    void bundledApi() throws Exception {
        assertScenario("bundled", "BRIDGED");
    }

    @Test
    void overWebSocket() throws Exception {
        assertScenario("remote", "REMOTE");
    }

    @Test
    void ordinaryTypesAndSuppliedSettingsWorkWithEveryAttachment() throws Exception {
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            awaitProviders(client, "cashier.echo");
        }
        for (String application : List.of("shared", "bundled", "remote")) {
            assertThat(Node.get("/" + application + "/bill").replace('"', '\''))
                    .as(application)
                    .isEqualTo(
                            "{'currency':'EUR','locale':'de-DE','payments':[{'@type':'Cash'},"
                                    + "{'@type':'Card','expires':'04/2030','token':'t'}]}");
        }
    }

    @Test
    void streamsKeepTheirRulesWithEveryAttachment() throws Exception {
        SoftAssertions softly = new SoftAssertions();
        for (String application : List.of("shared", "bundled", "remote")) {
            for (String rule : StreamRules.ALL.keySet()) {
                softly.assertThat(Node.get("/" + application + "/stream?rule=" + rule))
                        .as("%s in %s", rule, application)
                        .isEqualTo("ok");
            }
        }
        softly.assertAll();
    }

    @Test
    void anAnnotationDeclaresARegionBeforeItsFirstUse() {
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            for (String attachment : List.of("SHARED", "BRIDGED", "REMOTE")) {
                assertThat(timeLeft(client.cache(EarlyWriter.REGION), attachment))
                        .isBetween(Duration.ofHours(1), Duration.ofHours(2));
            }

            CacheClient unused = client.cache(EarlyWriter.UNUSED);
            unused.put("k", 1);
            assertThat(timeLeft(unused, "k")).isGreaterThan(Duration.ofHours(2));
        }
    }

    private static Duration timeLeft(CacheClient region, String key) {
        return region.entry(key).orElseThrow().metadata().timeLeft().orElseThrow();
    }

    @Test
    void anAnnotationDeclaresAStreamAndItsMethodGetsOffsets() {
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            QueueClient queues = client.queues();
            queues.create(QueueSpec.named(Archivist.REPORTS));
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> queues.info(Archivist.STREAM).isPresent());
            assertThat(queues.info(Archivist.STREAM).orElseThrow().settings().retainTime())
                    .contains(Duration.ofDays(2));

            List.of("a", "b").forEach(body -> queues.send(Archivist.STREAM, body));

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () ->
                                    assertThat(queues.browse(Archivist.REPORTS, 10))
                                            .map(report -> report.payload().text())
                                            .containsExactlyInAnyOrder("\"0 a\"", "\"1 b\""));
        }
    }

    @Test
    void aSharedPersistentSubscriberGetsEachPublicationOnceWithEveryAttachment() {
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            QueueClient queues = client.queues();
            queues.create(QueueSpec.named(Biller.REPORTS));
            // A name belongs to its application; the remote one is an anonymous client.
            Supplier<List<String>> names =
                    () ->
                            queues.list().stream()
                                    .filter(
                                            queue ->
                                                    queue.matches(
                                                            "mpreg\\.durable\\..+\\."
                                                                    + Biller.NAME))
                                    .toList();
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(names.get()).hasSize(3));

            List<String> expected = new ArrayList<>();
            for (String order : List.of("a", "b")) {
                client.topics()
                        .publish(
                                Publication.on(Biller.TOPIC)
                                        .payload(order)
                                        .guarantee(Guarantee.AT_LEAST_ONCE));
                List.of("SHARED", "BRIDGED", "REMOTE")
                        .forEach(
                                attachment -> expected.add("\"" + attachment + " " + order + "\""));
            }

            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () -> {
                                assertThat(names.get())
                                        .allMatch(
                                                name ->
                                                        queues.info(name)
                                                                        .orElseThrow()
                                                                        .stats()
                                                                        .depth()
                                                                == 0);
                                assertThat(queues.browse(Biller.REPORTS, 20))
                                        .map(report -> report.payload().text())
                                        .containsExactlyInAnyOrderElementsOf(expected);
                            });
        }
    }

    @Test
    void declaredBindingsAndLimitsAreInForceWithEveryAttachment() {
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            QueueClient queues = client.queues();
            queues.create(QueueSpec.named(Texter.REPORTS));
            // The applications are deployed, so their bindings need no waiting.
            for (String topic : List.of("texts.eu", "texts.us")) {
                assertThat(queues.sendVia(topic, topic).queues())
                        .containsExactlyInAnyOrder(Texter.QUEUE, Texter.COPIES);
            }
            assertThat(queues.sendVia("texts.asia", "other").queues())
                    .containsExactly(Texter.COPIES);

            QueueSettings settings = queues.info(Texter.QUEUE).orElseThrow().settings();
            assertThat(settings.ratePerSecond()).hasValue(12.5);
            assertThat(settings.maxInFlight()).hasValue(2);
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () ->
                                    assertThat(queues.browse(Texter.REPORTS, 20))
                                            .map(report -> report.payload().text())
                                            .containsExactlyInAnyOrder(
                                                    "\"texts.eu\"", "\"texts.us\""));
        }
    }

    @Test
    void aMessageReachesTheMethodOfItsCaseWithEveryAttachment() {
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            QueueClient queues = client.queues();
            queues.create(QueueSpec.named(Sorter.REPORTS));
            await().atMost(Duration.ofSeconds(30))
                    .until(
                            () ->
                                    client.explain(Sorter.EVENTS, RouteKind.PUBSUB)
                                                    .receivers()
                                                    .size()
                                            == 3);
            List<String> calls = new ArrayList<>();
            for (int i = 0; i < 24; i++) {
                boolean placed = i % 4 > 0;
                queues.send(
                        Sorter.EVENTS,
                        QueueMessage.of(placed ? new Sorter.Placed(i) : new Sorter.Cancelled(i))
                                .orderingKey("customer"));
                calls.add((placed ? "\"placed " : "\"cancelled ") + i + "\"");
            }
            Supplier<List<String>> reports =
                    () ->
                            queues.browse(Sorter.REPORTS, 40).stream()
                                    .map(report -> report.payload().text())
                                    .toList();
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertThat(reports.get()).isEqualTo(calls));

            client.topics().publish(Sorter.EVENTS, new Sorter.Placed(1));
            client.topics().publish(Sorter.EVENTS, new Sorter.Cancelled(2));
            List.of("SHARED", "BRIDGED", "REMOTE")
                    .forEach(attachment -> calls.add("\"" + attachment + " heard 2\""));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () ->
                                    assertThat(reports.get())
                                            .containsExactlyInAnyOrderElementsOf(calls));
        }
    }

    @Test
    void aMethodGetsBatchesWithEveryAttachment() {
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            QueueClient queues = client.queues();
            queues.create(QueueSpec.named(Packer.REPORTS));
            List<Packer.Box> boxes = new CopyOnWriteArrayList<>();
            queues.<Packer.Box>consume(
                    ConsumerSpec.of(Packer.REPORTS).autoAck(true),
                    Packer.Box.class,
                    report -> boxes.add(report.body()));
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> queues.info(Packer.ITEMS).isPresent());
            List<Integer> sent = new ArrayList<>();
            Set<String> withBatches = new HashSet<>();
            int rounds = 0;
            // The applications compete, so one may get nothing in a round.
            while (withBatches.size() < 3 && rounds++ < 50) {
                queues.pause(Packer.ITEMS);
                queues.send(Packer.ITEMS, -1);
                for (int i = 0; i < 20; i++) {
                    queues.send(Packer.ITEMS, sent.size());
                    sent.add(sent.size());
                }
                queues.resume(Packer.ITEMS);
                await().atMost(Duration.ofSeconds(30))
                        .untilAsserted(
                                () ->
                                        assertThat(
                                                        boxes.stream()
                                                                .flatMap(
                                                                        box ->
                                                                                box
                                                                                        .items()
                                                                                        .stream()))
                                                .containsExactlyInAnyOrderElementsOf(sent));
                boxes.stream()
                        .filter(box -> box.items().size() > 1)
                        .forEach(box -> withBatches.add(box.attachment()));
            }

            assertThat(withBatches).containsExactlyInAnyOrder("SHARED", "BRIDGED", "REMOTE");
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> queues.deadLetters(Packer.ITEMS, 99).size() == sent.size() / 20);
        }
    }

    @Test
    void annotatedBeansOfEveryApplicationTakePart() throws Exception {
        try (Protocol protocol = Protocol.connect()) {
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () ->
                                    assertThat(twice(protocol))
                                            .as("annotated.twice, provided by three applications")
                                            .isEqualTo(42L));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () ->
                                    assertThat(
                                                    protocol.ok(
                                                                    "publish",
                                                                    Map.of(
                                                                            "topic",
                                                                            "annotated.bean.said",
                                                                            "payload",
                                                                            "hello"))
                                                            .get("matched"))
                                            .isEqualTo(3L));
            protocol.ok(
                    "queue.send",
                    Map.of(
                            "queue",
                            "annotated-work",
                            "payload",
                            Map.of("id", "o7", "price", 1, "lines", List.of())));
        }
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(
                        () -> {
                            List<String> calls = new ArrayList<>();
                            for (String app : List.of("shared", "bundled", "remote")) {
                                String lines = Node.get("/" + app + "/annotated");
                                assertThat(lines).contains("said annotated.bean.said hello");
                                calls.addAll(lines.lines().toList());
                            }
                            assertThat(calls).containsOnlyOnce("work o7");
                        });
    }

    @Test
    void beanMethodsPassOnTheCorrelationIdWithEveryAttachment() {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            client.topics()
                    .subscribe(
                            "relay.out",
                            String.class,
                            m -> seen.add(m.body() + " " + m.headers().correlationId().orElse("")));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () -> {
                                Correlation.run("c1", () -> feedRelays(client));
                                assertThat(seen)
                                        .containsExactlyInAnyOrder(
                                                "subscriber SHARED c1",
                                                "subscriber BRIDGED c1",
                                                "subscriber REMOTE c1",
                                                "consumer SHARED c1",
                                                "consumer BRIDGED c1",
                                                "consumer REMOTE c1");
                            });
        }
    }

    @Test
    void aBeanThatCallsItselfByTopicIsStopped() {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            awaitProviders(client, "annotated.again");
            client.topics()
                    .subscribe(
                            SubscriptionSpec.of(
                                    "circle.seen",
                                    ControlTopics.MONITORING_ALERT.withSecond("call_circle")),
                            Object.class,
                            message -> seen.add(String.valueOf(message.body())));
            client.topics()
                    .publish(
                            Publication.on("circle.ping")
                                    .payload(1)
                                    .guarantee(Guarantee.AT_LEAST_ONCE));
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () ->
                                    assertThat(seen)
                                            .hasSize(11)
                                            .contains("10")
                                            .anyMatch(
                                                    text ->
                                                            text.contains(
                                                                    "circle.ping -> annotated.again -> circle.ping")));
        }
    }

    @Test
    void aCallReportsItsProgressAndItsUsage() {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        try (RemoteMpregClient client = MpregClients.connect(RemoteOptions.to(Node.webSocket()))) {
            awaitProviders(client, "annotated.twice");
            client.topics()
                    .subscribe(
                            "job.command.x.started",
                            Object.class,
                            message -> seen.add(String.valueOf(message.body())));
            RpcRequest request =
                    RpcRequest.of(Command.of("x", "annotated.twice", 1))
                            .summary(true)
                            .progress(ProgressOptions.on("job").metadata("order", 17));
            List<CommandOutcome.Usage> measured = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                RpcResult result = client.rpc().execute(request);
                assertThat(result.successRate()).isEqualTo(100);
                requireNonNull(result.outcomes().get("x")).usage().ifPresent(measured::add);
            }
            assertThat(measured)
                    .isNotEmpty()
                    .allMatch(usage -> usage.allocatedBytes().orElse(0) > 0);
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () ->
                                    assertThat(seen)
                                            .anyMatch(
                                                    text ->
                                                            text.contains("order=17")
                                                                    && text.contains(
                                                                            "estimatedMs")));
        }
    }

    private static void awaitProviders(RemoteMpregClient client, String function) {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> client.explain(function, RouteKind.RPC).receivers().size() == 3);
    }

    /** Releases more messages at once than the consumers' prefetch, so that each gets some. */
    private static void feedRelays(RemoteMpregClient client) {
        client.topics().publish("relay.in", 0);
        client.queues().create(QueueSpec.named("relay"));
        client.queues().pause("relay");
        for (int i = 0; i < 12; i++) {
            client.queues().send("relay", i);
        }
        client.queues().resume("relay");
    }

    private static @Nullable Object twice(Protocol protocol) throws Exception {
        Map<String, Object> reply =
                protocol.ok(
                        "rpc.call",
                        Map.of(
                                "commands",
                                List.of(
                                        Map.of(
                                                "name",
                                                "x",
                                                "function",
                                                "annotated.twice",
                                                "args",
                                                List.of(21)))));
        return requireNonNull((Map<?, ?>) reply.get("results")).get("x");
    }

    private static void assertScenario(String application, String attachment) throws Exception {
        Map<String, Object> seen =
                Node.json("/" + application + "/probe?name=" + application + "Probe");
        Findings.assertRight(seen, application + "Probe", attachment);
    }
}
