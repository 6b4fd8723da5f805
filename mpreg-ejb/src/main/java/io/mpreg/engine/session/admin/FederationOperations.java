package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.Threading.READER;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.federation.FederationClient;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.federation.FederationStatus;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.Fields;
import io.mpreg.wire.federation.PlanForm;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The operations for the links and rules between clusters. */
public final class FederationOperations {

    private static final List<String> RULE_FIELDS =
            List.of(
                    "rule",
                    "pattern",
                    "targets",
                    "kinds",
                    "priority",
                    "enabled",
                    "strategy",
                    "stripPrefix",
                    "addPrefix");

    private enum BreakerAction {
        OPEN,
        RESET
    }

    private FederationOperations() {}

    public static void operations(OperationRows<FederationClient> rows) {
        rows.addByHand("federation.status", MONITOR, READER, FederationOperations::status);
        rows.addByHand(
                "federation.rules",
                MONITOR,
                READER,
                (c, f, a) ->
                        a.ok(
                                "rules",
                                c.rules().stream().map(FederationOperations::describe).toList()));
        rows.addByHand("federation.plan", MONITOR, WORKER, FederationOperations::plan);
        rows.addByHand("federation.breaker", TRANSPORT, WORKER, FederationOperations::breaker);
    }

    public static void ruleChanges(OperationRows<SessionClient> rows) {
        rows.addByHand(
                "federation.rule.put",
                TRANSPORT,
                WORKER,
                (c, f, a) -> RouteOperations.changed(c, a, "created", c.federation().put(rule(f))));
        rows.addByHand(
                "federation.rule.remove",
                TRANSPORT,
                WORKER,
                (c, f, a) ->
                        RouteOperations.changed(
                                c, a, "removed", c.federation().remove(f.text("rule"))));
    }

    private static void status(FederationClient client, Fields fields, PendingReply answer) {
        FederationStatus status = client.status();
        answer.ok(
                "cluster",
                status.cluster(),
                "enabled",
                status.enabled(),
                "mode",
                status.mode(),
                "gateway",
                status.gateway(),
                "links",
                status.links().stream().map(FederationOperations::describe).toList(),
                "reachable",
                status.reachable(),
                "queued",
                new TreeMap<>(status.queued()));
    }

    private static void plan(FederationClient client, Fields fields, PendingReply answer) {
        answer.ok(
                new TreeMap<>(PlanForm.write(client.plan()))
                        .entrySet().stream()
                                .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                                .toArray());
    }

    private static void breaker(FederationClient client, Fields fields, PendingReply answer) {
        String cluster = fields.text("cluster");
        BreakerAction action =
                fields.choice("action", BreakerAction.class)
                        .orElseThrow(() -> fields.invalid("action", "it must be OPEN or RESET"));
        if (action == BreakerAction.OPEN) {
            client.openBreaker(cluster);
        } else {
            client.resetBreaker(cluster);
        }
        answer.ok();
    }

    private static FederationRule rule(Fields fields) {
        // Unlike other operations: a misspelt field would open the rule to all clusters or kinds.
        for (Object name : fields.fields().keySet()) {
            if (!"op".equals(name)
                    && !"id".equals(name)
                    && !"correlationId".equals(name)
                    && !RULE_FIELDS.contains(name)) {
                throw fields.invalid(
                        Fields.shortened(name), "a rule has only the fields " + RULE_FIELDS);
            }
        }
        FederationRule preset = FederationRule.of(fields.text("rule"), fields.text("pattern"));
        fields.validate("pattern", () -> TopicPattern.of(preset.pattern()));
        List<String> targets = fields.texts("targets");
        return new FederationRule(
                preset.id(),
                preset.pattern(),
                targets.equals(List.of("ALL")) ? Set.of() : Set.copyOf(targets),
                RouteOperations.choices(fields, "kinds", FederationKind.class),
                fields.integer("priority", preset.priority(), Integer.MIN_VALUE),
                fields.flag("enabled", true),
                fields.choice("strategy", HopStrategy.class, preset.strategy()),
                fields.text("stripPrefix", ""),
                fields.text("addPrefix", ""));
    }

    private static Map<String, Object> describe(FederationRule rule) {
        return WireValues.object(
                "rule",
                rule.id(),
                "pattern",
                rule.pattern(),
                "targets",
                rule.targets().stream().sorted().toList(),
                "kinds",
                rule.kinds().stream().sorted().toList(),
                "priority",
                rule.priority(),
                "enabled",
                rule.enabled(),
                "strategy",
                rule.strategy(),
                "stripPrefix",
                rule.stripPrefix(),
                "addPrefix",
                rule.addPrefix());
    }

    private static Map<String, Object> describe(LinkStatus link) {
        return WireValues.object(
                "cluster",
                link.cluster(),
                "state",
                link.state(),
                "node",
                link.node(),
                "breaker",
                link.breaker(),
                "lastError",
                link.lastError(),
                "connects",
                link.connects(),
                "forwarded",
                link.forwarded(),
                "received",
                link.received(),
                "framesSent",
                link.framesSent(),
                "bytesSent",
                link.bytesSent(),
                "bytesReceived",
                link.bytesReceived(),
                "dropped",
                new TreeMap<>(link.dropped()),
                "p50Ms",
                link.p50Ms(),
                "p99Ms",
                link.p99Ms());
    }
}
