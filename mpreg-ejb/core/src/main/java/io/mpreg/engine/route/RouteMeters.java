package io.mpreg.engine.route;

import io.mpreg.api.MpregSystem;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Counts routes and measures how long they take to compute.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class RouteMeters {

    private static final long MAX_NANOS = 10_000_000_000L;

    /**
     * The properties by which routes are counted.
     *
     * @param kind the kind of the message
     * @param systems the target systems, one bit each
     * @param federated whether the route leaves the cluster
     * @param fallback whether it stays although it should leave
     * @param policy the id of the applied policy
     */
    private record Category(
            MessageKind kind, int systems, boolean federated, boolean fallback, String policy) {}

    /** The counts of one category, so that a route costs a single increment. */
    record Counters(LongAdder hits, LongAdder misses) {}

    private final Map<Category, Counters> byCategory = new ConcurrentHashMap<>();
    private final LongAdder computed = new LongAdder();
    private final LongAdder computing = new LongAdder();
    private final Histogram times = new ConcurrentHistogram(MAX_NANOS, 2);

    Counters counters(MessageKind kind, RouteResult result) {
        int systems = 0;
        for (Target target : result.targets()) {
            systems |= 1 << target.interest().system().ordinal();
        }
        Category category =
                new Category(
                        kind,
                        systems,
                        result.federationRequired(),
                        !result.fallback().isEmpty(),
                        result.policy());
        Counters known = byCategory.get(category);
        return known != null
                ? known
                : byCategory.computeIfAbsent(
                        category, s -> new Counters(new LongAdder(), new LongAdder()));
    }

    /** Counts a computed route. */
    void miss(Counters counters) {
        counters.misses.increment();
    }

    /** Counts a cached route. */
    void hit(Counters counters) {
        counters.hits.increment();
    }

    void computed(long nanos) {
        computed.increment();
        computing.add(nanos);
        times.recordValue(Math.max(0, Math.min(nanos, MAX_NANOS)));
    }

    /**
     * Returns the statistics.
     *
     * @param policies the ids of the active policies
     */
    RouterStatistics read(List<String> policies, long cached) {
        Map<MessageKind, Long> kinds = new EnumMap<>(MessageKind.class);
        Map<MpregSystem, Long> systems = new EnumMap<>(MpregSystem.class);
        Map<String, Long> applied = new HashMap<>();
        for (MessageKind kind : MessageKind.values()) {
            kinds.put(kind, 0L);
        }
        for (MpregSystem system : MpregSystem.values()) {
            systems.put(system, 0L);
        }
        policies.forEach(policy -> applied.put(policy, 0L));
        long local = 0;
        long federated = 0;
        long fallbacks = 0;
        long hits = 0;
        for (Map.Entry<Category, Counters> entry : byCategory.entrySet()) {
            Category category = entry.getKey();
            long cachedCount = entry.getValue().hits.sum();
            long all = cachedCount + entry.getValue().misses.sum();
            kinds.merge(category.kind, all, Long::sum);
            for (MpregSystem system : MpregSystem.values()) {
                systems.merge(system, (category.systems >> system.ordinal() & 1) * all, Long::sum);
            }
            applied.merge(category.policy, all, Long::sum);
            local += category.federated ? 0 : all;
            federated += category.federated ? all : 0;
            fallbacks += category.fallback ? all : 0;
            hits += cachedCount;
        }
        long count = computed.sum();
        return new RouterStatistics(
                kinds,
                systems,
                local,
                federated,
                fallbacks,
                hits,
                cached,
                count == 0 ? 0 : computing.sum() / 1e3 / count,
                micros(50),
                micros(95),
                micros(99),
                applied);
    }

    private double micros(double percentile) {
        return times.getTotalCount() == 0 ? 0 : times.getValueAtPercentile(percentile) / 1e3;
    }
}
