package io.mpreg.bench.locks;

import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.rpc.Callers;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

/**
 * Rounds in which the subjects take turns at each use of locks and counters. Every caller goes
 * through the clients in turn, so that no figure depends on the place of a leader.
 */
final class LockRounds implements AutoCloseable {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int ADDS_TARGET = 20_000;

    /** Longer than a request takes, so that holders would meet if the lock let them. */
    private static final long HOLD_NANOS = 5_000_000;

    private static final double EXCLUSION_SECONDS = 0.3;

    /** A use, whose name is that of its metric. A lock counts once for its grant and release. */
    private enum Use {
        SEQUENTIAL_LOCKS,
        LOCKS,
        CONTENDED_LOCKS,
        ADDS;

        String metric() {
            return name().toLowerCase(Locale.ROOT) + "_per_s";
        }
    }

    private final List<LockSubject> subjects;
    private final int callers;
    private final ExecutorService threads;
    private final Map<Use, Map<String, Series>> rates = new EnumMap<>(Use.class);

    /**
     * Prepares the rounds.
     *
     * @param subjects MPREG, and then its peers
     */
    LockRounds(List<LockSubject> subjects, int callers) {
        this.subjects = List.copyOf(subjects);
        this.callers = callers;
        threads = Executors.newFixedThreadPool(callers);
    }

    /**
     * Checks that each subject's lock excludes, gives each the same time under load, and forgets
     * the figures.
     */
    void warmUp(double seconds) throws Exception {
        for (LockSubject subject : subjects) {
            lock(
                    subject,
                    Math.min(callers, 2 * LockSubject.NODES),
                    1,
                    EXCLUSION_SECONDS,
                    exclusive(subject));
        }
        round(seconds / Use.values().length / 2);
        round(seconds / Use.values().length / 2);
        rates.clear();
    }

    /** Measures each use of each subject for a time. */
    void round(double seconds) throws Exception {
        for (Use use : Use.values()) {
            for (LockSubject subject : subjects) {
                if (use != Use.ADDS || subject.counter().isPresent()) {
                    rates.computeIfAbsent(use, unused -> new HashMap<>())
                            .computeIfAbsent(subject.name(), unused -> new Series())
                            .add(measure(use, subject, seconds));
                }
            }
        }
    }

    private double measure(Use use, LockSubject subject, double seconds) throws Exception {
        return switch (use) {
            case SEQUENTIAL_LOCKS -> lock(subject, 1, 1, seconds, () -> {});
            case LOCKS -> lock(subject, callers, callers, seconds, () -> {});
            case CONTENDED_LOCKS -> lock(subject, callers, 1, seconds, () -> {});
            case ADDS -> add(subject.counter().orElseThrow(), seconds);
        };
    }

    private double lock(LockSubject subject, int holders, int locks, double seconds, Runnable work)
            throws Exception {

        long began = System.nanoTime();
        long end = began + (long) (seconds * NANOS_PER_SECOND);
        List<Callable<Integer>> loops = new ArrayList<>();
        for (int i = 0; i < holders; i++) {
            int caller = i;
            String name = "bench." + caller % locks;
            loops.add(
                    () -> {
                        int grants = 0;
                        do {
                            int client = (caller + grants++) % LockSubject.NODES;
                            subject.locking().hold(client, name, work);
                        } while (System.nanoTime() - end < 0);
                        return grants;
                    });
        }
        long grants = 0;
        for (Future<Integer> loop : threads.invokeAll(loops)) {
            grants += loop.get();
        }
        return grants * NANOS_PER_SECOND / (System.nanoTime() - began);
    }

    /** Returns the work of a holder, which fails if it meets another. */
    private static Runnable exclusive(LockSubject subject) {
        AtomicInteger inside = new AtomicInteger();
        return () -> {
            boolean alone = inside.incrementAndGet() == 1;
            LockSupport.parkNanos(HOLD_NANOS);
            if (inside.decrementAndGet() != 0 || !alone) {
                throw new IllegalStateException("a lock of " + subject.name() + " has two holders");
            }
        };
    }

    private double add(IntFunction<CompletionStage<?>> counter, double seconds) throws Exception {
        AtomicInteger turn = new AtomicInteger();
        return Callers.throughput(
                () -> counter.apply(turn.getAndIncrement() % LockSubject.NODES), callers, seconds);
    }

    void print(Lines lines) {
        rates.forEach(
                (use, byName) -> {
                    Series own = Objects.requireNonNull(byName.get(subjects.get(0).name()));
                    Map<String, Object> settings = settings(use, subjects.get(0));
                    if (use == Use.ADDS) {
                        settings.put("target", ADDS_TARGET);
                    }
                    lines.result(use.metric(), own, settings);
                    for (LockSubject peer : subjects.subList(1, subjects.size())) {
                        Series other = byName.get(peer.name());
                        if (other != null) {
                            lines.peer(peer.name(), use.metric(), other, settings(use, peer));
                            lines.ratio(use.metric(), peer.name(), own, other, 1);
                        }
                    }
                });
    }

    private Map<String, Object> settings(Use use, LockSubject subject) {
        Map<String, Object> settings = new TreeMap<>(subject.settings());
        settings.put("callers", use == Use.SEQUENTIAL_LOCKS ? 1 : callers);
        return settings;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
