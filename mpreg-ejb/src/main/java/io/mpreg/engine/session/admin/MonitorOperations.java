package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.session.core.BreakerRule.ALWAYS;
import static io.mpreg.engine.session.core.BreakerRule.UNLESS_FORCED;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.MpregSystem;
import io.mpreg.api.monitor.ClusterAnswer;
import io.mpreg.api.monitor.EventPage;
import io.mpreg.api.monitor.EventQuery;
import io.mpreg.api.monitor.RecentRequest;
import io.mpreg.api.monitor.TimelineKey;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.wire.Fields;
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

    public static void operations(OperationRows<SessionCore> rows) {
        rows.breaker(UNLESS_FORCED)
                .addByHand("monitor.health", MONITOR, WORKER, MonitorOperations::health);
        rows.breaker(UNLESS_FORCED)
                .addByHand("monitor.metrics", MONITOR, WORKER, MonitorOperations::metrics);
        rows.breaker(UNLESS_FORCED)
                .addByHand("monitor.timeline", MONITOR, WORKER, MonitorOperations::timeline);
        rows.breaker(UNLESS_FORCED)
                .addByHand("monitor.search", MONITOR, WORKER, MonitorOperations::search);
        rows.breaker(UNLESS_FORCED)
                .addByHand("monitor.pairs", MONITOR, WORKER, MonitorOperations::pairs);
        rows.breaker(UNLESS_FORCED)
                .addByHand("monitor.active", MONITOR, WORKER, MonitorOperations::active);
        rows.breaker(UNLESS_FORCED)
                .addByHand("monitor.alerts", MONITOR, WORKER, MonitorOperations::alerts);
        rows.breaker(UNLESS_FORCED)
                .addByHand("monitor.members", MONITOR, WORKER, MonitorOperations::members);
        rows.breaker(ALWAYS)
                .addByHand("transport.requests", MONITOR, WORKER, MonitorOperations::requests);
    }

    private static void health(SessionCore session, Fields fields, PendingReply answer) {
        answer.ok(
                WireValues.fields(
                        new LinkedHashMap<>(MonitorForms.of(session.client().monitor().health()))));
    }

    private static void metrics(SessionCore session, Fields fields, PendingReply answer) {
        answer.ok("metrics", new TreeMap<>(session.client().monitor().metrics()));
    }

    private static void timeline(SessionCore session, Fields fields, PendingReply answer) {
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
                        ? fields.optionalUlid("messageId").orElseThrow().toString()
                        : fields.text(key.field());
        reply(answer, "events", session.client().monitor().timeline(key, id), MonitorForms::of);
    }

    private static void search(SessionCore session, Fields fields, PendingReply answer) {
        EventQuery query =
                new EventQuery(
                        system(fields),
                        fields.optionalText("type"),
                        fields.optionalText("topic"),
                        fields.has("success")
                                ? Optional.of(fields.flag("success", true))
                                : Optional.empty(),
                        fields.optionalText("node"),
                        fields.optionalInstant("since"),
                        fields.optionalInstant("until"),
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

    private static void pairs(SessionCore session, Fields fields, PendingReply answer) {
        reply(answer, "pairs", session.client().monitor().pairs(), MonitorForms::of);
    }

    private static void active(SessionCore session, Fields fields, PendingReply answer) {
        reply(
                answer,
                "operations",
                session.client().monitor().active(system(fields), limit(fields)),
                MonitorForms::of);
    }

    private static void alerts(SessionCore session, Fields fields, PendingReply answer) {
        reply(answer, "alerts", session.client().monitor().alerts(), MonitorForms::of);
    }

    private static void members(SessionCore session, Fields fields, PendingReply answer) {
        reply(answer, "members", session.client().monitor().members(), MonitorForms::of);
    }

    private static void requests(SessionCore session, Fields fields, PendingReply answer) {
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

    private static Optional<MpregSystem> system(Fields fields) {
        return fields.text("system", "").isBlank()
                ? Optional.empty()
                : fields.choice("system", MpregSystem.class);
    }

    private static int limit(Fields fields) {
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
