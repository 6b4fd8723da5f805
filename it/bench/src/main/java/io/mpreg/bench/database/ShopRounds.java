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

    /** The most that a stage should cost, in steps. */
    private static final double STAGE_TARGET = 1.25;

    private final Map<ShopWay, BeanProbe> probes;
    private final Map<ShopWay, PeerFacts> peers;
    private final ShopTables tables;
    private final Map<String, Object> settings;
    private final Lines lines;
    private final int rounds;
    private final int senders;
    private final long ms;
    private final long warmUpMs;
    private final Map<ShopWay, Series> rates = new EnumMap<>(ShopWay.class);
    private final Map<ShopWay, Series> medians = new EnumMap<>(ShopWay.class);
    private final Map<ShopWay, Series> tails = new EnumMap<>(ShopWay.class);

    ShopRounds(
            Map<ShopWay, BeanProbe> probes,
            Map<ShopWay, PeerFacts> peers,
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
        List<ShopWay> order = new ArrayList<>(probes.keySet());
        for (int round = 1; round <= rounds; round++) {
            lines.progress("round " + round);
            for (ShopWay way : order) {
                takeTurn(way);
            }
            Collections.reverse(order);
        }
        tables.audit();
        print("orders_per_s", rates, ShopWay.SINGLE, 1);
        print("batched_per_s", rates, ShopWay.BATCHED, BATCH_TARGET);
        print("latency_p50_us", medians, ShopWay.SINGLE, 1);
        print("latency_p99_us", tails, ShopWay.SINGLE, 1);
        print("sagas_per_s", rates, ShopWay.SAGAS, 1);
        print("chains_per_s", rates, ShopWay.STEPS, 1);
        printCost("then_cost", ShopWay.STAGES);
        printCost("repeat_cost", ShopWay.ROUNDS);
    }

    private void printCost(String metric, ShopWay staged) {
        Series own = rates.get(staged);
        if (own != null) {
            lines.ratio(
                    metric,
                    "steps",
                    requireNonNull(rates.get(ShopWay.STEPS)),
                    own,
                    STAGE_TARGET,
                    settings);
        }
    }

    /*
     * On two cores, the JIT compilers of three servers need minutes. They get their time at the calm
     * rate, which also has paths of its own. The other ways share most code with the first of a part.
     */
    private void warmUp() throws IOException, InterruptedException {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            StringBuilder said = new StringBuilder("warming up");
            for (ShopWay way : probes.keySet()) {
                int share =
                        switch (way) {
                            case SINGLE, SAGAS -> 1;
                            case STEPS, STAGES, ROUNDS -> 3;
                            case BATCHED, SCHEDULER, DBOS -> 6;
                            case FLOOR -> 30;
                        };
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

    private void takeTurn(ShopWay way) throws IOException, InterruptedException, SQLException {
        tables.vacuum();
        add(rates, way, probe(way).peak(way.part, senders, ms));
        if (way.part == Part.QUEUE && way != ShopWay.BATCHED) {
            tables.vacuum();
            double[] latencies = probe(way).tail(way.part, senders, CALM_RATE, ms);
            add(medians, way, latencies[Latencies.PERCENTILES.indexOf("p50")]);
            add(tails, way, latencies[Latencies.PERCENTILES.indexOf("p99")]);
        }
    }

    private BeanProbe probe(ShopWay way) {
        return requireNonNull(probes.get(way));
    }

    private static void add(Map<ShopWay, Series> metric, ShopWay way, double value) {
        metric.computeIfAbsent(way, first -> new Series()).add(value);
    }

    private void print(String metric, Map<ShopWay, Series> all, ShopWay way, double target) {
        Series own = all.get(way);
        if (own == null) {
            return;
        }
        lines.result(metric, own, settings);
        peers.forEach(
                (peer, facts) -> {
                    if (peer.group().equals(way.group())) {
                        Series other = requireNonNull(all.get(peer));
                        lines.peer(peer.subject, metric, other, facts.with(settings));
                        lines.ratio(
                                metric,
                                peer.subject,
                                own,
                                other,
                                peer == ShopWay.FLOOR ? 1 : target,
                                settings);
                    }
                });
    }
}
