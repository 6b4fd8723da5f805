package io.mpreg.bench.jcache;

import static io.mpreg.bench.jcache.JCacheProvider.CAFFEINE;
import static io.mpreg.bench.jcache.JCacheProvider.HAZELCAST;
import static io.mpreg.bench.jcache.JCacheProvider.HAZELCAST_NEAR;
import static io.mpreg.bench.jcache.JCacheProvider.INFINISPAN;
import static io.mpreg.bench.jcache.JCacheProvider.MPREG;
import static java.util.Objects.requireNonNull;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The rates of one application of JCache on each provider, on one server and on three. All
 * providers run in the same servers, and take turns.
 */
public final class JCacheWorkload implements Workload {

    private static final int PORT = 9460;
    private static final int WARM_UP_ROUNDS = 4;
    private static final int MAX_THREADS = 128;

    private final Path root;

    public JCacheWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        List<String> parts = options.choices("parts", "single", "cluster");
        Plan plan = Plan.of(options);
        if (parts.contains("single")) {
            compare(1, JCacheProvider.chosen(root, options, lines, CAFFEINE), plan, options, lines);
        }
        if (parts.contains("cluster")) {
            List<JCacheProvider> providers =
                    JCacheProvider.chosen(
                            root, options, lines, HAZELCAST, HAZELCAST_NEAR, INFINISPAN);
            compare(3, providers, plan, options, lines);
        }
    }

    private void compare(
            int nodes, List<JCacheProvider> providers, Plan plan, Options options, Lines lines)
            throws Exception {
        try (ProviderCluster cluster =
                new ProviderCluster(root, options, "jcache", nodes, plan.port(), true)) {
            lines.progress(nodes == 1 ? "starting one server" : "starting " + nodes + " servers");
            List<CacheProbe> probes = start(cluster, providers, lines);
            warmUp(probes, plan.threads(), nodes * plan.warmUpMs(), lines);
            for (CacheOperation operation : CacheOperation.values()) {
                Map<JCacheProvider, Series> rates =
                        takeTurns(probes, operation, plan.threads(), plan.ms(), plan.rounds());
                print(operation, rates, Map.of("nodes", nodes, "threads", plan.threads()), lines);
            }
        }
    }

    private List<CacheProbe> start(
            ProviderCluster cluster, List<JCacheProvider> providers, Lines lines) throws Exception {
        List<CacheProbe> probes =
                providers.stream().map(each -> new CacheProbe(each, cluster.specs())).toList();
        Path folder = new Servers(root).fresh("jcache");
        List<Path> wars = new ArrayList<>();
        for (CacheProbe probe : probes) {
            wars.add(probe.pack(root, folder));
        }
        cluster.install(wars, false);
        cluster.start();
        for (CacheProbe probe : probes) {
            lines.progress("filling the caches of " + probe.provider().label());
            probe.fill();
        }
        return probes;
    }

    private static void warmUp(List<CacheProbe> probes, int threads, long ms, Lines lines)
            throws Exception {
        long turn = ms / WARM_UP_ROUNDS / CacheOperation.values().length / probes.size();
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            // Under the full load the JIT compiler gets only a small share of a processor.
            int some = round < WARM_UP_ROUNDS - 1 ? 1 : threads;
            for (CacheOperation operation : CacheOperation.values()) {
                StringBuilder said = new StringBuilder("warming up " + operation.metric());
                takeTurns(probes, operation, some, turn, 1)
                        .forEach(
                                (provider, rate) ->
                                        said.append(
                                                ", %s %.0f"
                                                        .formatted(provider.label(), rate.last())));
                lines.progress(said.toString());
            }
        }
    }

    private static Map<JCacheProvider, Series> takeTurns(
            List<CacheProbe> probes, CacheOperation operation, int threads, long ms, int rounds)
            throws Exception {
        Map<JCacheProvider, Series> rates = new EnumMap<>(JCacheProvider.class);
        List<CacheProbe> order = new ArrayList<>(probes);
        order.removeIf(probe -> !probe.measures(operation));
        for (int round = 0; round < rounds; round++) {
            for (CacheProbe probe : order) {
                rates.computeIfAbsent(probe.provider(), first -> new Series())
                        .add(probe.rate(operation, threads, ms));
            }
            Collections.reverse(order);
        }
        return rates;
    }

    private void print(
            CacheOperation operation,
            Map<JCacheProvider, Series> rates,
            Map<String, ?> settings,
            Lines lines)
            throws IOException {
        for (Map.Entry<JCacheProvider, Series> rate : rates.entrySet()) {
            JCacheProvider provider = rate.getKey();
            provider.print(root, lines, operation.metric(), rate.getValue(), settings);
            if (provider != MPREG) {
                lines.ratio(
                        operation.metric(),
                        provider.label(),
                        requireNonNull(rates.get(MPREG)),
                        rate.getValue(),
                        operation.writes() ? 1 : target(provider),
                        settings);
            }
        }
    }

    private static double target(JCacheProvider peer) {
        return switch (peer) {
            case CAFFEINE -> 0.5;
            case HAZELCAST, INFINISPAN -> 2;
            case HAZELCAST_NEAR, MPREG -> 1;
        };
    }

    /**
     * The settings of a run.
     *
     * @param warmUpMs the warm-up for each server
     */
    private record Plan(int rounds, long ms, long warmUpMs, int threads, int port) {

        static Plan of(Options options) {
            boolean quick = options.quick();
            return new Plan(
                    options.number("rounds", quick ? 3 : 5, 1000),
                    Math.round(1e3 * options.seconds("seconds", quick ? 0.1 : 0.6)),
                    Math.round(1e3 * options.seconds("warm-up", quick ? 2 : 30)),
                    options.number("threads", 4, MAX_THREADS),
                    options.number("port", PORT));
        }
    }
}
