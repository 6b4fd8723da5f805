package io.mpreg.engine.admin.resource;

import io.mpreg.api.monitor.Alert;
import io.mpreg.api.monitor.HealthReport;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.cluster.spi.MemberAnswers;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.monitor.MonitorForms;
import java.util.ArrayList;
import java.util.EnumSet;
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

    /** The health of one node. */
    record NodeHealth(
            String node, HealthStatus status, List<String> reasons, double score, Object systems) {
        static final Form<NodeHealth> FORM = Row.form(NodeHealth.class);
    }

    private final Step<NodeHealth> nodes;

    HealthResource(MemberSteps steps) {
        nodes = steps.add("health", NodeHealth.FORM, HealthResource::ofNode);
    }

    Row ofCluster(Inquiry in) {
        MemberAnswers<NodeHealth> all = nodes.everywhere(in);
        List<String> reasons = new ArrayList<>();
        Set<HealthStatus> states = EnumSet.noneOf(HealthStatus.class);
        for (NodeHealth node : all.byNode().values()) {
            states.add(node.status);
            node.reasons.forEach(reason -> reasons.add(node.node + ": " + reason));
        }
        for (String node : all.silent()) {
            states.add(HealthStatus.DEGRADED);
            reasons.add(node + ": it does not answer");
        }
        int leaderless = in.queues().leaderless().size();
        if (leaderless > 0) {
            states.add(HealthStatus.DEGRADED);
            reasons.add("Queues that no node serves now: " + leaderless);
        }
        return new Row()
                .with(
                        "status",
                        Stream.of(HealthStatus.CRITICAL, HealthStatus.DEGRADED)
                                .filter(states::contains)
                                .findFirst()
                                .orElse(HealthStatus.HEALTHY))
                .with("reasons", reasons)
                .with("nodes", all.stream().map(NodeHealth.FORM::json).toList())
                .with("unanswered", all.silent());
    }

    /**
     * Returns this node's health. All callers get the same status; alerts that they may not see are
     * only counted.
     */
    static NodeHealth ofNode(Inquiry in) {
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
        return new NodeHealth(
                in.nodeId(),
                critical.isEmpty() ? report.status() : HealthStatus.CRITICAL,
                List.copyOf(reasons),
                report.score(),
                Fields.of(MonitorForms.REPORT.json(report)).object("systems").fields());
    }

    private static boolean sees(Inquiry in, Alert alert) {
        return in.monitors(MonitorForms.ALERTS)
                && (!alert.subjectKind().equals("queue")
                        || in.permissions().seesQueue(alert.subject()));
    }
}
