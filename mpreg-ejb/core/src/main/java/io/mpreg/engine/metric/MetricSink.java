package io.mpreg.engine.metric;

import io.mpreg.engine.time.DurationHistogram;

/**
 * The receiver of current values. Label values are in the order of {@link Metric#labels}; values
 * with equal labels add up.
 */
public interface MetricSink {
    /** Reports a gauge or a counter. */
    void value(Metric metric, Number value, String... labels);

    /** Reports a histogram, which may go on changing. */
    void histogram(Metric metric, DurationHistogram durations, String... labels);
}
