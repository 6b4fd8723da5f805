package io.mpreg.engine.node;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.route.RoutePolicyInfo.Source;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.policy.Policies;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.PolicyBook;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.route.RoutingPolicy;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** The routing policies of the node for one client. */
public final class NodeRouting implements RoutingClient {

    private static final int MAX_NAME_LENGTH = 200;
    private static final double NANOS_PER_MILLI = 1e6;

    private final Policies book;
    private final Router router;
    private final Permissions permissions;

    public NodeRouting(Policies book, Router router, Permissions permissions) {
        this.book = book;
        this.router = router;
        this.permissions = permissions;
    }

    @Override
    public boolean put(RoutePolicy policy) {
        permissions.authorize(Action.TRANSPORT, "route.policy.put");
        return book.put(entry(policy, Source.OPERATION));
    }

    @Override
    public boolean remove(String name) {
        permissions.authorize(Action.TRANSPORT, "route.policy.remove");
        return book.remove(name);
    }

    @Override
    public Map<String, Object> statistics() {
        permissions.authorize(Action.MONITOR, "route.stats");
        return RouteReport.of(router.statistics());
    }

    @Override
    public List<RoutePolicyInfo> policies() {
        permissions.authorize(Action.MONITOR, "route.policies");
        Map<String, Long> applied = router.statistics().policyApplications();
        return book.entries().stream()
                .map(
                        entry ->
                                new RoutePolicyInfo(
                                        policy(entry),
                                        entry.source(),
                                        applied.getOrDefault(entry.policy().id(), 0L)))
                .toList();
    }

    /**
     * Converts a policy of the API to the router's form.
     *
     * @throws MpregRequestException if the policy is not valid
     */
    public static PolicyBook.Entry entry(RoutePolicy given, Source source) {
        check(
                "policy",
                isName(given.name()),
                "it must have 1 to 200 characters, and not be"
                        + " 'default', which stands for no policy");
        TopicPattern pattern = TopicPattern.of(given.pattern());
        int hops = given.maxHops().orElse(Integer.MAX_VALUE);
        check("maxHops", hops >= 0, "it must not be negative");
        double latency =
                given.maxLatency()
                        .map(
                                longest ->
                                        longest.getSeconds() * 1e3
                                                + longest.getNano() / NANOS_PER_MILLI)
                        .orElse(Double.POSITIVE_INFINITY);
        check("maxLatencyMs", latency >= 0, "it must not be negative");
        double cost = given.maxCost().orElse(Double.POSITIVE_INFINITY);
        check("maxCost", cost >= 0, "it must not be negative");
        double reliability = given.minReliability().orElse(0);
        check("minReliability", reliability >= 0 && reliability <= 1, "it must be from 0 to 1");
        Set<MessageKind> kinds =
                given.kinds().stream()
                        .map(kind -> MessageKind.valueOf(kind.name()))
                        .collect(Collectors.toSet());
        return new PolicyBook.Entry(
                new RoutingPolicy(
                        given.name(),
                        pattern,
                        kinds,
                        given.priorities(),
                        given.preferLocal(),
                        hops,
                        latency,
                        cost,
                        reliability),
                given.order(),
                source);
    }

    private static boolean isName(String name) {
        return !name.isBlank() && name.length() <= MAX_NAME_LENGTH && !name.equals("default");
    }

    private static void check(String field, boolean valid, String reason) {
        if (!valid) {
            throw MpregRequestException.field(field, reason);
        }
    }

    private static RoutePolicy policy(PolicyBook.Entry entry) {
        RoutingPolicy policy = entry.policy();
        return new RoutePolicy(
                policy.id(),
                policy.pattern().value(),
                policy.kinds().stream()
                        .map(kind -> RouteKind.valueOf(kind.name()))
                        .collect(Collectors.toSet()),
                policy.priorities(),
                policy.preferLocal(),
                policy.maxFederationHops() == Integer.MAX_VALUE
                        ? OptionalInt.empty()
                        : OptionalInt.of(policy.maxFederationHops()),
                policy.maxLatencyMs() == Double.POSITIVE_INFINITY
                        ? Optional.empty()
                        : Optional.of(
                                Duration.ofNanos(
                                        Math.round(policy.maxLatencyMs() * NANOS_PER_MILLI))),
                limit(policy.maxCost()),
                policy.minReliability() == 0
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(policy.minReliability()),
                entry.order());
    }

    private static OptionalDouble limit(double value) {
        return value == Double.POSITIVE_INFINITY
                ? OptionalDouble.empty()
                : OptionalDouble.of(value);
    }
}
