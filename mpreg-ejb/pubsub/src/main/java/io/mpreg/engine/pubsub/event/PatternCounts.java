package io.mpreg.engine.pubsub.event;

import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.pubsub.spi.DropReason;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** The traffic on one topic pattern that the operator has named for the metrics. Thread-safe. */
final class PatternCounts {
    private final TopicPattern pattern;
    private final LongAdder published = new LongAdder();
    private final LongAdder delivered = new LongAdder();
    private final Map<DropReason, Long> dropped = new ConcurrentHashMap<>();

    PatternCounts(TopicPattern pattern) {
        this.pattern = pattern;
    }

    void published(TopicName topic) {
        if (pattern.matches(topic)) {
            published.increment();
        }
    }

    void delivered(TopicName topic) {
        if (pattern.matches(topic)) {
            delivered.increment();
        }
    }

    void dropped(DropChunk drops) {
        long matching =
                IntStream.range(0, drops.size())
                        .filter(
                                i ->
                                        pattern.matchesName(
                                                String.valueOf(drops.events().event(i).topic())))
                        .count();
        dropped.merge(drops.reason(), matching, Long::sum);
    }

    void report(MetricSink out) {
        report(out, pattern.value(), published.sum(), delivered.sum(), dropped);
    }

    static void report(
            MetricSink out,
            String pattern,
            long published,
            long delivered,
            Map<DropReason, Long> dropped) {
        out.value(Metric.TOPIC_PUBLISHED, published, pattern);
        out.value(Metric.TOPIC_DELIVERED, delivered, pattern);
        for (DropReason reason : DropReason.values()) {
            out.value(
                    Metric.TOPIC_DROPPED,
                    dropped.getOrDefault(reason, 0L),
                    pattern,
                    reason.name().toLowerCase(Locale.ROOT));
        }
    }
}
