package io.mpreg.bench.rpc;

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

/** Latency and throughput of calls to a function that another connection provides. */
public final class CallWorkload implements Workload {

    private static final int PORT = 9280;
    private static final double LATENCY_TARGET = 1.0;
    private static final Map<String, Double> THROUGHPUT_TARGETS = Map.of("nats", 2.0);

    private final Servers servers;
    private final Path root;

    public CallWorkload(Path root) {
        this.root = root;
        this.servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        Product product = Product.of(options.settings().getOrDefault("on", "liberty"));
        int bytes = options.number("bytes", 128);
        List<Variant> ways = Variant.chosen(options, List.of(Variant.WEBSOCKET, Variant.TCP));
        lines.progress("starting " + product.label());
        String streams = options.settings().getOrDefault("streams", "true");
        RunningNode node = start(product, streams);
        try (CallSubjects lineup = new CallSubjects(options, lines, bytes)) {
            ways.forEach(way -> lineup.mpreg(way, node.spec()));
            lineup.nats();
            lineup.vertx(root);
            lineup.rabbitMq(root, servers.fresh("rabbitmq"));
            rounds(options, lines, ways.size(), lineup.subjects());
            print(options, lines, bytes, ways, lineup.subjects());
        } finally {
            servers.stop(node);
        }
    }

    private RunningNode start(Product product, String streams) throws Exception {
        Path folder = servers.folder("rpc");
        return servers.start(
                new NodeSpec(
                        product,
                        "rpc",
                        "a",
                        Servers.freePort(PORT),
                        folder,
                        folder.resolve("data"),
                        Variant.configuration(streams),
                        Set.of(Application.MPREG)));
    }

    private static void rounds(Options options, Lines lines, int own, List<CallSubject> subjects)
            throws Exception {
        boolean quick = options.quick();
        int rounds = options.number("rounds", quick ? 3 : 5);
        int calls = options.number("calls", quick ? 1000 : 5000);
        double seconds = options.seconds("seconds", quick ? 0.7 : 5);
        int callers = options.number("callers", 64);
        lines.progress("warming up");
        for (CallSubject subject : subjects) {
            Callers.latency(subject.callee(), calls);
        }
        // The variants share their code, so they share one warm-up, by turns.
        for (int turn = 0; turn < WarmUp.TURNS; turn++) {
            Callers.throughput(
                    subjects.get(turn % own).callee(),
                    callers,
                    WarmUp.shared(options, own) / WarmUp.TURNS);
        }
        for (CallSubject peer : subjects.subList(own, subjects.size())) {
            Callers.throughput(peer.callee(), callers, WarmUp.seconds(options, peer.name()));
        }
        for (int round = 1; round <= rounds; round++) {
            lines.progress("round " + round + " of " + rounds);
            for (CallSubject subject : subjects) {
                subject.latency().add(Callers.latency(subject.callee(), calls));
                subject.throughput().add(Callers.throughput(subject.callee(), callers, seconds));
            }
        }
    }

    private static void print(
            Options options,
            Lines lines,
            int bytes,
            List<Variant> ways,
            List<CallSubject> subjects) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("on", options.settings().getOrDefault("on", "liberty"));
        settings.put("bytes", bytes);
        settings.put("streams", options.settings().getOrDefault("streams", "true"));
        settings.put("callers", options.number("callers", 64));
        for (int i = 0; i < ways.size(); i++) {
            print(
                    lines,
                    ways.get(i),
                    settings,
                    subjects.get(i),
                    subjects.subList(ways.size(), subjects.size()));
        }
    }

    private static void print(
            Lines lines,
            Variant way,
            Map<String, Object> settings,
            CallSubject mpreg,
            List<CallSubject> peers) {
        String latency = way.metric("latency_p50_us");
        String rate = way.metric("calls_per_s");
        lines.result(latency, mpreg.latency(), settings);
        lines.result(rate, mpreg.throughput(), settings);
        for (CallSubject peer : peers) {
            Map<String, Object> all = new LinkedHashMap<>(settings);
            all.remove("on");
            all.putAll(peer.settings());
            lines.peer(peer.name(), latency, peer.latency(), all);
            lines.peer(peer.name(), rate, peer.throughput(), all);
            lines.ratio(latency, peer.name(), mpreg.latency(), peer.latency(), LATENCY_TARGET);
            lines.ratio(
                    rate,
                    peer.name(),
                    mpreg.throughput(),
                    peer.throughput(),
                    THROUGHPUT_TARGETS.getOrDefault(peer.name(), 1.0));
        }
    }
}
