package io.mpreg.engine.metric;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The values of all metrics of one node at one moment. Immutable once it is published. */
public final class MetricSnapshot {
    private final Map<Metric, Map<List<String>, Series>> all = new EnumMap<>(Metric.class);

    MetricSnapshot() {}

    void add(Metric metric, Series series) {
        all.computeIfAbsent(metric, first -> new LinkedHashMap<>())
                .merge(
                        series.labels(),
                        series,
                        metric == Metric.QUEUE_OLDEST_SECONDS
                                        || metric == Metric.QUEUE_STANDSTILL_SECONDS
                                        || metric == Metric.STREAM_LAG
                                ? Series::max
                                : Series::plus);
    }

    public Collection<Series> series(Metric metric) {
        return Collections.unmodifiableCollection(all.getOrDefault(metric, Map.of()).values());
    }

    public Optional<Series> find(Metric metric, List<String> labels) {
        return Optional.ofNullable(all.getOrDefault(metric, Map.of()).get(labels));
    }

    /** Returns the sum of all series of a metric. */
    public double sum(Metric metric) {
        return series(metric).stream().mapToDouble(Series::value).sum();
    }

    /** Returns the sum of the series in which a label has a value. */
    public double sum(Metric metric, String label, String value) {
        int at = metric.labels().indexOf(label);
        return series(metric).stream()
                .filter(series -> series.labels().get(at).equals(value))
                .mapToDouble(Series::value)
                .sum();
    }
}
