package io.mpreg.bench.pubsub;

import io.mpreg.bench.Options;
import io.mpreg.bench.Sockets;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Servers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Throughput over a link and the latency that it adds, beside a NATS leaf node and a RabbitMQ
 * shovel. Nothing is stored or acknowledged by any of them.
 */
public final class TopicsAcrossClusters {

    private static final String RATE = "messages_per_s";
    private static final String ADDED = "p50_added_ms";

    private final Path root;

    /** A broker with a subscriber behind its link and one before it. */
    private record Hop(TopicSubject far, TopicSubject near, Series added) {}

    public TopicsAcrossClusters(Path root) {
        this.root = root;
    }

    /** Measures by turns with the nodes at two URLs, between which {@code far.#} crosses. */
    public void measure(String first, String second, Options options, Lines lines)
            throws Exception {
        int bytes = options.number("bytes", 128);
        try (TopicSubjects lineup = new TopicSubjects(options, lines, bytes, 1, 1)) {
            lineup.mpreg("mpreg", first, second, "far");
            lineup.mpreg("mpreg", first, first, "near");
            Path folder = new Servers(root).fresh("federation-peers");
            lineup.natsLeaf(folder);
            lineup.rabbitShovel(root, folder);
            List<TopicSubject> all = lineup.contenders();
            List<Hop> hops = new ArrayList<>();
            for (int i = 0; i < all.size(); i += 2) {
                all.get(i).flow().awaitRoute();
                hops.add(new Hop(all.get(i), all.get(i + 1), new Series()));
            }
            rounds(hops, options, lines);
            Hop own = hops.get(0);
            Map<String, Object> settings =
                    Map.of(
                            "on",
                            options.settings().getOrDefault("on", "liberty"),
                            "over",
                            Sockets.of(options).label(),
                            "bytes",
                            bytes);
            lines.result(RATE, own.far().rates(), settings);
            lines.result(ADDED, own.added(), settings);
            for (Hop peer : hops.subList(1, hops.size())) {
                lines.peer(peer.far().name(), RATE, peer.far().rates(), peer.far().settings());
                lines.peer(peer.far().name(), ADDED, peer.added(), peer.far().settings());
                lines.ratio(RATE, peer.far().name(), own.far().rates(), peer.far().rates(), 1.0);
            }
        }
    }

    private static void rounds(List<Hop> hops, Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        int samples = options.number("samples", quick ? 100 : 2_000);
        lines.progress("warming up");
        for (Hop hop : hops) {
            double seconds = options.number("warmup", quick ? 2 : 16);
            hop.near().flow().run(seconds / 4);
            hop.far().flow().run(seconds);
            hop.far().flow().medianLatency(5 * samples);
        }
        int rounds = options.number("rounds", quick ? 3 : 9);
        for (int round = 1; round <= rounds; round++) {
            for (Hop hop : hops) {
                hop.far()
                        .rates()
                        .add(hop.far().flow().run(options.seconds("seconds", quick ? 0.4 : 1)));
                hop.added()
                        .add(
                                hop.far().flow().medianLatency(samples)
                                        - hop.near().flow().medianLatency(samples));
            }
            lines.progress("round " + round + " of " + rounds);
        }
    }
}
