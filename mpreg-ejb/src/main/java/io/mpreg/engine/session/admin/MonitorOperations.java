package io.mpreg.engine.session.admin;

import io.mpreg.api.Ulid;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.api.monitor.MonitorClient;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Operations for health, metrics and timelines. */
public final class MonitorOperations {

    private MonitorOperations() {}

    public static void operations(OperationRegistry<SessionCore> registry) {
        registry.blocking("monitor.health", MonitorOperations::health)
                .blocking("monitor.metrics", MonitorOperations::metrics)
                .blocking("monitor.timeline", MonitorOperations::timeline);
    }

    private static void health(SessionCore session, RequestFields fields, PendingReply answer) {
        HealthReport report = session.client().monitor().health();
        Map<String, Object> systems = new LinkedHashMap<>();
        new TreeMap<>(report.systems())
                .forEach((system, health) -> systems.put(system.label(), system(health)));
        Map<HealthStatus, Integer> counts = new EnumMap<>(HealthStatus.class);
        counts.putAll(report.counts());
        answer.ok(
                "status",
                report.status(),
                "score",
                report.score(),
                "systems",
                systems,
                "counts",
                counts,
                "shortages",
                report.shortages());
    }

    private static Map<String, Object> system(HealthReport.SystemHealth health) {
        return WireValues.object(
                "status", health.status(),
                "score", health.score(),
                "operations", health.operations(),
                "errorRate", health.errorRate(),
                "p95Ms", Math.round(health.p95Ms()));
    }

    private static void metrics(SessionCore session, RequestFields fields, PendingReply answer) {
        answer.ok("metrics", new TreeMap<>(session.client().monitor().metrics()));
    }

    private static void timeline(SessionCore session, RequestFields fields, PendingReply answer) {
        List<String> given =
                List.of("trackingId", "correlationId", "messageId").stream()
                        .filter(fields::has)
                        .toList();
        if (given.size() != 1) {
            throw fields.invalid(
                    "trackingId",
                    "one of trackingId, correlationId, messageId is needed, not " + given);
        }
        MonitorClient monitor = session.client().monitor();
        List<MonitorEvent> events =
                switch (given.get(0)) {
                    case "trackingId" -> monitor.timelineOf(fields.text("trackingId"));
                    case "correlationId" ->
                            monitor.timelineOfCorrelation(fields.text("correlationId"));
                    default -> {
                        Ulid id = fields.ulid("messageId").orElseThrow();
                        yield monitor.timelineOfMessage(id);
                    }
                };
        answer.ok("events", events.stream().map(event -> event(session, event)).toList());
    }

    private static Map<String, Object> event(SessionCore session, MonitorEvent event) {
        return WireValues.object(
                "trackingId", event.trackingId(),
                "correlationId", event.correlationId(),
                "type", event.type(),
                "system", event.system(),
                "target", event.target().orElse(null),
                "topic", event.topic().orElse(null),
                "node", event.node(),
                "cluster", event.cluster(),
                "timestamp", session.host().timestamps().text(event.timestamp()),
                "latencyMs", Math.round(event.latencyMs()),
                "latencyNs", Math.round(event.latencyMs() * 1_000_000),
                "success", event.success(),
                "details", event.details());
    }
}
