package io.mpreg.bench.beans;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.bench.Options;
import io.mpreg.bench.WebArchive;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.rig.ProxyNetwork;
import io.mpreg.faults.transactions.Polling;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The consumers that block, compute, or are a round trip of 1 ms away from their queue. Each turn
 * fills a paused queue, and times its draining. The application is on the second of two nodes.
 */
final class ConsumerParts implements AutoCloseable {

    static final List<String> NAMES = List.of("blocking", "computing", "distant");

    private static final int PORT = 9480;
    private static final Duration ONE_WAY = Duration.ofNanos(500_000);
    private static final int WARM_UP_ROUNDS = 4;
    private static final int IN_FLIGHT = 1000;
    private static final int IDLE_REQUESTS = 1000;

    /** The pause between two requests to the application, which also find the end of a turn. */
    private static final long POLL_MS = 2;

    private static final Map<String, Integer> MESSAGES =
            Map.of("blocking", 2000, "computing", 1000, "distant", 50_000);

    private final Path root;
    private final Options options;
    private final Servers servers;
    private final ProxyNetwork network = new ProxyNetwork();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<RunningNode> nodes = new ArrayList<>();

    private long sent;

    /** The outcome of one turn. */
    private record Turn(double perSecond, double httpP99Ms, long threads) {}

    ConsumerParts(Path root, Options options) {
        this.root = root;
        this.options = options;
        this.servers = new Servers(root);
    }

    void measure(List<String> parts, Lines lines) throws Exception {
        lines.progress("starting two servers, 1 ms apart");
        start();
        Map<String, String> settings = Map.of("on", nodes.get(1).spec().product().label());
        int rounds = options.number("rounds", options.quick() ? 3 : 5, 1000);
        for (String part : parts) {
            lines.progress(part);
            Series rate = new Series();
            Series busy = new Series();
            Series idle = new Series();
            Series threads = new Series();
            try (RemoteMpregClient owner =
                    MpregClients.connect(
                            RemoteOptions.to(
                                    nodes.get(part.equals("distant") ? 0 : 1)
                                            .spec()
                                            .webSocket()))) {
                for (int round = options.quick() ? -1 : -WARM_UP_ROUNDS; round < rounds; round++) {
                    double idleP99 = part.equals("blocking") ? idleP99() : 0;
                    Turn turn = turn(owner.queues(), part);
                    if (round >= 0) {
                        rate.add(turn.perSecond());
                        busy.add(turn.httpP99Ms());
                        idle.add(idleP99);
                        threads.add((double) turn.threads());
                    }
                }
            }
            lines.result(part + "_per_s", rate, settings);
            lines.result(part + "_threads", threads, settings);
            if (part.equals("blocking")) {
                lines.result("blocking_http_p99_ms", busy, settings);
                lines.result("blocking_http_p99_over_idle", busy.over(idle), settings);
            }
            // The threads of this part end.
            TimeUnit.SECONDS.sleep(2);
        }
    }

    /* The application comes last, so that the first node owns the distant queue. */
    private void start() throws Exception {
        Path folder = servers.fresh("consumers");
        Path war =
                new WebArchive()
                        .text(
                                "web.xml",
                                "<web-app xmlns='https://jakarta.ee/xml/ns/jakartaee' version='6.0'/>")
                        .writeTo(folder.resolve("consumers.war"));
        List<NodeSpec> specs =
                behindProxies(
                        ClusterSpecs.of(
                                servers,
                                "consumers",
                                options.choice("on", "liberty", "wildfly"),
                                2,
                                options.number("port", PORT),
                                Map.of(),
                                Set.of(Application.MPREG)));
        for (NodeSpec spec : specs) {
            servers.install(
                    spec,
                    new ServerSetup(Optional.empty(), List.of(war), ServerSetup.Profile.STANDARD));
        }
        nodes.addAll(servers.run(specs, spec -> List.of("-Xms512m")));
        NodeProbe.awaitCluster(specs);
        try (RemoteMpregClient first =
                MpregClients.connect(RemoteOptions.to(specs.get(0).webSocket()))) {
            first.queues().create(QueueSpec.named("distant"));
            String structure = "jboss-deployment-structure.xml";
            new WebArchive()
                    .typesOf(root, ConsumerParts.class.getPackageName() + ".consumers")
                    .file(structure, root.resolve("it/sample/src/main/webapp/WEB-INF/" + structure))
                    .writeTo(war);
            servers.replaceApplication(specs.get(1), war);
            Polling.until(
                    "consumers.war",
                    () -> first.queues().list().containsAll(NAMES) && get("").statusCode() == 200);
        }
    }

