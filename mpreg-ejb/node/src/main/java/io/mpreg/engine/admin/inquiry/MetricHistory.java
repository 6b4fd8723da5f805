package io.mpreg.engine.admin.inquiry;

import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSnapshot;
import io.mpreg.engine.metric.Metrics;
import io.mpreg.engine.metric.Series;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The rates and the last 15 minutes of a node, derived from samples of its metrics. Only queues
 * with series of their own have curves, which bounds the memory. Thread-safe.
 */
public final class MetricHistory {
    /** The time between two samples. */
    public static final Duration STEP = Duration.ofSeconds(5);

    private static final int POINTS = 180;
    private static final int STEPS_PER_QUEUE_POINT = 3;
    private static final int QUEUE_POINTS = POINTS / STEPS_PER_QUEUE_POINT;

    private record Sample(MetricSnapshot values, long nanos) {}

    /** The growth of counters between two samples. */
    public static final class Rates {
        private final Sample from;
        private final Sample to;

        private Rates(Sample from, Sample to) {
            this.from = from;
            this.to = to;
        }

        /** Returns the later sample. */
        public MetricSnapshot values() {
            return to.values;
        }

        /** Returns the rates of a counter per second, by the values of a label. */
        public Map<String, Double> by(Metric metric, String label) {
            double seconds = Math.max(1, (to.nanos - from.nanos) / 1e9);
            int at = metric.labels().indexOf(label);
            Map<String, Double> rates = new HashMap<>();
            for (Series series : to.values.series(metric)) {
                double before =
                        from.values.find(metric, series.labels()).map(Series::value).orElse(0.0);
                rates.merge(
                        series.labels().get(at),
                        Math.max(0, series.value() - before) / seconds,
                        Double::sum);
            }
            return rates;
        }

        /** Returns the rates of the whole node. */
        public Row ofNode() {
            return new Row()
                    .with("published", of(Metric.TOPIC_PUBLISHED, "pattern", ""))
                    .with("delivered", of(Metric.TOPIC_DELIVERED, "pattern", ""))
                    .with("dropped", of(Metric.TOPIC_DROPPED, "pattern", ""))
                    .with("sent", of(Metric.QUEUE_SENT))
                    .with("acknowledged", of(Metric.QUEUE_ACKNOWLEDGED))
                    .with("calls", of(Metric.RPC_CALLS))
                    .with("failedCalls", of(Metric.RPC_CALLS, "outcome", "failed"))
                    .with("hits", of(Metric.CACHE_REQUESTS, "result", "hit"))
                    .with("misses", of(Metric.CACHE_REQUESTS, "result", "miss"));
        }

        private double of(Metric metric, String label, String value) {
            return by(metric, label).getOrDefault(value, 0.0);
        }

        private double of(Metric metric) {
            return by(metric, metric.labels().get(0)).values().stream()
                    .mapToDouble(Double::doubleValue)
                    .sum();
        }
    }

    private record QueueCurves(Curve ready, Curve sent, Curve acknowledged) {
        QueueCurves() {
            this(new Curve(QUEUE_POINTS), new Curve(QUEUE_POINTS), new Curve(QUEUE_POINTS));
        }
    }

    private final Metrics metrics;
    private final Clock clock;
    private final Map<String, Curve> ofNode = new LinkedHashMap<>();
    private final Map<String, QueueCurves> ofQueues = new HashMap<>();
    private Sample previous;
    private Sample latest;
    private Sample latestOfQueues;
    private long steps;

    public MetricHistory(Metrics metrics, Clock clock) {
        this.metrics = metrics;
        this.clock = clock;
        latest = new Sample(metrics.read(), clock.nanos());
        previous = latest;
        latestOfQueues = latest;
        append();
    }

    /** Takes the next sample. */
    public synchronized void sample() {
        previous = latest;
        latest = new Sample(metrics.recent(), clock.nanos());
        steps++;
        append();
    }

    private void append() {
        Row point =
                new Rates(previous, latest)
                        .ofNode()
                        .with("ready", latest.values.sum(Metric.QUEUE_MESSAGES, "state", "ready"));
        for (String name : point.keySet()) {
            ofNode.computeIfAbsent(name, first -> new Curve(POINTS))
                    .add(Fields.of(point).number(name));
        }
        if (steps % STEPS_PER_QUEUE_POINT == 0) {
            appendQueues(new Rates(latestOfQueues, latest));
            latestOfQueues = latest;
        }
    }

    private void appendQueues(Rates rates) {
        Map<String, Double> sent = rates.by(Metric.QUEUE_SENT, "queue");
        Map<String, Double> acknowledged = rates.by(Metric.QUEUE_ACKNOWLEDGED, "queue");
        ofQueues.keySet().retainAll(sent.keySet());
        sent.forEach(
                (queue, rate) -> {
                    QueueCurves curves =
                            ofQueues.computeIfAbsent(queue, first -> new QueueCurves());
                    curves.sent.add(rate);
                    curves.acknowledged.add(acknowledged.getOrDefault(queue, 0.0));
                    curves.ready.add(
                            rates.values()
                                    .find(Metric.QUEUE_MESSAGES, List.of(queue, "ready"))
                                    .map(Series::value)
                                    .orElse(0.0));
                });
    }

    /** Returns the current values, and their rates over the last five to ten seconds. */
    public synchronized Rates rates() {
        return new Rates(previous, new Sample(metrics.read(), clock.nanos()));
    }

    public synchronized Curves nodeCurves() {
        return curves(STEP, latest, ofNode, steps + 1);
    }

    /** Returns the curves of a queue; they are empty before its first sample. */
    public synchronized Curves queueCurves(String queue) {
        long count = ofQueues.containsKey(queue) ? steps / STEPS_PER_QUEUE_POINT + 1 : 0;
        QueueCurves curves = Objects.requireNonNullElseGet(ofQueues.get(queue), QueueCurves::new);
        Map<String, Curve> named = new LinkedHashMap<>();
        named.put("ready", curves.ready);
        named.put("sent", curves.sent);
        named.put("acknowledged", curves.acknowledged);
        return curves(STEP.multipliedBy(STEPS_PER_QUEUE_POINT), latestOfQueues, named, count);
    }

    private Curves curves(Duration step, Sample last, Map<String, Curve> named, long points) {
        Map<String, List<Double>> series = new LinkedHashMap<>();
        named.forEach((name, curve) -> series.put(name, curve.last(points)));
        return new Curves(step, clock.instant().minusNanos(clock.nanos() - last.nanos), series);
    }
}
