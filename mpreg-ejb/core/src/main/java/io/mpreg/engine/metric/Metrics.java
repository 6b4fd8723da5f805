package io.mpreg.engine.metric;

import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.DurationHistogram;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of a node. They are read on demand from the counters that the systems keep anyway.
 *
 * <p><b>Threads.</b> Thread-safe. Reading takes the locks of queues briefly, so it must not run on
 * the timer's thread.
 */
public final class Metrics {
    /**
     * The label value under which a source reports the rest beyond its own limit. It is no valid
     * name.
     */
    public static final String OTHER = "(other)";

    /** The limit of values of one label. */
    public static final int MAX_VALUES = 1_000;

    private static final long RECENT_NANOS = 500_000_000;

    private final Clock clock;
    private final List<Consumer<MetricSink>> sources = new CopyOnWriteArrayList<>();

    /* By label, the values with series of their own. A value keeps its place while it is reported, so that counters do not move in and out of the overflow. */
    private Map<String, Set<String>> admitted = new HashMap<>();
    private final Overflow overflow = new Overflow();
    private @Nullable MetricSnapshot recent;
    private long recentAt;

    public Metrics(Clock clock) {
        this.clock = clock;
    }

    /** Adds a source, which must not wait for other nodes or the disk. */
    public void add(Consumer<MetricSink> source) {
        sources.add(source);
    }

    /** Reads all metrics. */
    public MetricSnapshot read() {
        return read((label, value) -> true);
    }

    /** Reads the series whose first label, given by name and value, passes a test. */
    public synchronized MetricSnapshot read(BiPredicate<String, String> visible) {
        Reading reading = new Reading(visible);
        sources.forEach(source -> source.accept(reading));
        admitted = reading.reported;
        overflow.sum(reading.beyond, visible, reading.snapshot);
        return reading.snapshot;
    }

    /**
     * Returns a snapshot of the last half second, for exporters that ask for each series in turn.
     */
    public synchronized MetricSnapshot recent() {
        if (recent == null || clock.nanos() - recentAt > RECENT_NANOS) {
            recent = read();
            recentAt = clock.nanos();
        }
        return recent;
    }

    private final class Reading implements MetricSink {
        private final BiPredicate<String, String> visible;
        private final MetricSnapshot snapshot = new MetricSnapshot();
        private final MetricSnapshot beyond = new MetricSnapshot();
        private final Map<String, Set<String>> reported = new HashMap<>();

        Reading(BiPredicate<String, String> visible) {
            this.visible = visible;
        }

        @Override
        public void value(Metric metric, Number value, String... labels) {
            add(metric, value.doubleValue(), Optional.empty(), labels);
        }

        @Override
        public void histogram(Metric metric, DurationHistogram durations, String... labels) {
            DurationHistogram copy = durations.copy();
            add(metric, (double) copy.count(), Optional.of(copy), labels);
        }

        private void add(
                Metric metric,
                double value,
                Optional<DurationHistogram> durations,
                String[] given) {
            Series series = new Series(List.of(given), value, durations);
            if (given.length == 0) {
                snapshot.add(metric, series);
                return;
            }
            String label = metric.labels().get(0);
            if (given[0].equals(OTHER) || !admit(label, given[0])) {
                beyond.add(metric, series);
                return;
            }
            overflow.admitted(label, given[0]);
            if (visible.test(label, given[0])) {
                snapshot.add(metric, series);
            }
        }

        private boolean admit(String label, String value) {
            Set<String> current = reported.computeIfAbsent(label, first -> new HashSet<>());
            if (current.contains(value)) {
                return true;
            }
            Set<String> known = admitted.computeIfAbsent(label, first -> new HashSet<>());
            return (known.contains(value) || (known.size() < MAX_VALUES && known.add(value)))
                    && current.add(value);
        }
    }
}
