package io.mpreg.engine.monitor;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Ulid;
import io.mpreg.api.monitor.ClusterAnswer;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.engine.alert.AlertType;
import io.mpreg.engine.alert.Alerts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The monitor API over the stored events and meters of this node. */
public final class MonitorReader implements MonitorClient {

    private static final double NANOS_PER_MILLI = 1e6;

    private final NodeMonitor monitor;
    private final NodeInfo node;

    MonitorReader(NodeMonitor monitor, NodeInfo node) {
        this.monitor = monitor;
        this.node = node;
    }

    @Override
    public List<MonitorEvent> timelineOfCorrelation(String correlationId) {
        return timeline(TimelineKey.CORRELATION, correlationId).items();
    }

    @Override
    public List<MonitorEvent> timelineOf(String trackingId) {
        return timeline(TimelineKey.TRACKING, trackingId).items();
    }

    @Override
    public List<MonitorEvent> timelineOfMessage(Ulid messageId) {
        return timeline(TimelineKey.MESSAGE, messageId.toString()).items();
    }

    @Override
    public HealthReport health() {
        HealthCalculator health = new HealthCalculator();
        for (MpregSystem system : MpregSystem.values()) {
            if (monitor.watches(system)) {
                health.add(system, monitor.meter(system).read());
            } else {
                health.addUnknown(system);
            }
        }
        return health.report(monitor.shortages(), monitor.outages());
    }

    @Override
    public Map<String, Object> metrics() {
        Map<String, Object> metrics = new TreeMap<>();
        for (MpregSystem system : MpregSystem.values()) {
            put(metrics, system.label(), monitor.meter(system).read());
        }
        monitor.interactions()
                .forEach((pair, meter) -> put(metrics, "interaction." + pair, meter.read()));
        metrics.put("monitor.events", monitor.ring().total());
        metrics.put("monitor.bytes", monitor.ring().bytes());
        monitor.gauges().forEach((name, value) -> metrics.put(name, value.get()));
        return Map.copyOf(metrics);
    }

    private static void put(Map<String, Object> metrics, String name, MeterSnapshot reading) {
        metrics.put(name + ".operations", reading.operations());
        metrics.put(name + ".errors", reading.errors());
        metrics.put(name + ".rate", reading.rate());
        metrics.put(name + ".errorRate", reading.errorRate());
        metrics.put(name + ".p50Ms", reading.p50() / NANOS_PER_MILLI);
        metrics.put(name + ".p95Ms", reading.p95() / NANOS_PER_MILLI);
        metrics.put(name + ".p99Ms", reading.p99() / NANOS_PER_MILLI);
    }

    @Override
    public ClusterAnswer<MonitorEvent> timeline(TimelineKey key, String id) {
        return new ClusterAnswer<>(recorded(key, id).stream().map(this::shown).toList(), List.of());
    }

    /** Returns the stored events of a timeline, oldest first. */
    public List<RecordedEvent> recorded(TimelineKey key, String text) {
        IdMatch id = new IdMatch(text);
        return monitor.ring()
                .select(
                        event ->
                                switch (key) {
                                    case TRACKING -> id.matches(event.trackingId());
                                    case CORRELATION -> id.matches(event.correlationId());
                                    case MESSAGE ->
                                            id.matches(event.trackingId())
                                                    || id.matches(event.correlationId())
                                                    || text.equals(
                                                            event.details().get("messageId"));
                                });
    }

    /** Visits the matching events, roughly newest first. */
    public void scan(Predicate<Event> test, Consumer<RecordedEvent> sink) {
        monitor.ring().scan(0, test, sink);
    }

    /** Reports the latency and the error rate of each system with enough operations. */
    void measure(Alerts.Readings readings) {
        for (MpregSystem system : MpregSystem.values()) {
            MeterSnapshot reading = monitor.meter(system).read();
            if (reading.recent() >= HealthCalculator.MIN_OPERATIONS) {
                if (HealthCalculator.isJudgedByLatency(system)) {
                    readings.add(AlertType.LATENCY, system.label(), reading.p95() / 1e9);
                }
            }
            // On a quiet node, the tries of one bad message are a large share.
            if (Math.round(reading.recent() * reading.errorRate())
                    >= HealthCalculator.MIN_OPERATIONS) {
                readings.add(AlertType.ERROR_RATE, system.label(), reading.errorRate());
            }
        }
    }

    /** Converts a stored event for the API. */
    public MonitorEvent shown(RecordedEvent noted) {
        Event event = noted.event();
        return new MonitorEvent(
                event.trackingId().toString(),
                event.correlationId().toString(),
                event.type(),
                event.system(),
                Optional.ofNullable(event.target()),
                Optional.ofNullable(event.topic()).map(Object::toString),
                node.node(),
                node.cluster(),
                Instant.ofEpochMilli(noted.millis()),
                event.latencyNanos() / NANOS_PER_MILLI,
                event.success(),
                event.details());
    }
}
