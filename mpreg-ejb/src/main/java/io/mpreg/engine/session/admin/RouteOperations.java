package io.mpreg.engine.session.admin;

import static io.mpreg.engine.gate.Action.MONITOR;
import static io.mpreg.engine.gate.Action.TRANSPORT;
import static io.mpreg.engine.session.core.Threading.WORKER;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Priority;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.session.core.OperationRows;
import io.mpreg.engine.session.core.PendingReply;
import io.mpreg.engine.session.core.SessionCore;
import io.mpreg.engine.session.core.WireValues;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Operations for route explanations, router statistics and routing policies. */
public final class RouteOperations {

    private static final double NANOS_PER_MILLI = 1e6;

    private RouteOperations() {}

    public static void operations(OperationRows<SessionCore> rows) {
        rows.addByHand("route.explain", MONITOR, WORKER, RouteOperations::explain);
        rows.addByHand(
                "route.stats",
                MONITOR,
                WORKER,
                (session, fields, answer) ->
                        answer.ok("stats", new TreeMap<>(session.client().routeStatistics())));
        rows.addByHand(
                "route.policy.put",
                TRANSPORT,
                WORKER,
                (s, f, a) ->
                        changed(s.client(), a, "created", s.client().routing().put(policy(f))));
        rows.addByHand(
                "route.policy.remove",
                TRANSPORT,
                WORKER,
                (s, f, a) ->
                        changed(
                                s.client(),
                                a,
                                "removed",
                                s.client().routing().remove(f.text("policy"))));
        rows.addByHand(
                "route.policies",
                MONITOR,
                WORKER,
                (s, f, a) ->
                        a.ok(
                                "policies",
                                s.client().routing().policies().stream()
                                        .map(RouteOperations::describe)
                                        .toList()));
    }

    /** Answers a change of a policy or rule. A node with provisional changes makes no others. */
    static void changed(SessionClient client, PendingReply answer, String field, boolean outcome) {
        answer.ok(PendingReply.marked(client.hasProvisionalChanges(), field, outcome));
    }

    private static void explain(SessionCore session, Fields fields, PendingReply answer) {
        Optional<MessageKind> kind = fields.choice("kind", MessageKind.class);
        Guarantee guarantee = fields.choice("guarantee", Guarantee.class, Router.assumed(kind));
        Explanation explanation = session.client().explain(fields.text("topic"), kind, guarantee);
        answer.ok(
                "topic",
                explanation.topic(),
                "receivers",
                explanation.receivers().stream().map(RouteOperations::receiver).toList(),
                "excluded",
                explanation.excluded().stream().map(RouteOperations::exclusion).toList(),
                "path",
                explanation.path(),
                "estimatedLatencyMs",
                Math.round(explanation.estimatedLatencyMs()),
                "policy",
                explanation.policy());
    }

    private static Map<String, Object> receiver(Explanation.Receiver receiver) {
        return WireValues.object(
                "system", receiver.system(),
                "id", receiver.id(),
                "node", receiver.node(),
                "cluster", receiver.cluster(),
                "pattern", receiver.pattern(),
                "why", receiver.why());
    }

    private static Map<String, Object> exclusion(Explanation.Exclusion exclusion) {
        return WireValues.object(
                "system", exclusion.system(),
                "id", exclusion.id(),
                "node", exclusion.node(),
                "cluster", exclusion.cluster(),
                "pattern", exclusion.pattern(),
                "reason", exclusion.reason());
    }

    private static RoutePolicy policy(Fields fields) {
        String pattern = fields.text("pattern");
        fields.validate("pattern", () -> TopicPattern.of(pattern));
        return new RoutePolicy(
                fields.text("policy"),
                pattern,
                choices(fields, "kinds", RouteKind.class),
                choices(fields, "priorities", Priority.class),
                fields.flag("preferLocal", false),
                fields.has("maxHops")
                        ? OptionalInt.of(fields.integer("maxHops", 0))
                        : OptionalInt.empty(),
                number(fields, "maxLatencyMs").stream()
                        .mapToObj(ms -> Duration.ofNanos(Math.round(ms * NANOS_PER_MILLI)))
                        .findFirst(),
                number(fields, "maxCost"),
                number(fields, "minReliability"),
                fields.integer("order", 0, Integer.MIN_VALUE));
    }

    private static OptionalDouble number(Fields fields, String name) {
        return fields.has(name) ? OptionalDouble.of(fields.number(name)) : OptionalDouble.empty();
    }

    static <E extends Enum<E>> Set<E> choices(Fields fields, String name, Class<E> type) {
        Set<E> all = new LinkedHashSet<>();
        List<String> texts = fields.texts(name);
        for (int i = 0; i < texts.size(); i++) {
            Fields one =
                    new Fields(
                            Map.of(name + "[" + i + "]", texts.get(i)),
                            fields.source(),
                            fields.place());
            one.choice(name + "[" + i + "]", type).ifPresent(all::add);
        }
        return all;
    }

    private static Map<String, Object> describe(RoutePolicyInfo info) {
        RoutePolicy policy = info.policy();
        return WireValues.object(
                "policy", policy.name(),
                "pattern", policy.pattern(),
                "kinds", policy.kinds().stream().sorted().toList(),
                "priorities", policy.priorities().stream().sorted().toList(),
                "preferLocal", policy.preferLocal(),
                "maxHops", policy.maxHops().isPresent() ? policy.maxHops().getAsInt() : null,
                "maxLatencyMs", policy.maxLatency().map(RouteOperations::millis).orElse(null),
                "maxCost", orNull(policy.maxCost()),
                "minReliability", orNull(policy.minReliability()),
                "order", policy.order(),
                "source", info.source(),
                "applied", info.applied());
    }

    /* A limit has a fraction only if it was given one. */
    private static Number millis(Duration time) {
        if (time.equals(Duration.ofMillis(time.toMillis()))) {
            return time.toMillis();
        }
        return time.toNanos() / NANOS_PER_MILLI;
    }

    private static @Nullable Double orNull(OptionalDouble number) {
        return number.isPresent() ? number.getAsDouble() : null;
    }
}
