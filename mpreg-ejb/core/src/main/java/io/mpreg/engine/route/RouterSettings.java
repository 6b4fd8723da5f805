package io.mpreg.engine.route;

import java.time.Duration;
import java.util.List;

/**
 * The settings of the router.
 *
 * @param topicRpc {@code mpreg.router.topic-rpc}: whether a message calls the functions whose
 *     {@code topics} match it
 * @param queueTopics {@code mpreg.router.queue-topics}: whether topics are routed to queues
 * @param federationTimeout {@code mpreg.router.federation-timeout}: the timeout for a quorum of
 *     clusters, and for resending an unacknowledged message to a cluster
 * @param maxHops {@code mpreg.router.max-hops}: the limit of clusters that a message passes, and of
 *     calls that trigger each other in a loop. See {@code docs/how-to/rpc.md#circles}.
 * @param cacheTtl {@code mpreg.router.cache-ttl}: the maximum age of a cached route. A change that
 *     affects a route evicts it at once.
 * @param cacheRoutes {@code mpreg.router.cache-routes}: the capacity of the route cache
 * @param policies {@code mpreg.router.policy.<name>}: a routing policy, written as {@code <topic
 *     pattern> [kinds=A+B] [priorities=A+B] [max-latency=50ms] [order=n] [prefer-local]
 *     [max-hops=n] [max-cost=n] [min-reliability=0.9]}. See {@code
 *     docs/how-to/topics.md#routing-policies}.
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
