package io.mpreg.ejb.admin;

import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSnapshot;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.metric.PrometheusText;
import io.mpreg.engine.metric.Series;
import io.mpreg.engine.time.DurationHistogram;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.Unmanaged;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.microprofile.metrics.Counter;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.MetricID;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eclipse.microprofile.metrics.MetricUnits;
import org.eclipse.microprofile.metrics.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The metrics in the server's MicroProfile Metrics. That API takes no ready-made histograms, so
 * buckets, count and sum are gauges under their Prometheus names.
 *
 * <p><b>Threads.</b> Thread-safe. Gauges do not take this object's lock, which is held while the
 * registry changes.
 */
final class ServerMetrics {
    /**
     * The limit of meters until the first scrape, so that a registry that nobody reads stays small.
     */
    private static final int MAX_UNREAD = 2_000;

    private static final Set<String> NAMING_LABELS =
            Set.of("queue", "region", "function", "pattern");

    private record Key(Metric metric, List<String> labels) {
        Optional<Series> in(MetricSnapshot snapshot) {
            return snapshot.find(metric, labels);
        }
    }

    private final Metrics metrics;
    private final MetricRegistry registry;
    private final boolean names;
    private final Map<Key, List<MetricID>> registered = new HashMap<>();
    private final Map<Key, Follower> counters = new ConcurrentHashMap<>();
    private volatile @Nullable MetricSnapshot scraped;
    private int meters;
    private boolean closed;

    /** A counter of the registry that follows one of the node, which may restart at zero. */
    private static final class Follower {
        private final Counter counter;
        private long last;

        Follower(Counter counter) {
            this.counter = counter;
        }

        synchronized void follow(long value) {
            counter.inc(Math.max(0, value - last));
            last = value;
        }
    }

    /** An injection point, without which Open Liberty produces no registry. */
    static final class Lookup {
        @Inject @Nullable MetricRegistry registry;
    }

    private ServerMetrics(Metrics metrics, MetricRegistry registry, boolean names) {
        this.metrics = metrics;
        this.registry = registry;
        this.names = names;
    }

    /**
     * Finds the application's registry.
     *
     * @param names whether to export series that name a queue, region, function or pattern
     * @throws LinkageError if the server lacks the API
     */
    static Optional<ServerMetrics> find(Metrics metrics, boolean names) {
        if (!CDI.current().select(MetricRegistry.class).isResolvable()) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                        new Unmanaged<>(Lookup.class)
                                .newInstance()
                                .produce()
                                .inject()
                                .get()
                                .registry)
                .map(found -> new ServerMetrics(metrics, found, names));
    }

    /** Registers new series, removes vanished ones, and advances the counters. */
    synchronized void update() {
        if (closed) {
            return;
        }
        MetricSnapshot now = metrics.recent();
        registered.keySet().stream()
                .filter(key -> key.in(now).isEmpty())
                .toList()
                .forEach(this::remove);
        for (Metric metric : Metric.values()) {
            for (Series series : now.series(metric)) {
                Key key = new Key(metric, series.labels());
                if (!registered.containsKey(key) && isWanted(metric, series)) {
                    List<MetricID> ids = register(key);
                    registered.put(key, ids);
                    meters += ids.size();
                }
            }
        }
        advanceCounters();
    }

    private boolean isWanted(Metric metric, Series series) {
        boolean named =
                !metric.labels().isEmpty()
                        && NAMING_LABELS.contains(metric.labels().get(0))
                        && !series.labels().get(0).isEmpty();
        boolean emptyHistogram = series.durations().isPresent() && series.value() == 0;
        return !named || (names && !emptyHistogram && (scraped != null || meters < MAX_UNREAD));
    }

    private List<MetricID> register(Key key) {
        Metric metric = key.metric();
        if (metric.type() == Metric.Type.GAUGE) {
            return List.of(gauge(key, "", Series::value));
        }
        if (metric.type() == Metric.Type.COUNTER) {
            counters.put(key, new Follower(registry.counter(metadata(metric, ""), tags(key))));
            return List.of(new MetricID(metric.dottedName(), tags(key)));
        }
        List<MetricID> ids = new ArrayList<>();
        ids.add(gauge(key, ".count", Series::value));
        ids.add(gauge(key, ".sum", series -> series.durations().orElseThrow().sumSeconds()));
        for (int i = 0; i < DurationHistogram.BUCKETS; i++) {
            int bucket = i;
            ids.add(
                    gauge(
                            key,
                            ".bucket",
                            series -> (double) series.durations().orElseThrow().countUpTo(bucket),
                            new Tag("le", PrometheusText.BOUNDS.get(i))));
        }
        return ids;
    }

    private MetricID gauge(Key key, String suffix, Function<Series, Double> value, Tag... more) {
        Metadata metadata = metadata(key.metric(), suffix);
        registry.gauge(metadata, () -> key.in(scrape()).map(value).orElse(0.0), tags(key, more));
        return new MetricID(metadata.getName(), tags(key, more));
    }

    /* Counters cannot be read on demand, so the first gauge of a scrape advances them. */
    private MetricSnapshot scrape() {
        MetricSnapshot now = metrics.recent();
        if (!now.equals(scraped)) {
            scraped = now;
            advanceCounters();
        }
        return now;
    }

    private void advanceCounters() {
        synchronized (counters) {
            MetricSnapshot now = metrics.recent();
            counters.forEach(
                    (key, follower) ->
                            key.in(now)
                                    .ifPresent(series -> follower.follow((long) series.value())));
        }
    }

    /* The server would append a unit with which the name does not end. */
    private static Metadata metadata(Metric metric, String suffix) {
        String name = metric.dottedName() + suffix;
        return Metadata.builder()
                .withName(name)
                .withDescription(metric.help())
                .withUnit(name.endsWith("." + metric.unit()) ? metric.unit() : MetricUnits.NONE)
                .build();
    }

    private static Tag[] tags(Key key, Tag... more) {
        return Stream.concat(
                        IntStream.range(0, key.labels().size())
                                .mapToObj(
                                        i ->
                                                new Tag(
                                                        key.metric().labels().get(i),
                                                        key.labels().get(i))),
                        Stream.of(more))
                .toArray(Tag[]::new);
    }

    private void remove(Key key) {
        counters.remove(key);
        List<MetricID> ids = Objects.requireNonNull(registered.remove(key));
        ids.forEach(registry::remove);
        meters -= ids.size();
    }

    synchronized void close() {
        closed = true;
        List.copyOf(registered.keySet()).forEach(this::remove);
    }
}
