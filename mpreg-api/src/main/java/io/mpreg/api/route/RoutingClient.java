package io.mpreg.api.route;

import java.util.List;

/**
 * The routing policies of a node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 *
 * <p><b>Failure.</b> {@link io.mpreg.api.ErrorCode#FORBIDDEN} if a client without the operator role
 * changes policies over a connection to a secured node, {@link io.mpreg.api.ErrorCode#BAD_REQUEST}
 * for an invalid policy.
 *
 * @since 0.1
 */
public interface RoutingClient {

    /**
     * Activates a policy immediately, replacing any policy of the same name.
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
}
