package io.mpreg.client.route;

import io.mpreg.api.Priority;
import io.mpreg.api.route.RouteKind;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.route.RoutePolicyInfo;
import io.mpreg.api.route.RoutePolicyInfo.Source;
import io.mpreg.api.route.RoutingClient;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;

/** Routing policies over a connection. */
public record RemoteRouting(Connection connection) implements RoutingClient {

    private static final double NANOS_PER_MILLI = 1e6;

    @Override
    public boolean put(RoutePolicy policy) {
        Request request =
                Request.op("route.policy.put")
                        .with("policy", policy.name())
                        .with("pattern", policy.pattern())
                        .unlessEmpty("kinds", policy.kinds().stream().map(Enum::name).toList())
                        .unlessEmpty(
                                "priorities", policy.priorities().stream().map(Enum::name).toList())
                        .with("preferLocal", policy.preferLocal())
                        .with("order", policy.order());
        policy.maxHops().ifPresent(hops -> request.with("maxHops", hops));
        policy.maxLatency()
                .ifPresent(
                        longest ->
                                request.with("maxLatencyMs", longest.toNanos() / NANOS_PER_MILLI));
        policy.maxCost().ifPresent(cost -> request.with("maxCost", cost));
        policy.minReliability().ifPresent(least -> request.with("minReliability", least));
        return ClientFailures.await(connection.request(request)).flag("created");
    }

    @Override
    public boolean remove(String name) {
        Request request = Request.op("route.policy.remove").with("policy", name);
        return ClientFailures.await(connection.request(request)).flag("removed");
    }

    @Override
    public List<RoutePolicyInfo> policies() {
        return ClientFailures.await(connection.request(Request.op("route.policies")))
                .objects("policies")
                .stream()
                .map(RemoteRouting::info)
                .toList();
    }

    @Override
    public Map<String, Object> statistics() {
        return ClientFailures.await(connection.request(Request.op("route.stats")))
                .object("stats")
                .each(Objects::requireNonNull);
    }

    private static RoutePolicyInfo info(Fields frame) {
        RoutePolicy policy =
                new RoutePolicy(
                        frame.text("policy"),
                        frame.text("pattern"),
                        constants(frame.texts("kinds"), RouteKind.class),
                        constants(frame.texts("priorities"), Priority.class),
                        frame.flag("preferLocal"),
                        frame.has("maxHops")
                                ? OptionalInt.of(frame.integer("maxHops"))
                                : OptionalInt.empty(),
                        frame.has("maxLatencyMs")
                                ? Optional.of(
                                        Duration.ofNanos(
                                                Math.round(
                                                        frame.number("maxLatencyMs")
                                                                * NANOS_PER_MILLI)))
                                : Optional.empty(),
                        number(frame, "maxCost"),
                        number(frame, "minReliability"),
                        frame.integer("order"));
        return new RoutePolicyInfo(
                policy,
                frame.choice("source", Source.class, Source.OPERATION),
                frame.whole("applied"));
    }

    private static OptionalDouble number(Fields frame, String name) {
        return frame.has(name) ? OptionalDouble.of(frame.number(name)) : OptionalDouble.empty();
    }

    /*
     * Skips constants that only a later version knows.
     */
    static <E extends Enum<E>> Set<E> constants(List<String> names, Class<E> type) {
        Set<E> found = EnumSet.noneOf(type);
        for (E constant : type.getEnumConstants()) {
            if (names.contains(constant.name())) {
                found.add(constant);
            }
        }
        return found;
    }
}
