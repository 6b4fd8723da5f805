package io.mpreg.engine.session.admin;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.ClusterAnswer;
import io.mpreg.api.monitor.EventPage;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.engine.session.core.OperationRegistry;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.RequestFields;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.monitor.MonitorForms;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Operations for health, metrics, alerts, timelines and searches. */
public final class MonitorOperations {

    private MonitorOperations() {}

    public static void operations(OperationRegistry<SessionCore> registry) {
        registry.blocking("monitor.health", MonitorOperations::health)
                .blocking("monitor.metrics", MonitorOperations::metrics)
                .blocking("monitor.timeline", MonitorOperations::timeline)
                .blocking("monitor.search", MonitorOperations::search)
                .blocking("monitor.pairs", MonitorOperations::pairs)
                .blocking("monitor.active", MonitorOperations::active)
                .blocking("monitor.alerts", MonitorOperations::alerts)
                .blocking("monitor.members", MonitorOperations::members)
                .blocking("transport.requests", MonitorOperations::requests);
    }

    private static void health(SessionCore session, RequestFields fields, PendingReply answer) {
        answer.ok(
                WireValues.fields(
                        new LinkedHashMap<>(MonitorForms.of(session.client().monitor().health()))));
    }

    private static void metrics(SessionCore session, RequestFields fields, PendingReply answer) {
        answer.ok("metrics", new TreeMap<>(session.client().monitor().metrics()));
    }

    private static void timeline(SessionCore session, RequestFields fields, PendingReply answer) {
        List<TimelineKey> given =
                Stream.of(TimelineKey.values()).filter(key -> fields.has(key.field())).toList();
        if (given.size() != 1) {
            throw fields.invalid(
                    "trackingId",
                    "one of trackingId, correlationId, messageId is needed, not "
                            + given.stream().map(TimelineKey::field).toList());
        }
        TimelineKey key = given.get(0);
        String id =
                key == TimelineKey.MESSAGE
                        ? fields.ulid("messageId").orElseThrow().toString()
                        : fields.text(key.field());
        reply(answer, "events", session.client().monitor().timeline(key, id), MonitorForms::of);
    }

    private static void search(SessionCore session, RequestFields fields, PendingReply answer) {
        EventQuery query =
                new EventQuery(
                        system(fields),
                        fields.optionalText("type"),
                        fields.optionalText("topic"),
                        fields.has("success")
                                ? Optional.of(fields.flag("success", true))
                                : Optional.empty(),
                        fields.optionalText("node"),
                        fields.instant("since"),
                        fields.instant("until"),
                        limit(fields),
                        fields.optionalText("cursor"));
        EventPage page = session.client().monitor().search(query);
        answer.ok(
                WireValues.fields(
                        new LinkedHashMap<>(
                                WireValues.object(
                                        "events",
                                        page.events().stream().map(MonitorForms::of).toList(),
                                        "cursor",
                                        page.cursor().orElse(null),
                                        "unanswered",
                                        page.unanswered()))));
    }

    private static void pairs(SessionCore session, RequestFields fields, PendingReply answer) {
        reply(answer, "pairs", session.client().monitor().pairs(), MonitorForms::of);
    }

    private static void active(SessionCore session, RequestFields fields, PendingReply answer) {
        reply(
                answer,
                "operations",
                session.client().monitor().active(system(fields), limit(fields)),
                MonitorForms::of);
    }

    private static void alerts(SessionCore session, RequestFields fields, PendingReply answer) {
        reply(answer, "alerts", session.client().monitor().alerts(), MonitorForms::of);
    }

    private static void members(SessionCore session, RequestFields fields, PendingReply answer) {
        reply(answer, "members", session.client().monitor().members(), MonitorForms::of);
    }

    private static void requests(SessionCore session, RequestFields fields, PendingReply answer) {
        Optional<String> other =
                fields.optionalText("session")
                        .map(String::strip)
                        .filter(id -> !id.isEmpty() && !id.equals(session.id()));
        List<RecentRequest> requests =
                other.isEmpty()
                        ? session.requests().recent()
                        : session.client().monitor().requests(other, limit(fields));
        answer.ok(
                "requests", requests.stream().limit(limit(fields)).map(MonitorForms::of).toList());
    }

    private static Optional<MpregSystem> system(RequestFields fields) {
        return fields.text("system", "").isBlank()
                ? Optional.empty()
                : fields.choice("system", MpregSystem.class);
    }

    private static int limit(RequestFields fields) {
        return fields.integer("limit", EventQuery.DEFAULT_LIMIT, 1);
    }

    private static <T> void reply(
            PendingReply answer,
            String name,
            ClusterAnswer<T> merged,
            Function<T, Map<String, Object>> form) {
        answer.ok(
                name,
                merged.items().stream().map(form).toList(),
                "unanswered",
                merged.unanswered());
    }
}
