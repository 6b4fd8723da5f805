package io.mpreg.engine.route;

import io.mpreg.api.Priority;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Objects;
import java.util.Set;

/**
 * Limits on the routes of messages. The first matching policy applies: receivers beyond its limits
 * do not get the message.
 *
 * @param id the policy's name in results and statistics
 * @param pattern the topics it applies to
 * @param kinds the message kinds it applies to; all if empty
 * @param priorities the priorities it applies to; all if empty
 * @param preferLocal whether remote receivers are excluded if this node has one of the same kind
 * @param maxFederationHops the maximum number of clusters on a route
 * @param maxLatencyMs the maximum estimated latency in milliseconds
 * @param maxCost the maximum cost of a route
 * @param minReliability the minimum reliability of a route, 0 to 1
 */
public record RoutingPolicy(
        String id,
        TopicPattern pattern,
        Set<MessageKind> kinds,
        Set<Priority> priorities,
        boolean preferLocal,
        int maxFederationHops,
        double maxLatencyMs,
        double maxCost,
        double minReliability) {

    static final String DEFAULT_ID = "default";

    public RoutingPolicy {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(pattern, "pattern");
        kinds = Set.copyOf(kinds);
        priorities = Set.copyOf(priorities);
        if (maxFederationHops < 0
                || !(maxLatencyMs >= 0)
                || !(maxCost >= 0)
                || !(minReliability >= 0 && minReliability <= 1)) {
            throw new IllegalArgumentException(
                    "the limits of policy '"
                            + id
                            + "' must not be negative, its reliability at most 1");
        }
    }

    /** Creates a policy without limits for all messages on the matching topics. */
    public static RoutingPolicy of(String id, TopicPattern pattern) {
        return new RoutingPolicy(
                id,
                pattern,
                Set.of(),
                Set.of(),
                false,
                Integer.MAX_VALUE,
                Double.POSITIVE_INFINITY,
                Double.POSITIVE_INFINITY,
                0);
    }

    boolean fits(MessageKind kind, Priority priority) {
        return (kinds.isEmpty() || kinds.contains(kind))
                && (priorities.isEmpty() || priorities.contains(priority));
    }
}
