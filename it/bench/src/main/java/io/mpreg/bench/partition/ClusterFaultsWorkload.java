package io.mpreg.bench.partition;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.Servers;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A check: real servers are killed, stopped, paused and cut, and healed again. After each step
 * members and catalog must agree within ten seconds.
 */
public final class ClusterFaultsWorkload implements Workload {
    private static final int PORT = 9760;
    private static final int NODES = 3;
    private static final int LIMIT_MS = 10_000;

    private final Servers servers;

    public ClusterFaultsWorkload(Path root) {
        servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        String on = options.settings().getOrDefault("on", "mixed");
        String chosen = options.settings().get("faults");
        List<Fault> byDefault = quick ? List.of(Fault.KILL, Fault.CUT) : List.of(Fault.values());
        List<Fault> faults =
                chosen == null ? byDefault : Stream.of(chosen.split(",")).map(Fault::of).toList();
        int rounds = options.number("rounds", quick ? faults.size() : 100);
        int sleep = options.number("sleep", quick ? 0 : 60);
        int seed = options.number("seed", 1);
        Random random = new Random(seed);
        Timings timings = new Timings(lines);
        FaultyCluster cluster = new FaultyCluster(servers);
        try {
            lines.progress("starting " + NODES + " nodes on " + on);
            // The client of a sleeping server is to survive the sleep.
            cluster.start(
                    ClusterSpecs.of(
                            servers,
                            "faulty",
                            on,
                            NODES,
                            options.number("port", PORT),
                            Map.of("mpreg.transport.missed-beats", "1000"),
                            Set.of(Application.MPREG)));
            if (sleep > 0) {
                timings.round("sleep", cluster, Fault.PAUSE, 0, sleep * 1_000L);
            }
            for (int round = 0; round < rounds; round++) {
                Fault fault = faults.get(round % faults.size());
                timings.round(
                        fault.label(),
                        cluster,
                        fault,
                        random.nextInt(NODES),
                        random.nextInt(1_000));
            }
        } finally {
            cluster.stop();
        }
        timings.report(Map.of("on", on, "rounds", rounds, "sleep", sleep, "seed", seed));
    }

    /** The times until agreement, by fault. */
    private static final class Timings {
        private final Lines lines;
        private final Map<String, Series> series = new LinkedHashMap<>();
        private int rounds;
        private int late;

        Timings(Lines lines) {
            this.lines = lines;
        }

        void round(String name, FaultyCluster cluster, Fault fault, int victim, long holdMillis)
                throws Exception {
            OptionalDouble struck = cluster.strike(fault, victim);
            TimeUnit.MILLISECONDS.sleep(holdMillis);
            double healed = cluster.heal(fault, victim);
            struck.ifPresent(millis -> add(name + "_agreed_ms", millis));
            add(name + "_healed_ms", healed);
            lines.progress(
                    String.format(
                            Locale.ROOT,
                            "%d: %s of node %d: %shealed after %.0f ms",
                            ++rounds,
                            name,
                            victim + 1,
                            struck.isPresent()
                                    ? "agreed after " + Math.round(struck.getAsDouble()) + " ms, "
                                    : "",
                            healed));
        }

        private void add(String metric, double millis) {
            series.computeIfAbsent(metric.replace('-', '_'), key -> new Series()).add(millis);
            late += millis > LIMIT_MS ? 1 : 0;
        }

        void report(Map<String, ?> settings) {
            series.forEach((metric, values) -> lines.result(metric, values, settings));
            lines.result("over_10_s", Series.of(late), settings);
            if (late > 0) {
                throw new IllegalStateException(late + " agreements took more than 10 s");
            }
        }
    }
}
