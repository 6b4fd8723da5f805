package io.mpreg.bench.cache;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.CacheLoader;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * The cache of three nodes: the delay of an invalidation, the cost of reads, single flight, and the
 * linearizability of compare-and-set.
 */
public final class ClusterCacheWorkload implements Workload {
    private static final int PORT = 9480;
    private static final int LOAD_MILLIS = 1000;

    private final Servers servers;

    public ClusterCacheWorkload(Path root) {
        servers = new Servers(root);
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        int rounds = options.number("rounds", quick ? 2 : 7);
        NearReads.measure(rounds, options.number("reads", quick ? 500_000 : 4_000_000), lines);
        String on = options.settings().getOrDefault("on", "liberty");
        Map<String, String> keys = new HashMap<>(options.settings());
        keys.keySet().removeIf(key -> !key.startsWith("mpreg."));
        List<RunningNode> nodes =
                servers.startCluster(
                        ClusterSpecs.of(
                                servers,
                                "cache",
                                on,
                                3,
                                options.number("port", PORT),
                                keys,
                                Set.of(Application.MPREG)));
        List<RemoteMpregClient> clients = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            nodes.forEach(
                    node ->
                            clients.add(
                                    MpregClients.connect(
                                            RemoteOptions.to(node.spec().webSocket()))));
            putToGone(
                    regions(clients, "copies"),
                    rounds,
                    options.number("puts", quick ? 200 : 3000),
                    on,
                    lines);
            singleFlight(regions(clients, "loaded"), threads, lines);
            new CompareAndSetRun(regions(clients, "register"))
                    .check(
                            options.number("operations", quick ? 100 : 3000),
                            () -> {
                                servers.kill(nodes.get(0));
                                clients.get(0).close();
                            },
                            threads,
                            lines);
        } finally {
            threads.shutdownNow();
            clients.forEach(RemoteMpregClient::close);
            for (RunningNode node : nodes) {
                servers.stop(node);
            }
        }
    }

    private static List<CacheClient> regions(List<RemoteMpregClient> clients, String name) {
        return clients.stream().map(client -> client.cache(name)).toList();
    }

    private static void putToGone(
            List<CacheClient> regions, int rounds, int puts, String on, Lines lines) {
        Series median = new Series();
        Series p99 = new Series();
        Series confirmed = new Series();
        for (int round = -rounds / 2; round < rounds; round++) {
            List<PutTime> times =
                    IntStream.range(0, puts).mapToObj(put -> timeOnePut(regions)).toList();
            double[] millis = times.stream().mapToDouble(PutTime::gone).sorted().toArray();
            double[] replies = times.stream().mapToDouble(PutTime::confirmed).sorted().toArray();
            if (round >= 0) {
                median.add(millis[puts / 2]);
                p99.add(millis[puts * 99 / 100]);
                confirmed.add(replies[puts * 99 / 100]);
            }
        }
        lines.result("put_confirmed_p99_ms", confirmed, Map.of("on", on, "puts", puts));
        lines.result("put_to_gone_p50_ms", median, Map.of("on", on, "puts", puts));
        lines.result("put_to_gone_p99_ms", p99, Map.of("on", on, "puts", puts, "target", 5));
    }

    /**
     * The milliseconds from the start of a put.
     *
     * @param confirmed until its reply, which waits for both other nodes to drop their copies
     * @param gone until a client of each has read a miss, which adds two round trips
     */
    private record PutTime(double confirmed, double gone) {}

    private static PutTime timeOnePut(List<CacheClient> regions) {
        List<CacheClient> others = regions.subList(1, regions.size());
        for (CacheClient other : others) {
            if (!other.getOrReserve("k", PutOptions.NONE).reservation().orElseThrow().keep("old")) {
                throw new IllegalStateException("a node did not keep its copy");
            }
        }
        long start = System.nanoTime();
        regions.get(0).put("k", "new");
        long replied = System.nanoTime();
        for (CacheClient other : others) {
            while (other.get("k").isPresent()) {
                if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(30)) {
                    throw new IllegalStateException("a copy has outlived a put by 30 s");
                }
            }
        }
        return new PutTime((replied - start) / 1e6, (System.nanoTime() - start) / 1e6);
    }

    private static void singleFlight(
            List<CacheClient> regions, ExecutorService threads, Lines lines) {
        AtomicInteger loads = new AtomicInteger();
        CacheLoader<Integer> slow =
                key -> {
                    TimeUnit.MILLISECONDS.sleep(LOAD_MILLIS);
                    return loads.incrementAndGet();
                };
        regions.stream()
                .map(
                        region ->
                                CompletableFuture.runAsync(
                                        () ->
                                                region.getOrLoad(
                                                        "k", Integer.class, slow, PutOptions.NONE),
                                        threads))
                .toList()
                .forEach(CompletableFuture::join);
        lines.result("loads_for_three_misses", Series.of(loads.get()), Map.of("target", 1));
    }
}
