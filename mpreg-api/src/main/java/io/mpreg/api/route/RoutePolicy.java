package io.mpreg.api.route;

import io.mpreg.api.Priority;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;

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
 * @since 0.1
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
        Draft draft = new Draft(this);
        draft.kinds = EnumSet.of(first, more);
        return draft.build();
    }

    public RoutePolicy priorities(Priority first, Priority... more) {
        Draft draft = new Draft(this);
        draft.priorities = EnumSet.of(first, more);
        return draft.build();
    }

    public RoutePolicy preferLocal(boolean local) {
        Draft draft = new Draft(this);
        draft.preferLocal = local;
        return draft.build();
    }

    public RoutePolicy maxHops(int clusters) {
        Draft draft = new Draft(this);
        draft.maxHops = OptionalInt.of(clusters);
        return draft.build();
    }

    public RoutePolicy maxLatency(Duration longest) {
        Draft draft = new Draft(this);
        draft.maxLatency = Optional.of(longest);
        return draft.build();
    }

    public RoutePolicy maxCost(double most) {
        Draft draft = new Draft(this);
        draft.maxCost = OptionalDouble.of(most);
        return draft.build();
    }

    public RoutePolicy minReliability(double least) {
        Draft draft = new Draft(this);
        draft.minReliability = OptionalDouble.of(least);
        return draft.build();
    }

    public RoutePolicy order(int place) {
        Draft draft = new Draft(this);
        draft.order = place;
        return draft.build();
    }

    /** A mutable copy, so that each method names only the components that it changes. */
    private static final class Draft {
        String name;
        String pattern;
        Set<RouteKind> kinds;
        Set<Priority> priorities;
        boolean preferLocal;
        OptionalInt maxHops;
        Optional<Duration> maxLatency;
        OptionalDouble maxCost;
        OptionalDouble minReliability;
        int order;

        Draft(RoutePolicy from) {
            name = from.name;
            pattern = from.pattern;
            kinds = from.kinds;
            priorities = from.priorities;
            preferLocal = from.preferLocal;
            maxHops = from.maxHops;
            maxLatency = from.maxLatency;
            maxCost = from.maxCost;
            minReliability = from.minReliability;
            order = from.order;
        }

        RoutePolicy build() {
            return new RoutePolicy(
                    name,
                    pattern,
                    kinds,
                    priorities,
                    preferLocal,
                    maxHops,
                    maxLatency,
                    maxCost,
                    minReliability,
                    order);
        }
    }
}
