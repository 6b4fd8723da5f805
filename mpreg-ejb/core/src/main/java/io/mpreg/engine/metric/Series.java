package io.mpreg.engine.metric;

import io.mpreg.engine.time.DurationHistogram;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The value of a metric for one combination of labels.
 *
 * @param labels the values for {@link Metric#labels}; an empty one stands for an absent label
 * @param value the number; for a histogram, its count
 * @param durations present for a histogram
 */
public record Series(List<String> labels, double value, Optional<DurationHistogram> durations) {
    Series plus(Series other) {
        return new Series(
                labels,
                value + other.value,
                durations.flatMap(own -> other.durations.map(own::plus)));
    }

    /** Returns this series with another value of one label. */
    Series named(int label, String name) {
        List<String> renamed = new ArrayList<>(labels);
        renamed.set(label, name);
        return new Series(List.copyOf(renamed), value, durations);
    }

    Series max(Series other) {
        return value >= other.value ? this : other;
    }
}
