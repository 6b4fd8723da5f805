package io.mpreg.bench.reactive;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.WebArchive;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The rates of one application through the connector of Reactive Messaging and through the plain
 * API, with the same guarantees. Both ways run in one server, and take turns.
 */
public final class ReactiveWorkload implements Workload {

    private static final double TARGET = 0.8;
    private static final int PORT = 9690;
    private static final String API = "api";
    private static final String CHANNEL = "channel";

    private final Path root;

    public ReactiveWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        List<String> parts = options.choices("parts", "send", "consume", "process", "topic");
        int rounds = options.number("rounds", options.quick() ? 3 : 7);
        int messages = options.number("messages", options.quick() ? 5_000 : 50_000);
        int bytes = options.number("bytes", 128);
        if (rounds < 1 || messages < 1 || bytes < 0) {
            throw new UsageException("rounds and messages begin at 1, and bytes at 0");
        }
        long warmUpNanos = Math.round(1e9 * options.seconds("warm-up", options.quick() ? 4 : 60));
        Servers servers = new Servers(root);
        NodeSpec spec = install(servers, options, messages);
        RunningNode node = servers.run(spec, List.of());
        try {
            Probe probe = new Probe(spec, bytes);
            lines.progress("warming up");
            long start = System.nanoTime();
            do {
                for (String part : parts) {
                    probe.rate(API, part, Math.min(messages, 5_000));
                    probe.rate(CHANNEL, part, Math.min(messages, 5_000));
                }
            } while (System.nanoTime() - start < warmUpNanos);
            Map<String, Object> settings =
                    Map.of("on", spec.product().label(), "bytes", bytes, "messages", messages);
            for (String part : parts) {
                lines.progress(part);
                compare(probe, part, rounds, messages, lines, settings);
            }
        } finally {
            servers.stop(node);
        }
    }

    private static void compare(
            Probe probe,
            String part,
            int rounds,
            int messages,
            Lines lines,
            Map<String, Object> settings)
            throws IOException, InterruptedException {
        Series channel = new Series();
        Series api = new Series();
        for (int turn = 0; turn < 2 * rounds; turn++) {
            boolean plain = turn % 4 == 0 || turn % 4 == 3;
            (plain ? api : channel).add(probe.rate(plain ? API : CHANNEL, part, messages));
        }
        String metric = part + "_messages_per_s";
        lines.result(metric, channel, settings);
        lines.peer(API, metric, api, settings);
        lines.ratio(metric, API, channel, api, TARGET, settings);
    }

    private NodeSpec install(Servers servers, Options options, int messages) throws IOException {
        Product product = Product.of(options.settings().getOrDefault("on", "liberty"));
        Path folder = servers.folder("reactive-" + product.label());
        Map<String, String> keys = new TreeMap<>(options.settings());
        keys.keySet().removeIf(key -> !key.startsWith("mpreg."));
        keys.putIfAbsent("mpreg.queue.max-depth", String.valueOf(messages + 100_000L));
        NodeSpec spec =
                new NodeSpec(
                        product,
                        "reactive",
                        "a",
                        Servers.freePort(options.number("port", PORT)),
                        folder,
                        folder.resolve("data"),
                        keys,
                        Set.of(Application.MPREG));
        Path war =
                new WebArchive()
                        .typesOf(root, getClass().getPackageName() + ".probe")
                        .text("classes/META-INF/microprofile-config.properties", configuration())
                        .writeTo(servers.fresh("reactive").resolve("reactive.war"));
        servers.install(
                spec,
                new ServerSetup(Optional.empty(), List.of(), ServerSetup.Profile.STANDARD)
                        .withJms(List.of(war)));
        return spec;
    }

    private static String configuration() {
        return channel("outgoing.send", "queue=channel.send")
                + channel("incoming.consume", "queue=channel.consume")
                + channel("incoming.process", "queue=channel.process")
                + channel("outgoing.processed", "queue=channel.processed")
                + channel("outgoing.publish", "topic=channel.topic")
                + channel("incoming.topic", "topic=channel.topic");
    }

    private static String channel(String name, String attribute) {
        return "mp.messaging.%1$s.connector=mpreg\nmp.messaging.%1$s.%2$s\n"
                .formatted(name, attribute);
    }

    /** The client of the application. */
    private static final class Probe {
        private final HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final NodeSpec server;
        private final int bytes;

        Probe(NodeSpec server, int bytes) {
            this.server = server;
            this.bytes = bytes;
        }

        double rate(String way, String part, int messages)
                throws IOException, InterruptedException {
            URI uri =
                    URI.create(
                            "%s/reactive/round?way=%s&part=%s&messages=%s&bytes=%s"
                                    .formatted(server.http(), way, part, messages, bytes));
            HttpResponse<String> response =
                    http.send(
                            HttpRequest.newBuilder(uri)
                                    .POST(HttpRequest.BodyPublishers.noBody())
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException(
                        "%s failed, see %s: %s".formatted(uri, server.folder(), response.body()));
            }
            return messages / Double.parseDouble(response.body());
        }
    }
}
