package io.mpreg.bench.cache;

import static java.util.Objects.requireNonNull;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.peer.RedisServer;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes of a region in INVALIDATION mode on one thread, beside Caffeine, a Hazelcast
 * near cache and Redis. Half of the keys fit into the cache. The subjects alternate many times in a
 * round, so that noise affects all of them equally. {@code --set monitor=on} records events, as a
 * node does by default.
 */
public final class CacheWorkload implements Workload {

    private static final String METRIC = "operations_per_s";
    private static final double CAFFEINE_TARGET = 0.6;
    private static final int TURNS = 20;

    private final Path root;

    public CacheWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        int keys = options.number("keys", 100_000);
        int operations = options.number("operations", 4_000_000);
        int rounds = options.number("rounds", quick ? 3 : 9);
        boolean monitored = options.choice("monitor", "off", "on").equals("on");
        Access access = Access.zipf(keys, operations);
        Map<String, CacheSubject> subjects = new LinkedHashMap<>();
        try {
            subjects.put("mpreg", new RegionSubject(keys / 2, monitored));
            peers(options, lines, keys / 2, subjects);
            Map<String, Series> results = rounds(access, rounds, quick, subjects, lines);
            report(subjects, results, keys, operations, monitored, lines);
        } finally {
            for (CacheSubject subject : subjects.values()) {
                subject.close();
            }
        }
    }

    private void peers(
            Options options, Lines lines, int capacity, Map<String, CacheSubject> subjects)
            throws Exception {
        if (options.measures("caffeine")) {
            subjects.put("caffeine", new BareCaffeine(capacity));
        }
        if (options.measures("hazelcast")) {
            Optional<ClassLoader> library = new PeerLibrary(root, "hazelcast").load();
            if (library.isPresent()) {
                subjects.put("hazelcast", new HazelcastSubject(library.get(), capacity));
            } else {
                lines.skipped("hazelcast", "its jars cannot be fetched");
            }
        }
        if (options.measures("redis")) {
            Optional<Path> binary = RedisServer.binary();
            if (binary.isPresent()) {
                subjects.put("redis", new RedisSubject(binary.get()));
            } else {
                lines.skipped("redis", "not installed");
            }
        }
    }

    private static Map<String, Series> rounds(
            Access access,
            int rounds,
            boolean quick,
            Map<String, CacheSubject> subjects,
            Lines lines)
            throws Exception {
        Map<String, Series> results = new LinkedHashMap<>();
        int warmUps = quick ? 2 : 5;
        for (int round = 1 - warmUps; round <= rounds; round++) {
            Map<String, Tally> tallies = new LinkedHashMap<>();
            for (int turn = 0; turn < TURNS; turn++) {
                for (Map.Entry<String, CacheSubject> subject : subjects.entrySet()) {
                    String name = subject.getKey();
                    tallies.computeIfAbsent(name, n -> new Tally())
                            .turn(subject.getValue(), access, turn, share(name));
                }
            }
            StringBuilder progress = new StringBuilder();
            for (Map.Entry<String, Tally> entry : tallies.entrySet()) {
                Tally tally = entry.getValue();
                progress.append(
                        ", %s %,.0f/s (%.0f %% found)"
                                .formatted(entry.getKey(), tally.rate(), tally.found()));
                if (round > 0) {
                    results.computeIfAbsent(entry.getKey(), name -> new Series()).add(tally.rate());
                }
            }
            lines.progress((round > 0 ? "round " + round : "warming up") + progress);
        }
        return results;
    }

    /*
     * Subjects behind a socket or a partition take a hundred times as long, so they run fewer operations.
     */
    private static int share(String subject) {
        return subject.equals("redis") || subject.equals("hazelcast") ? 10 : 1;
    }

    /** The counts of one subject in a round. */
    private static final class Tally {

        private long operations;
        private long found;
        private long nanos;

        void turn(CacheSubject subject, Access access, int turn, int share) throws Exception {
            int each = access.operations() / TURNS;
            int from = turn * each;
            int to = from + each / share;
            long start = System.nanoTime();
            found += subject.run(access, from, to);
            nanos += System.nanoTime() - start;
            operations += to - from;
        }

        double rate() {
            return operations * 1e9 / nanos;
        }

        /** Returns the hit rate in percent. */
        double found() {
            return found * 100.0 / (operations - operations / Access.WRITE_EVERY);
        }
    }

    private static void report(
            Map<String, CacheSubject> subjects,
            Map<String, Series> results,
            int keys,
            int operations,
            boolean monitored,
            Lines lines) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("keys", keys);
        settings.put("capacity", keys / 2);
        settings.put("operations", operations);
        settings.put("readShare", 0.95);
        settings.put("threads", 1);
        settings.put("monitor", monitored);
        Series mpreg = requireNonNull(results.get("mpreg"));
        lines.result(METRIC, mpreg, settings);
        results.forEach(
                (peer, series) -> {
                    if (series != mpreg) {
                        lines.peer(
                                peer,
                                METRIC,
                                series,
                                requireNonNull(subjects.get(peer)).describe(settings));
                        lines.ratio(
                                METRIC,
                                peer,
                                mpreg,
                                series,
                                peer.equals("caffeine") ? CAFFEINE_TARGET : 1.0);
                    }
                });
    }
}
