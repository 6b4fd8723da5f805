package io.mpreg.engine.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.time.DurationHistogram;
import io.mpreg.engine.time.VirtualTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The series that sums the values beyond the limit of a label. */
class MetricsTest {

    private final Map<String, Integer> sent = new LinkedHashMap<>();
    private final Metrics metrics = new Metrics(new VirtualTime());

    @BeforeEach
    void fill() {
        metrics.add(
                out ->
                        sent.forEach(
                                (queue, count) -> {
                                    DurationHistogram work = new DurationHistogram();
                                    IntStream.range(0, count).forEach(i -> work.record(1));
                                    out.value(Metric.QUEUE_SENT, count, queue);
                                    out.value(Metric.QUEUE_CONSUMERS, 1, queue);
                                    out.histogram(Metric.QUEUE_WORK_SECONDS, work, queue);
                                }));
        IntStream.range(0, Metrics.MAX_VALUES).forEach(i -> sent.put("q" + i, 0));
        List.of("x", "y", "z").forEach(queue -> sent.put(queue, 10));
    }

    private double value(Metric metric, String queue) {
        return metrics.read().find(metric, List.of(queue)).orElseThrow().value();
    }

    @ParameterizedTest
    @EnumSource(names = {"QUEUE_SENT", "QUEUE_WORK_SECONDS"})
    void aCounterNeverFalls(Metric metric) {
        assertThat(value(metric, "other")).isEqualTo(30);
        sent.remove("x");
        assertThat(value(metric, "other")).as("after a deletion").isEqualTo(30);
        assertThat(value(Metric.QUEUE_CONSUMERS, "other")).as("a gauge").isEqualTo(2);
        sent.put("z", 1);
        assertThat(value(metric, "other")).as("after a new start at zero").isEqualTo(31);
        sent.remove("q0");
        metrics.read();
        assertThat(value(metric, "y")).isEqualTo(10);
        assertThat(value(metric, "other")).as("after a value got its own series").isEqualTo(31);
    }

    @Test
    void aQueueNamedOtherHasItsOwnSeries() {
        sent.remove("q0");
        sent.remove("x");
        metrics.read();
        sent.remove("q1");
        metrics.read();
        metrics.read();
        sent.remove("q2");
        metrics.read();
        sent.put("other", 1);
        sent.put("late", 5);

        assertThat(value(Metric.QUEUE_SENT, "other")).isEqualTo(1);
        assertThat(value(Metric.QUEUE_SENT, "(other)")).isEqualTo(15);
    }

    @Test
    void aReaderLearnsNoCountsOfHiddenValues() {
        metrics.read();
        sent.remove("x");

        assertThat(metrics.read((label, queue) -> queue.equals("y")).sum(Metric.QUEUE_SENT))
                .isEqualTo(10);
    }
}
