package io.mpreg.adapters.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.bench.WebArchive;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.QuickStart;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.bench.server.TestUsers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A secured cluster of Open Liberty and WildFly, with the EAR that the whole build has just made.
 */
class MixedClusterIT {
    private final Servers servers = new Servers(Path.of("../..").toAbsolutePath().normalize());
    private final List<RunningNode> nodes = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        servers.discard(nodes);
    }

    @Test
    @Timeout(400)
    void allSystemsCrossInBothDirectionsUntilOneLeaves(@TempDir Path folder) throws Exception {
        Path war =
                new WebArchive()
                        .type(StartupSender.class.getName())
                        .type(StartupDeclarer.class.getName())
                        // On a busy machine the WAR starts long before the EAR.
                        .text(
                                "classes/META-INF/microprofile-config.properties",
                                "mpreg.client.patience=2m")
                        .writeTo(folder.resolve("early.war"));
        List<NodeSpec> specs =
                ClusterSpecs.of(
                        servers,
                        "mixed",
                        "mixed",
                        2,
                        9740,
                        Map.of(NodeSpec.SECURED, "true"),
                        Set.of(Application.MPREG));
        // The first node takes early declarations by itself, and the second has to defer them.
        specs = List.of(specs.get(0), withoutProvisionalChanges(specs.get(1)));
        for (NodeSpec spec : specs) {
            servers.install(
                    spec,
                    new ServerSetup(Optional.empty(), List.of(), ServerSetup.Profile.LEAN)
                            .withJms(List.of(war)));
        }
        nodes.addAll(servers.run(specs, spec -> QuickStart.brief()));
        for (NodeSpec spec : specs) {
            HttpRequest page =
                    HttpRequest.newBuilder(URI.create(spec.http() + "/mpreg/fabric"))
                            .version(HttpClient.Version.HTTP_1_1)
                            .header("Origin", spec.http())
                            .header("Authorization", TestUsers.authorization())
                            .build();
            assertThat(
                            HttpClient.newHttpClient()
                                    .send(page, HttpResponse.BodyHandlers.ofString())
                                    .body())
                    .startsWith("A web page cannot join");
        }
        NodeProbe.awaitCluster(specs);
        receiveStartupMessages(specs.get(0));
        cross(specs.get(0), specs.get(1));
        cross(specs.get(1), specs.get(0));
        useTicket(specs.get(0), specs.get(1));
        useTicket(specs.get(1), specs.get(0));

        servers.stop(nodes.remove(1));
        try (NodeProbe probe = new NodeProbe(specs.get(0))) {
            while (probe.members().size() > 1) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
            assertThat(probe.members()).containsExactly("mixed1");
        }
    }

    private static NodeSpec withoutProvisionalChanges(NodeSpec spec) {
        Map<String, String> keys = new HashMap<>(spec.settings());
        keys.put("mpreg.cluster.without-majority", "refuse");
        return new NodeSpec(
                spec.product(),
                spec.node(),
                spec.cluster(),
                spec.port(),
                spec.folder(),
                spec.data(),
                keys,
                spec.applications());
    }

    private static void receiveStartupMessages(NodeSpec node) throws Exception {
        try (RemoteMpregClient client = connect(node)) {
            QueueClient queues = client.queues();
            await(
                    "both servers' messages have come",
                    () ->
                            queues.list().contains("started")
                                    && queues.browse("started", 9).size() >= 4);
            assertThat(queues.browse("started", 9))
                    .map(one -> Codecs.plain().<String>decode(one.payload(), String.class))
                    .startsWith("plain")
                    .containsExactlyInAnyOrder("plain", "committed", "plain", "committed");
            await(
                    "both servers' consumers have run",
                    () -> queues.list().contains("heard") && queues.browse("heard", 9).size() >= 6);
            assertThat(queues.browse("heard", 9))
                    .map(one -> Codecs.plain().<String>decode(one.payload(), String.class))
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.of("routed", "published", "sent")
                                    .flatMap(
                                            way ->
                                                    Stream.of(
                                                            "early.mixed1 " + way,
                                                            "early.mixed2 " + way))
                                    .toList());
        }
    }

    private static void useTicket(NodeSpec issuer, NodeSpec other) throws Exception {
        HttpClient page = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(issuer.http() + "/mpreg/api/ticket"))
                        .header("Authorization", TestUsers.authorization())
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
        byte[] answer = page.send(request, HttpResponse.BodyHandlers.ofByteArray()).body();
        String query = "?ticket=" + Fields.of(Json.parse(answer)).text("ticket");
        Function<NodeSpec, WebSocket> connect =
                node ->
                        page.newWebSocketBuilder()
                                .subprotocols("mpreg.v1.json")
                                .buildAsync(
                                        URI.create(node.webSocket() + query),
                                        new WebSocket.Listener() {})
                                .join();
        connect.apply(other).abort();
        for (NodeSpec node : List.of(issuer, other)) {
            assertThatThrownBy(() -> connect.apply(node))
                    .cause()
                    .isInstanceOfSatisfying(
                            WebSocketHandshakeException.class,
                            refusal ->
                                    assertThat(refusal.getResponse().statusCode()).isEqualTo(401));
        }
    }

    private static void cross(NodeSpec from, NodeSpec to) throws Exception {
        // More than the send window and the sockets' buffers hold.
        String large = "x".repeat(6 << 20);
        try (RemoteMpregClient here = connect(from);
                RemoteMpregClient there = connect(to)) {
            CompletableFuture<String> heard = new CompletableFuture<>();
            there.topics()
                    .subscribe("news", String.class, message -> heard.complete(message.body()));
            there.rpc()
                    .register(
                            FunctionSpec.named(to.node()),
                            call -> call.<String>arg(0, String.class).length());
            while (here.rpc().functions(to.node()).isEmpty()) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
            assertThat(here.rpc().call(to.node(), large).as(Integer.class))
                    .isEqualTo(large.length());
            here.topics().publish("news", from.node());
            assertThat(heard.get(1, TimeUnit.MINUTES)).isEqualTo(from.node());
            shareQueue(here, there, from.node(), to.node());
            shareRegion(here.cache(to.node()), there.cache(to.node()));
        }
        RemoteOptions near =
                options(from.webSocket(), to.webSocket()).nearQueue("jobs." + to.node());
        try (RemoteMpregClient client = MpregClients.connect(near)) {
            assertThat(client.node().node()).isEqualTo(to.node());
        }
    }

    private static void shareQueue(
            RemoteMpregClient here, RemoteMpregClient there, String guest, String owner)
            throws Exception {
        String queue = "jobs." + owner;
        there.queues().create(QueueSpec.builder(queue).build());
        await("the queue is known", () -> here.queues().list().contains(queue));
        assertThat(here.queues().info(queue).orElseThrow().leader()).contains(owner);

        CompletableFuture<String> done = new CompletableFuture<>();
        here.queues()
                .consume(
                        queue,
                        String.class,
                        job -> job.ack().thenRun(() -> done.complete(job.body())));
        here.queues().send(queue, QueueMessage.of("print").correlationId(queue));
        assertThat(done.get(1, TimeUnit.MINUTES)).isEqualTo("print");
        await(
                "the timeline covers both nodes",
                () ->
                        there.monitor().timelineOfCorrelation(queue).stream()
                                .map(MonitorEvent::node)
                                .toList()
                                .containsAll(List.of(guest, owner)));
    }

    private static void shareRegion(CacheClient here, CacheClient there) throws Exception {
        // A node may empty a region while the members agree on it.
        await(
                "the entry is stored",
                () -> there.put("price", 1).stored() && there.contains("price"));
        await(
                "the invalidation has arrived",
                () -> {
                    here.invalidate("price");
                    return !there.contains("price");
                });
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.getAsBoolean()) {
            assertThat(end - System.nanoTime()).as("time left until %s", what).isPositive();
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private static RemoteMpregClient connect(NodeSpec node) {
        return MpregClients.connect(options(node.webSocket()));
    }

    private static RemoteOptions options(String... urls) {
        return RemoteOptions.to(urls).basic(TestUsers.ADMIN, TestUsers.PASSWORD);
    }
}
