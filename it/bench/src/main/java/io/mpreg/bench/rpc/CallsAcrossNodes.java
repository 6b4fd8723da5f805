package io.mpreg.bench.rpc;

import io.mpreg.bench.Options;
import io.mpreg.bench.Sockets;
import io.mpreg.bench.report.Lines;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Calls to a provider on another node, beside calls on one node and calls in other clusters.
 *
 * <p>Caller and provider are clients, so a call to another node crosses three connections each way.
 * The peers run between two members, which is one.
 */
public final class CallsAcrossNodes {
    private static final String SAME_NODE = "same-node";
    private static final double SAME_NODE_TARGET = 2.0;

    private final Path root;

    public CallsAcrossNodes(Path root) {
        this.root = root;
    }

    /** Measures by turns with the nodes at two URLs. */
    public void measure(String first, String second, Options options, Lines lines)
            throws Exception {
        int bytes = options.number("bytes", 128);
        int callers = options.number("callers", 64);
        boolean quick = options.quick();
        try (CallSubjects lineup = new CallSubjects(options, lines, bytes)) {
            lineup.mpreg("mpreg", "bench.far", first, second);
            lineup.mpreg(SAME_NODE, "bench.near", first, first);
            lineup.vertx(root);
            lineup.hazelcast(root);
            List<CallSubject> subjects = lineup.subjects();
            int calls = options.number("calls", quick ? 500 : 5000);
            lines.progress("calls: warming up");
            for (CallSubject subject : subjects) {
                Callers.latency(subject.callee(), calls);
                Callers.throughput(
                        subject.callee(), callers, options.number("warmup", quick ? 1 : 6));
                Callers.latency(subject.callee(), calls);
            }
            int rounds = options.number("rounds", quick ? 3 : 13);
            for (int round = 1; round <= rounds; round++) {
                lines.progress("calls: round " + round + " of " + rounds);
                for (CallSubject subject : subjects) {
                    subject.latency().add(Callers.latency(subject.callee(), calls));
                    subject.throughput()
                            .add(Callers.throughput(subject.callee(), callers, quick ? 0.2 : 0.5));
                }
            }
            print(
                    lines,
                    subjects,
                    Map.of(
                            "on",
                            options.settings().getOrDefault("on", "liberty"),
                            "over",
                            Sockets.of(options).label(),
                            "bytes",
                            bytes,
                            "callers",
                            callers));
        }
    }

    private static void print(
            Lines lines, List<CallSubject> subjects, Map<String, Object> settings) {
        CallSubject far = subjects.get(0);
        lines.result("latency_p50_us", far.latency(), settings);
        lines.result("calls_per_s", far.throughput(), settings);
        for (CallSubject other : subjects.subList(1, subjects.size())) {
            Map<String, Object> all = new TreeMap<>(settings);
            all.putAll(other.settings());
            lines.peer(other.name(), "latency_p50_us", other.latency(), all);
            lines.peer(other.name(), "calls_per_s", other.throughput(), all);
            lines.ratio(
                    "latency_p50_us",
                    other.name(),
                    far.latency(),
                    other.latency(),
                    other.name().equals(SAME_NODE) ? SAME_NODE_TARGET : 1.0);
        }
    }
}
