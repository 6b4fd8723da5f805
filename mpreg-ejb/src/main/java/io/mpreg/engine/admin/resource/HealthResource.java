package io.mpreg.engine.admin.resource;

import io.mpreg.api.monitor.Alert;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.engine.admin.inquiry.Handlers;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.gate.Action;
import io.mpreg.wire.monitor.MonitorForms;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The health that operators see: the monitor's verdict, critical alerts, silent members and queues
 * without a leader.
 */
final class HealthResource {
    private static final int MAX_NAMED_ALERTS = 10;

    private HealthResource() {}

    static void register(Handlers handlers) {
        handlers.add("getHealth", in -> ofCluster(in, handlers.gather("health.part", in)))
                .add("health.part", HealthResource::ofNode);
    }

    private static Row ofCluster(Inquiry in, Handlers.Gathered all) {
        List<String> reasons = new ArrayList<>();
        Set<String> states = new HashSet<>();
        for (Row node : all.byNode().values()) {
            states.add(node.text("status"));
            node.list("reasons").forEach(reason -> reasons.add(node.text("node") + ": " + reason));
        }
        for (String node : all.unanswered()) {
            states.add("DEGRADED");
            reasons.add(node + ": it does not answer");
        }
        int leaderless = in.queues().leaderless().size();
        if (leaderless > 0) {
            states.add("DEGRADED");
            reasons.add("Queues that no node serves now: " + leaderless);
        }
        return new Row()
                .with(
                        "status",
                        Stream.of("CRITICAL", "DEGRADED")
                                .filter(states::contains)
                                .findFirst()
                                .orElse("HEALTHY"))
                .with("reasons", reasons)
                .with("nodes", List.copyOf(all.byNode().values()))
                .with("unanswered", all.unanswered());
    }

    /**
     * Returns this node's health. All callers get the same status; alerts that they may not see are
     * only counted.
     */
    static Row ofNode(Inquiry in) {
        HealthReport report = in.client().monitor().health();
        List<Alert> critical =
                in.node().monitor().alerts().active().stream()
                        .filter(alert -> alert.severity() == Alert.Severity.CRITICAL)
                        .toList();
        List<String> named =
                critical.stream()
                        .filter(alert -> sees(in, alert))
                        .map(Alert::message)
                        .sorted()
                        .limit(MAX_NAMED_ALERTS)
                        .toList();
        Set<String> reasons = new LinkedHashSet<>(named);
        reasons.addAll(report.reasons());
        if (named.size() < critical.size()) {
            reasons.add("Critical alerts that are not shown: " + (critical.size() - named.size()));
        }
        return new Row()
                .with("node", in.nodeId())
                .with("status", critical.isEmpty() ? report.status() : HealthStatus.CRITICAL)
                .with("reasons", List.copyOf(reasons))
                .withFrom(Row.of(MonitorForms.of(report)), "score", "systems");
    }

    private static boolean sees(Inquiry in, Alert alert) {
        return in.permissions().allows(Action.MONITOR, "monitor.alerts")
                && (!alert.subjectKind().equals("queue")
                        || in.permissions().seesQueue(alert.subject()));
    }
}
