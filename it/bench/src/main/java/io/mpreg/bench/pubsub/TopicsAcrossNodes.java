package io.mpreg.bench.pubsub;

import io.mpreg.bench.Options;
import io.mpreg.bench.Sockets;
import io.mpreg.bench.report.Lines;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Throughput from a publisher on one node to a subscriber on another, beside that on one node and
 * in other clusters.
 */
public final class TopicsAcrossNodes {
    private static final String METRIC = "messages_per_s";
    private static final String SAME_NODE = "same-node";
    private static final double SAME_NODE_TARGET = 0.5;

    private final Path root;

    public TopicsAcrossNodes(Path root) {
        this.root = root;
    }

    /** Measures by turns with the nodes at two URLs. */
    public void measure(String first, String second, Options options, Lines lines)
            throws Exception {
        int bytes = options.number("bytes", 128);
        try (TopicSubjects lineup = new TopicSubjects(options, lines, bytes, 1, 1)) {
            lineup.mpreg("mpreg", first, second, "far");
            lineup.mpreg(SAME_NODE, first, first, "near");
            lineup.fromMaven("hazelcast", () -> TopicPeer.hazelcast(root));
            lineup.fromMaven("artemis", () -> TopicPeer.artemisCluster(root));
            for (TopicSubject subject : lineup.contenders()) {
                subject.flow().awaitRoute();
            }
            rounds(options, lines, lineup.contenders());
            print(
                    lines,
                    lineup.contenders(),
                    Map.of(
                            "on",
                            options.settings().getOrDefault("on", "liberty"),
                            "over",
                            Sockets.of(options).label(),
                            "bytes",
                            bytes,
                            "window",
                            options.number("window", 2048)));
        }
    }

    private static void rounds(Options options, Lines lines, List<TopicSubject> subjects)
            throws Exception {
        boolean quick = options.quick();
        lines.progress("topics: warming up");
        // Twice, because each subject makes the JIT compiler redo code that they share.
        for (int pass = 0; pass < 2; pass++) {
            for (TopicSubject subject : subjects) {
                subject.flow().run(options.number("warmup", quick ? 2 : 14) / 2.0);
            }
        }
        int rounds = options.number("rounds", quick ? 3 : 9);
        for (int round = 1; round <= rounds; round++) {
            StringBuilder said = new StringBuilder("topics: round " + round + " of " + rounds);
            for (TopicSubject subject : subjects) {
                subject.rates()
                        .add(subject.flow().run(options.seconds("seconds", quick ? 0.4 : 1)));
                said.append(", " + subject.name() + " " + Math.round(subject.rates().last()));
            }
            lines.progress(said.toString());
        }
    }

    private static void print(
            Lines lines, List<TopicSubject> subjects, Map<String, Object> settings) {
        TopicSubject far = subjects.get(0);
        lines.result(METRIC, far.rates(), settings);
        for (TopicSubject other : subjects.subList(1, subjects.size())) {
            Map<String, Object> all = new TreeMap<>(settings);
            all.putAll(other.settings());
            lines.peer(other.name(), METRIC, other.rates(), all);
            lines.ratio(
                    METRIC,
                    other.name(),
                    far.rates(),
                    other.rates(),
                    other.name().equals(SAME_NODE) ? SAME_NODE_TARGET : 1.2);
        }
    }
}
