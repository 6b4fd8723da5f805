package io.mpreg.engine.route;

import java.time.Duration;
import java.util.List;

/**
 * The settings of the router.
 *
 * @param topicRpc whether messages of kind {@link MessageKind#DATA} reach functions
 * @param queueTopics whether topics are routed to queues
 * @param federationTimeout the timeout for another cluster
 * @param maxHops the maximum number of clusters that a message passes, and of calls in a circle of
 *     functions and topics
 * @param cacheTtl the maximum age of a cached route
 * @param cacheRoutes the capacity of the route cache; 0 for none
 * @param policies the routing policies at the start
 */
public record RouterSettings(
        boolean topicRpc,
        boolean queueTopics,
        Duration federationTimeout,
        int maxHops,
        Duration cacheTtl,
        int cacheRoutes,
        List<PolicyBook.Entry> policies) {

    public RouterSettings {
        policies = List.copyOf(policies);
        if (maxHops < 0 || cacheRoutes < 0 || cacheTtl.isNegative()) {
            throw new IllegalArgumentException(
                    "maxHops, cacheRoutes and cacheTtl must not be negative");
        }
    }

    /** Returns the settings of a node without configuration. */
    public static RouterSettings defaults() {
        return new RouterSettings(
                true, true, Duration.ofSeconds(5), 10, Duration.ofSeconds(30), 10_000, List.of());
    }
}
