package io.mpreg.faults.cluster;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A check: real servers are killed, stopped, paused and cut, and healed again. After each step
 * members and catalog must agree within ten seconds.
 */
public final class ClusterFaultsWorkload implements Workload {
    private static final int LIMIT_MS = 10_000;

    private final Path root;

    public ClusterFaultsWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        // The client of a sleeping server is to survive the sleep.
        RigPlan plan =
                RigPlan.of("faulty", options).withDefault("mpreg.transport.missed-beats", "1000");
        String chosen = options.settings().get("faults");
        List<Fault> possible = Stream.of(Fault.values()).filter(one -> one.fits(plan)).toList();
        List<Fault> byDefault = quick ? List.of(Fault.KILL, Fault.CUT) : possible;
        List<Fault> faults = chosen == null ? byDefault : Fault.parse(chosen, possible);
        int rounds = options.number("rounds", quick ? faults.size() : 100);
        int sleep = options.number("sleep", quick ? 0 : 60);
        int seed = options.number("seed", 1);
        boolean timed = options.choice("timed", "true", "false").equals("true");
        Random random = new Random(seed);
        Timings timings = new Timings(lines);
        try (Rig rig = new Rig(root, plan)) {
            lines.progress("starting " + plan.nodes() + " nodes on " + plan.on());
            CatalogAgreement cluster = new CatalogAgreement(rig);
            cluster.start();
            if (sleep > 0) {
                timings.round("sleep", cluster, Fault.PAUSE, rig.nodes().get(0), sleep * 1_000L);
            }
            for (int round = 0; round < rounds; round++) {
                Fault fault = faults.get(round % faults.size());
                timings.round(
                        fault.label(),
                        cluster,
                        fault,
                        rig.nodes().get(random.nextInt(plan.nodes())),
                        random.nextInt(1_000));
            }
        }
        timings.report(
                timed, Map.of("on", plan.on(), "rounds", rounds, "sleep", sleep, "seed", seed));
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

        void round(
                String name, CatalogAgreement cluster, Fault fault, RigNode victim, long holdMillis)
                throws Exception {
            OptionalDouble struck = cluster.strike(fault, victim);
            TimeUnit.MILLISECONDS.sleep(holdMillis);
            double healed = cluster.heal(fault, victim);
            struck.ifPresent(millis -> add(name + "_agreed_ms", millis));
            add(name + "_healed_ms", healed);
            lines.progress(
                    String.format(
                            Locale.ROOT,
                            "%d: %s of %s: %shealed after %.0f ms",
                            ++rounds,
                            name,
                            victim,
                            struck.isPresent()
                                    ? "agreed after " + Math.round(struck.getAsDouble()) + " ms, "
                                    : "",
                            healed));
        }

        private void add(String metric, double millis) {
            series.computeIfAbsent(metric.replace('-', '_'), key -> new Series()).add(millis);
            late += millis > LIMIT_MS ? 1 : 0;
        }

        void report(boolean timed, Map<String, ?> settings) {
            series.forEach((metric, values) -> lines.result(metric, values, settings));
            lines.result("over_10_s", Series.of(late), settings);
            if (timed && late > 0) {
                throw new IllegalStateException(late + " agreements took more than 10 s");
            }
        }
    }
}
