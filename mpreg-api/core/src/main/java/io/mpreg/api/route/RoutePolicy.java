package io.mpreg.api.route;

import io.mpreg.api.Priority;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Limits on the routes of messages. The first matching policy, by {@code order}, applies: receivers
 * beyond its limits do not get the message.
 *
 * <pre>{@code
 * mpreg.routing().put(RoutePolicy.of("near", "prices.#").maxHops(0).maxLatency(Duration.ofMillis(50)));
 * }</pre>
 *
 * @param name the policy's name in explanations and statistics
 * @param pattern the topics it applies to
 * @param kinds the message kinds it applies to; all if empty
 * @param priorities the priorities it applies to; all if empty
 * @param preferLocal whether remote receivers are excluded if the node has one of the same kind
 * @param maxHops the maximum number of clusters on a route
 * @param maxLatency the maximum estimated latency of a route
 * @param maxCost the maximum cost of a route, without unit
 * @param minReliability the share of messages that must arrive, 0 to 1
 * @param order the policy's rank, lowest first; 0 unless set
 * @since 0.2
 */
public record RoutePolicy(
        String name,
        String pattern,
        Set<RouteKind> kinds,
        Set<Priority> priorities,
        boolean preferLocal,
        OptionalInt maxHops,
        Optional<Duration> maxLatency,
        OptionalDouble maxCost,
        OptionalDouble minReliability,
        int order) {

    public RoutePolicy {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(pattern, "pattern");
        kinds = Set.copyOf(kinds);
        priorities = Set.copyOf(priorities);
        Objects.requireNonNull(maxHops, "maxHops");
        Objects.requireNonNull(maxLatency, "maxLatency");
        Objects.requireNonNull(maxCost, "maxCost");
        Objects.requireNonNull(minReliability, "minReliability");
    }

    /** Creates a policy without limits for all messages on the matching topics. */
    public static RoutePolicy of(String name, String pattern) {
        return new RoutePolicy(
                name,
                pattern,
                Set.of(),
                Set.of(),
                false,
                OptionalInt.empty(),
                Optional.empty(),
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                0);
    }

    public RoutePolicy kinds(RouteKind first, RouteKind... more) {
        return with(next -> next.kinds = EnumSet.of(first, more));
    }

    public RoutePolicy priorities(Priority first, Priority... more) {
        return with(next -> next.priorities = EnumSet.of(first, more));
    }

    public RoutePolicy preferLocal(boolean local) {
        return with(next -> next.preferLocal = local);
    }

    public RoutePolicy maxHops(int clusters) {
        return with(next -> next.maxHops = OptionalInt.of(clusters));
    }

    public RoutePolicy maxLatency(Duration longest) {
        return with(next -> next.maxLatency = Optional.of(longest));
    }

    public RoutePolicy maxCost(double most) {
        return with(next -> next.maxCost = OptionalDouble.of(most));
    }

    public RoutePolicy minReliability(double least) {
        return with(next -> next.minReliability = OptionalDouble.of(least));
    }

    public RoutePolicy order(int place) {
        return with(next -> next.order = place);
    }

    private RoutePolicy with(Consumer<Draft> change) {
        Draft next = new Draft();
        change.accept(next);
        return new RoutePolicy(
                name,
                pattern,
                next.kinds,
                next.priorities,
                next.preferLocal,
                next.maxHops,
                next.maxLatency,
                next.maxCost,
                next.minReliability,
                next.order);
    }

    /** A mutable copy of the components that the copy methods change. */
    private final class Draft {
        Set<RouteKind> kinds = kinds();
        Set<Priority> priorities = priorities();
        boolean preferLocal = preferLocal();
        OptionalInt maxHops = maxHops();
        Optional<Duration> maxLatency = maxLatency();
        OptionalDouble maxCost = maxCost();
        OptionalDouble minReliability = minReliability();
        int order = order();
    }
}
