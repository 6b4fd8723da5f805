package io.mpreg.bench.queue;

import io.mpreg.bench.Options;
import io.mpreg.bench.WarmUp;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.Product;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Durable messages from one producer to one consumer that acknowledges each: within a process and
 * over connections.
 */
public final class QueueWorkload implements Workload {

    private final Path root;

    public QueueWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        Product product = Product.of(options.settings().getOrDefault("on", "liberty"));
        List<String> ways = options.choices("ways", QueueSubject.IN_VM, QueueSubject.SOCKET);
        boolean inVm = ways.contains(QueueSubject.IN_VM);
        boolean socket = ways.contains(QueueSubject.SOCKET);
        boolean http = options.choice("http", "false", "true").equals("true") && socket;
        int bytes = options.number("bytes", 1024);
        int inFlight = options.number("in-flight", 512);
        try (QueueSubjects line = new QueueSubjects(root, lines, bytes, inFlight)) {
            if (inVm) {
                line.node();
            }
            if (socket) {
                line.server(product, http);
            }
            if (options.measures("artemis")) {
                line.artemis(inVm, socket);
            }
            if (socket && options.measures("nats")) {
                line.jetStream();
            }
            if (socket && options.measures("rabbitmq")) {
                line.rabbitMq(1);
            }
            int rounds = options.number("rounds", quick ? 3 : 5);
            // In one process there is half as much code to compile.
            ToDoubleFunction<QueueSubject> warmUp =
                    one ->
                            quick && one.way().equals(QueueSubject.IN_VM)
                                    ? options.seconds("warm-up", 4)
                                    : WarmUp.seconds(options, one.name());
            double seconds = options.seconds("seconds", quick ? 0.5 : 5);
            rounds(lines, line.contenders(), warmUp, seconds, rounds);
            Map<String, Object> settings = new LinkedHashMap<>();
            settings.put("bytes", bytes);
            settings.put("inFlight", inFlight);
            settings.put("on", product.label());
            print(lines, line.contenders(), settings, QueueWorkload::target);
            if (http) {
                lines.ratio(
                        "messages_per_s",
                        "websocket",
                        line.rates(QueueSubject.HTTP),
                        line.rates(QueueSubject.SOCKET),
                        0.5,
                        Map.of("way", QueueSubject.HTTP));
            }
        }
    }

    static void rounds(
            Lines lines,
            List<QueueSubject> contenders,
            ToDoubleFunction<QueueSubject> warmUp,
            double seconds,
            int rounds)
            throws Exception {
        lines.progress("warming up");
        for (QueueSubject contender : contenders) {
            contender.stream().run(warmUp.applyAsDouble(contender));
        }
        for (int round = 1; round <= rounds; round++) {
            StringBuilder said = new StringBuilder("round " + round + " of " + rounds);
            for (QueueSubject one : contenders) {
                one.rates().add(one.stream().run(seconds));
                said.append(", ").append(one.name()).append(' ').append(one.way()).append(' ');
                said.append(Math.round(one.rates().last()));
            }
            lines.progress(said.toString());
        }
    }

    static void print(
            Lines lines,
            List<QueueSubject> contenders,
            Map<String, Object> settings,
            ToDoubleFunction<QueueSubject> target) {
        for (QueueSubject mpreg : contenders.stream().filter(QueueSubject::isMpreg).toList()) {
            lines.result("messages_per_s", mpreg.rates(), described(mpreg, mpreg.way(), settings));
            String beside =
                    mpreg.way().equals(QueueSubject.DEFAULTS) ? QueueSubject.SOCKET : mpreg.way();
            for (QueueSubject peer : contenders) {
                if (!peer.isMpreg() && peer.way().equals(beside)) {
                    lines.peer(
                            peer.name(),
                            "messages_per_s",
                            peer.rates(),
                            described(peer, mpreg.way(), settings));
                    lines.ratio(
                            "messages_per_s",
                            peer.name(),
                            mpreg.rates(),
                            peer.rates(),
                            target.applyAsDouble(peer),
                            Map.of("way", mpreg.way(), "guarantee", peer.guarantee()));
                }
            }
        }
    }

    private static Map<String, Object> described(
            QueueSubject one, String way, Map<String, Object> settings) {
        Map<String, Object> all = new LinkedHashMap<>(settings);
        all.put("way", way);
        all.put("guarantee", one.guarantee());
        all.putAll(one.settings());
        return all;
    }

    private static double target(QueueSubject peer) {
        if (peer.name().equals("artemis")) {
            return peer.way().equals(QueueSubject.IN_VM) ? 4 : 2;
        }
        return peer.name().equals("rabbitmq") ? 4 : 1;
    }
}
