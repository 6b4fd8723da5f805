package io.mpreg.bench.database;

import static java.util.Objects.requireNonNull;

import io.mpreg.bench.Options;
import io.mpreg.bench.beans.BeanProbe;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.report.Latencies;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The warm-up and the rounds of one cluster. */
final class ShopRounds {
    private static final int WARM_UP_ROUNDS = 6;

    /** The warm-up for each node. */
    private static final int WARM_UP_S = 80;

    private static final int MAX_SENDERS = 24;

    /** The orders a second at which the latency is measured. */
    private static final double CALM_RATE = 100;

    private static final double BATCH_TARGET = 1.5;

    private final Map<Way, BeanProbe> probes;
    private final Map<Way, PeerFacts> peers;
    private final ShopTables tables;
    private final Map<String, Object> settings;
    private final Lines lines;
    private final int rounds;
    private final int senders;
    private final long ms;
    private final long warmUpMs;
    private final Map<Way, Series> rates = new EnumMap<>(Way.class);
    private final Map<Way, Series> medians = new EnumMap<>(Way.class);
    private final Map<Way, Series> tails = new EnumMap<>(Way.class);

    ShopRounds(
            Map<Way, BeanProbe> probes,
            Map<Way, PeerFacts> peers,
            ShopTables tables,
            Options options,
            String on,
            int nodes,
            Lines lines) {
        this.probes = probes;
        this.peers = peers;
        this.tables = tables;
        this.settings = Map.of("on", on, "nodes", nodes);
        this.lines = lines;
        boolean quick = options.quick();
        rounds = options.number("rounds", quick ? 3 : 5, 1000);
        senders = options.number("senders", 16, MAX_SENDERS);
        ms = Math.round(1e3 * options.seconds("seconds", quick ? 0.2 : 3));
        warmUpMs = Math.round(1e3 * options.seconds("warm-up", quick ? 3 : WARM_UP_S * nodes));
    }

    void run() throws IOException, InterruptedException, SQLException {
        warmUp();
        List<Way> order = new ArrayList<>(probes.keySet());
        for (int round = 1; round <= rounds; round++) {
            lines.progress("round " + round);
            for (Way way : order) {
                takeTurn(way);
            }
            Collections.reverse(order);
        }
        tables.audit();
        print("orders_per_s", rates, Way.SINGLE, 1);
        print("batched_per_s", rates, Way.BATCHED, BATCH_TARGET);
        print("latency_p50_us", medians, Way.SINGLE, 1);
        print("latency_p99_us", tails, Way.SINGLE, 1);
        print("sagas_per_s", rates, Way.SAGAS, 1);
    }

    /*
     * On two cores, the JIT compilers of three servers need minutes. They get their time at the calm
     * rate, which also has paths of its own. The other ways share most code with the first of a part.
     */
    private void warmUp() throws IOException, InterruptedException {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            StringBuilder said = new StringBuilder("warming up");
            for (Way way : probes.keySet()) {
                int share = way == Way.SINGLE || way == Way.SAGAS ? 1 : way == Way.FLOOR ? 30 : 6;
                long half = warmUpMs / WARM_UP_ROUNDS / share / 2;
                said.append(", %s %.0f".formatted(way, probe(way).peak(way.part, senders, half)));
                if (way.part == Part.QUEUE) {
                    probe(way).tail(way.part, senders, CALM_RATE, half);
                } else {
                    probe(way).peak(way.part, 1, half);
                }
            }
            lines.progress(said.toString());
        }
    }

    private void takeTurn(Way way) throws IOException, InterruptedException, SQLException {
        tables.vacuum();
        add(rates, way, probe(way).peak(way.part, senders, ms));
        if (way.part == Part.QUEUE && way != Way.BATCHED) {
            tables.vacuum();
            double[] latencies = probe(way).tail(way.part, senders, CALM_RATE, ms);
            add(medians, way, latencies[Latencies.PERCENTILES.indexOf("p50")]);
            add(tails, way, latencies[Latencies.PERCENTILES.indexOf("p99")]);
        }
    }

    private BeanProbe probe(Way way) {
        return requireNonNull(probes.get(way));
    }

    private static void add(Map<Way, Series> metric, Way way, double value) {
        metric.computeIfAbsent(way, first -> new Series()).add(value);
    }

    private void print(String metric, Map<Way, Series> all, Way way, double target) {
        Series own = all.get(way);
        if (own == null) {
            return;
        }
        lines.result(metric, own, settings);
        peers.forEach(
                (peer, facts) -> {
                    if (peer.part == way.part) {
                        Series other = requireNonNull(all.get(peer));
                        lines.peer(peer.subject, metric, other, facts.with(settings));
                        lines.ratio(
                                metric,
                                peer.subject,
                                own,
                                other,
                                peer == Way.FLOOR ? 1 : target,
                                settings);
                    }
                });
    }
}
