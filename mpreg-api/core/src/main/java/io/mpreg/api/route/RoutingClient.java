package io.mpreg.api.route;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.util.List;
import java.util.Map;

/**
 * The routing policies of a cluster, and the statistics of a node's router.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#FORBIDDEN} if a client without the operator role
 * changes policies over a connection to a secured node, {@link io.mpreg.api.ErrorCode#BAD_REQUEST}
 * for an invalid policy.
 *
 * @since 0.2
 */
public interface RoutingClient {

    /**
     * Activates a policy on all nodes, replacing any policy of the same name.
     *
     * @return whether the name is new
     */
    boolean put(RoutePolicy policy);

    /**
     * Removes a policy.
     *
     * @return whether it existed
     */
    boolean remove(String name);

    /** Returns the active policies in the order in which they are matched. */
    List<RoutePolicyInfo> policies();

    /**
     * Returns the counts and times of this node's router by name, such as {@code total} and {@code
     * cacheHitRatio}: numbers, and maps of numbers.
     */
    default Map<String, Object> statistics() {
        throw MpregException.of(
                ErrorCode.UNAVAILABLE, "this client has no routing statistics; upgrade the node");
    }
}
