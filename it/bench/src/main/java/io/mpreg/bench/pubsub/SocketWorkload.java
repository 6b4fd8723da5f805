package io.mpreg.bench.pubsub;

import static java.util.Objects.requireNonNull;

import io.mpreg.bench.Options;
import io.mpreg.bench.Variant;
import io.mpreg.bench.WarmUp;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Throughput from one publisher through a server to one subscriber ({@code pubsub}) or many ({@code
 * fanout}).
 */
public final class SocketWorkload implements Workload {

    private static final int PORT = 9380;

    private final Servers servers;
    private final String metric;
    private final int connections;
    private final int each;
    private final Map<String, Double> targets;
    private final Path root;

    private SocketWorkload(
            Path root, String metric, int connections, int each, Map<String, Double> targets) {
        this.root = root;
        this.servers = new Servers(root);
        this.metric = metric;
        this.connections = connections;
        this.each = each;
        this.targets = targets;
    }

    /** Returns the workload with one subscriber. */
    public static SocketWorkload pubsub(Path root) {
        return new SocketWorkload(
                root,
                "messages_per_s",
                1,
                1,
                Map.of("nats", 1.0, "artemis", 3.0, "rabbitmq", 10.0));
    }

    /** Returns the workload with a hundred subscribers on ten connections. */
    public static SocketWorkload fanout(Path root) {
        return new SocketWorkload(root, "deliveries_per_s", 10, 10, Map.of("nats", 2.0));
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        Product product = Product.of(options.settings().getOrDefault("on", "liberty"));
        int bytes = options.number("bytes", 128);
        List<Variant> ways =
                Variant.chosen(
                        options,
                        connections == 1
                                ? List.of(Variant.values())
                                : List.of(Variant.WEBSOCKET, Variant.TCP));
        boolean counting = options.choice("counting", "false", "true").equals("true");
        lines.progress("starting " + product.label());
        String streams = options.settings().getOrDefault("streams", "true");
        RunningNode node = start(product, streams);
        try (TopicSubjects lineup = new TopicSubjects(options, lines, bytes, connections, each)) {
            for (Variant way : ways) {
                lineup.mpreg(way, node.spec());
            }
            lineup.nats();
            lineup.redis();
            lineup.artemis(root);
            lineup.rabbitMq(root, servers.fresh("rabbitmq"));
            rounds(options, lines, ways.size(), lineup.contenders());
            print(options, lines, product, bytes, ways, lineup.contenders());
            if (counting) {
                double fastest =
                        lineup.contenders().stream()
                                .limit(ways.size())
                                .mapToDouble(way -> way.rates().median())
                                .max()
                                .orElseThrow();
                CountingCost.print(lines, fastest, bytes);
            }
        } finally {
            servers.stop(node);
        }
    }

    private RunningNode start(Product product, String streams) throws Exception {
        Path folder = servers.folder("pubsub");
        return servers.start(
                new NodeSpec(
                        product,
                        "pubsub",
                        "a",
                        Servers.freePort(PORT),
                        folder,
                        folder.resolve("data"),
                        Variant.configuration(streams),
                        Set.of(Application.MPREG)));
    }

    private static void rounds(Options options, Lines lines, int own, List<TopicSubject> contenders)
            throws Exception {
        boolean quick = options.quick();
        int rounds = options.number("rounds", quick ? 3 : 5);
        double seconds = options.seconds("seconds", quick ? 0.5 : 5);
        lines.progress("warming up");
        // The variants share their code, so they share one warm-up, by turns.
        for (int turn = 0; turn < WarmUp.TURNS; turn++) {
            contenders.get(turn % own).flow().run(WarmUp.shared(options, own) / WarmUp.TURNS);
        }
        for (TopicSubject contender : contenders.subList(own, contenders.size())) {
            contender.flow().run(WarmUp.seconds(options, contender.name()));
        }
        for (int round = 1; round <= rounds; round++) {
            StringBuilder said = new StringBuilder("round " + round + " of " + rounds);
            for (TopicSubject contender : contenders) {
                contender.rates().add(contender.flow().run(seconds));
                said.append(", ").append(contender.name()).append(' ');
                said.append(Math.round(contender.rates().last()));
            }
            lines.progress(said.toString());
        }
    }

    private void print(
            Options options,
            Lines lines,
            Product product,
            int bytes,
            List<Variant> ways,
            List<TopicSubject> contenders) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("on", product.label());
        settings.put("bytes", bytes);
        settings.put("streams", options.settings().getOrDefault("streams", "true"));
        settings.put("subscribers", connections * each);
        settings.put("connections", connections);
        settings.put("window", options.number("window", 2048));
        for (int i = 0; i < ways.size(); i++) {
            print(
                    lines,
                    ways.get(i).metric(metric),
                    settings,
                    contenders.get(i),
                    contenders.subList(ways.size(), contenders.size()));
        }
    }

    private void print(
            Lines lines,
            String metric,
            Map<String, Object> settings,
            TopicSubject mpreg,
            List<TopicSubject> peers) {
        lines.result(metric, mpreg.rates(), settings);
        for (TopicSubject peer : peers) {
            Map<String, Object> all = new LinkedHashMap<>(settings);
            all.remove("on");
            all.putAll(peer.settings());
            lines.peer(peer.name(), metric, peer.rates(), all);
            lines.ratio(metric, peer.name(), mpreg.rates(), peer.rates(), target(peer));
        }
    }

    private double target(TopicSubject peer) {
        return requireNonNull(targets.getOrDefault(peer.name(), targets.get("nats")));
    }
}