    private List<NodeSpec> behindProxies(List<NodeSpec> specs) throws IOException {
        network.delay(ONE_WAY);
        List<String> urls = new ArrayList<>();
        for (NodeSpec spec : specs) {
            urls.add(ClusterSpecs.url(network.link("member", spec.node(), spec.port()).port()));
        }
        List<NodeSpec> delayed = new ArrayList<>();
        for (NodeSpec spec : specs) {
            Map<String, String> keys = new HashMap<>(spec.settings());
            keys.put("mpreg.cluster.seeds", String.join(",", urls));
            keys.put("mpreg.cluster.url", urls.get(delayed.size()));
            delayed.add(
                    new NodeSpec(
                            spec.product(),
                            spec.node(),
                            spec.cluster(),
                            spec.port(),
                            spec.folder(),
                            spec.data(),
                            keys,
                            spec.applications()));
        }
        return delayed;
    }

    private Turn turn(QueueClient queues, String queue) throws Exception {
        int messages = requireNonNull(MESSAGES.get(queue)) / (options.quick() ? 4 : 1);
        queues.pause(queue);
        List<CompletableFuture<?>> open = new ArrayList<>();
        for (int i = 1; i <= messages; i++) {
            open.add(queues.sendAsync(queue, QueueMessage.of(sent++)).toCompletableFuture());
            if (open.size() == IN_FLIGHT || i == messages) {
                open.forEach(CompletableFuture::join);
                open.clear();
            }
        }
        List<Double> times = new ArrayList<>();
        long begun = System.nanoTime();
        queues.resume(queue);
        long[] counts = timed(times);
        while (counts[0] < sent) {
            if (System.nanoTime() - begun > TimeUnit.MINUTES.toNanos(3)) {
                throw new IOException(
                        (sent - counts[0]) + " messages of queue " + queue + " have not arrived");
            }
            counts = timed(times);
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        if (counts[0] > sent || counts[1] > 0) {
            throw new IOException("queue " + queue + " has repeated or reordered messages");
        }
        return new Turn(messages / seconds, p99(times), counts("?threads")[2]);
    }

    private double idleP99() throws IOException, InterruptedException {
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < IDLE_REQUESTS / (options.quick() ? 4 : 1); i++) {
            timed(times);
        }
        return p99(times);
    }

    private long[] timed(List<Double> millis) throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(POLL_MS);
        long begun = System.nanoTime();
        long[] counts = counts("");
        millis.add((System.nanoTime() - begun) / 1e6);
        return counts;
    }

    private static double p99(List<Double> times) {
        return times.stream().sorted().toList().get(times.size() * 99 / 100);
    }

    private long[] counts(String query) throws IOException, InterruptedException {
        return Stream.of(get(query).body().split(" ", -1)).mapToLong(Long::parseLong).toArray();
    }

    private HttpResponse<String> get(String query) throws IOException, InterruptedException {
        URI counts = URI.create(nodes.get(1).spec().http() + "/consumers/counts" + query);
        return http.send(
                HttpRequest.newBuilder(counts).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() throws IOException {
        servers.discard(nodes);
        network.close();
    }
}
