package io.mpreg.bench.cache;

import io.mpreg.api.cache.CacheClient;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Reads in the JVM of a member of three beside those of a node that is alone. The members share
 * this process, and their links are method calls.
 */
final class NearReads {
    private static final int KEYS = 10_000;
    private static final double TARGET = 0.9;
    private static final int TURNS = 20;

    private NearReads() {}

    static void measure(int rounds, int reads, Lines lines) throws InterruptedException {
        ExecutorService links = Executors.newSingleThreadExecutor();
        Map<Member, Group.Listener> all = new LinkedHashMap<>();
        List<RegionSubject> nodes = new ArrayList<>();
        try {
            nodes.add(new RegionSubject(2 * KEYS, true));
            for (int i = 1; i <= 3; i++) {
                nodes.add(
                        new RegionSubject(
                                2 * KEYS,
                                true,
                                Optional.of(new DirectGroup(new Member("n" + i, i), all, links))));
            }
            while (nodes.get(1).region().check(false).toCompletableFuture().join().nodes().size()
                    < 3) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
            compare(
                    nodes.get(0).region(),
                    nodes.get(1).region(),
                    Access.zipf(KEYS, reads),
                    rounds,
                    lines);
        } finally {
            nodes.forEach(RegionSubject::close);
            links.shutdownNow();
        }
    }

    private static void compare(
            CacheClient alone, CacheClient member, Access access, int rounds, Lines lines) {
        for (int i = 0; i < KEYS; i++) {
            alone.put(access.keys()[i], access.values()[i]);
            member.put(access.keys()[i], access.values()[i]);
        }
        Series ofAlone = new Series();
        Series ofMember = new Series();
        for (int round = -rounds; round < rounds; round++) {
            long aloneNanos = 0;
            long memberNanos = 0;
            for (int turn = 0; turn < TURNS; turn++) {
                aloneNanos += read(alone, access, turn);
                memberNanos += read(member, access, turn);
            }
            if (round >= 0) {
                ofAlone.add(access.operations() * 1e9 / aloneNanos);
                ofMember.add(access.operations() * 1e9 / memberNanos);
            }
        }
        Map<String, Integer> settings = Map.of("keys", KEYS, "threads", 1);
        lines.result("near_reads_per_s", ofMember, settings);
        lines.peer("one node", "near_reads_per_s", ofAlone, settings);
        lines.ratio("near_reads_per_s", "one node", ofMember, ofAlone, TARGET);
    }

    private static long read(CacheClient region, Access access, int turn) {
        int each = access.operations() / TURNS;
        long start = System.nanoTime();
        for (int i = turn * each; i < (turn + 1) * each; i++) {
            if (region.get(access.keys()[access.picks()[i]]).isEmpty()) {
                throw new IllegalStateException("an entry is gone");
            }
        }
        return System.nanoTime() - start;
    }
}
