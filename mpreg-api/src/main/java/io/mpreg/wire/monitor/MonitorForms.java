package io.mpreg.wire.monitor;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.ActiveOperation;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.api.monitor.MemberFigures;
import io.mpreg.api.monitor.MonitorEvent;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.api.monitor.SystemPair;
import io.mpreg.wire.Fields;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The JSON objects of the monitor's values. Each {@code of} writes one, and the method after it
 * reads it.
 */
public final class MonitorForms {

    private static final double NANOS_PER_MILLI = 1e6;
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private MonitorForms() {}

    public static Map<String, Object> of(MonitorEvent event) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("trackingId", event.trackingId());
        object.put("correlationId", event.correlationId());
        object.put("type", event.type());
        object.put("system", event.system().name());
        event.target().ifPresent(target -> object.put("target", target.name()));
        event.topic().ifPresent(topic -> object.put("topic", topic));
        object.put("node", event.node());
        object.put("cluster", event.cluster());
        object.put("timestamp", TIME.format(event.timestamp()));
        object.put("latencyMs", Math.round(event.latencyMs()));
        object.put("latencyNs", Math.round(event.latencyMs() * NANOS_PER_MILLI));
        object.put("success", event.success());
        object.put("details", event.details());
        return object;
    }

    public static MonitorEvent event(Fields object) {
        return new MonitorEvent(
                object.text("trackingId", ""),
                object.text("correlationId", ""),
                object.text("type"),
                system(object, "system"),
                object.choice("target", MpregSystem.class),
                object.optionalText("topic"),
                object.text("node", ""),
                object.text("cluster", ""),
                object.instant("timestamp"),
                object.has("latencyNs")
                        ? object.number("latencyNs") / NANOS_PER_MILLI
                        : object.number("latencyMs"),
                object.flag("success"),
                object.object("details").texts());
    }

    public static Map<String, Object> of(EventQuery query) {
        Map<String, Object> object = new LinkedHashMap<>();
        query.system().ifPresent(system -> object.put("system", system.name()));
        query.type().ifPresent(type -> object.put("type", type));
        query.topic().ifPresent(topic -> object.put("topic", topic));
        query.success().ifPresent(success -> object.put("success", success));
        query.node().ifPresent(node -> object.put("node", node));
        query.since().ifPresent(since -> object.put("since", since.toString()));
        query.until().ifPresent(until -> object.put("until", until.toString()));
        query.cursor().ifPresent(cursor -> object.put("cursor", cursor));
        object.put("limit", query.limit());
        return object;
    }

    public static EventQuery query(Fields object) {
        return new EventQuery(
                object.choice("system", MpregSystem.class),
                object.optionalText("type"),
                object.optionalText("topic"),
                object.has("success") ? Optional.of(object.flag("success")) : Optional.empty(),
                object.optionalText("node"),
                object.optionalText("since").map(Instant::parse),
                object.optionalText("until").map(Instant::parse),
                object.integer("limit"),
                object.optionalText("cursor"));
    }

    public static Map<String, Object> of(SystemPair pair) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("from", pair.from().name());
        object.put("to", pair.to().name());
        object.put("count", pair.count());
        object.put("perSecond", pair.perSecond());
        object.put("errorRate", pair.errorRate());
        object.put("p50Ms", Math.round(pair.p50Ms()));
        object.put("p95Ms", Math.round(pair.p95Ms()));
        object.put("p99Ms", Math.round(pair.p99Ms()));
        return object;
    }

    public static SystemPair pair(Fields object) {
        return new SystemPair(
                system(object, "from"),
                system(object, "to"),
                object.whole("count"),
                object.number("perSecond"),
                object.number("errorRate"),
                object.number("p50Ms"),
                object.number("p95Ms"),
                object.number("p99Ms"));
    }

    public static Map<String, Object> of(ActiveOperation operation) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("trackingId", operation.trackingId());
        object.put("correlationId", operation.correlationId());
        object.put("system", operation.system().name());
        object.put("type", operation.type());
        object.put("name", operation.name());
        object.put("startedAt", TIME.format(operation.startedAt()));
        object.put("node", operation.node());
        return object;
    }

    public static ActiveOperation operation(Fields object) {
        return new ActiveOperation(
                object.text("trackingId"),
                object.text("correlationId"),
                system(object, "system"),
                object.text("type"),
                object.text("name"),
                object.instant("startedAt"),
                object.text("node"));
    }

    public static Map<String, Object> of(RecentRequest request) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("op", request.op());
        object.put("startedAt", TIME.format(request.startedAt()));
        object.put("durationMs", Math.round(request.durationMs()));
        object.put("durationNs", Math.round(request.durationMs() * NANOS_PER_MILLI));
        object.put("outcome", request.outcome());
        return object;
    }

    public static RecentRequest request(Fields object) {
        return new RecentRequest(
                object.text("op"),
                object.instant("startedAt"),
                object.number("durationNs") / NANOS_PER_MILLI,
                object.text("outcome"));
    }

    public static Map<String, Object> of(Alert alert) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("id", alert.id());
        object.put("type", alert.type());
        object.put("severity", alert.severity().label());
        object.put("subjectKind", alert.subjectKind());
        object.put("subject", alert.subject());
        object.put("message", alert.message());
        object.put("value", alert.value());
        object.put("threshold", alert.threshold());
        object.put("since", TIME.format(alert.since()));
        object.put("node", alert.node());
        return object;
    }

    public static Alert alert(Fields object) {
        return new Alert(
                object.text("id"),
                object.text("type"),
                object.choice("severity", Alert.Severity.class, Alert.Severity.WARNING),
                object.text("subjectKind"),
                object.text("subject"),
                object.text("message"),
                object.number("value"),
                object.number("threshold"),
                object.instant("since"),
                object.text("node"));
    }

    public static Map<String, Object> of(MemberFigures member) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("node", member.node());
        object.put("health", of(member.health()));
        object.put("metrics", new TreeMap<>(member.metrics()));
        return object;
    }

    public static MemberFigures member(Fields object) {
        return new MemberFigures(
                object.text("node"),
                health(object.object("health")),
                object.object("metrics")
                        .each(value -> value == null ? Double.valueOf(Double.NaN) : value));
    }

    public static Map<String, Object> of(HealthReport report) {
        Map<String, Object> systems = new LinkedHashMap<>();
        new TreeMap<>(report.systems())
                .forEach((system, health) -> systems.put(system.label(), of(health)));
        Map<String, Object> counts = new LinkedHashMap<>();
        new TreeMap<>(report.counts()).forEach((status, count) -> counts.put(status.name(), count));
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("status", report.status().name());
        object.put("score", report.score());
        object.put("systems", systems);
        object.put("counts", counts);
        object.put("shortages", report.shortages());
        object.put("reasons", report.reasons());
        return object;
    }

    public static HealthReport health(Fields object) {
        Map<MpregSystem, HealthReport.SystemHealth> systems = new EnumMap<>(MpregSystem.class);
        Fields all = object.object("systems");
        for (MpregSystem system : MpregSystem.values()) {
            if (all.has(system.label())) {
                systems.put(system, systemHealth(all.object(system.label())));
            }
        }
        Map<HealthStatus, Integer> counts = new EnumMap<>(HealthStatus.class);
        for (HealthStatus status : HealthStatus.values()) {
            counts.put(status, object.object("counts").integer(status.name()));
        }
        return new HealthReport(
                status(object),
                object.number("score"),
                systems,
                counts,
                object.texts("shortages"),
                object.texts(object.has("reasons") ? "reasons" : "shortages"));
    }

    private static Map<String, Object> of(HealthReport.SystemHealth health) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("status", health.status().name());
        object.put("score", health.score());
        object.put("operations", health.operations());
        object.put("errorRate", health.errorRate());
        object.put("p95Ms", Math.round(health.p95Ms()));
        return object;
    }

    private static HealthReport.SystemHealth systemHealth(Fields object) {
        return new HealthReport.SystemHealth(
                status(object),
                object.number("score"),
                object.whole("operations"),
                object.number("errorRate"),
                object.number("p95Ms"));
    }

    private static HealthStatus status(Fields object) {
        return object.choice("status", HealthStatus.class, HealthStatus.UNAVAILABLE);
    }

    private static MpregSystem system(Fields object, String name) {
        return object.choice(name, MpregSystem.class, MpregSystem.TRANSPORT);
    }
}
