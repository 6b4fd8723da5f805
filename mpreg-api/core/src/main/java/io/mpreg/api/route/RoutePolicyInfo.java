package io.mpreg.api.route;

import java.util.Objects;

/**
 * An active routing policy.
 *
 * @param policy the policy
 * @param source the policy's origin
 * @param applied the number of routes it has decided since the node started
 * @since 0.2
 */
public record RoutePolicyInfo(RoutePolicy policy, Source source, long applied) {

    /** The origin of a policy. */
    public enum Source {
        /** The node's configuration; the policy returns after a restart. */
        CONFIGURATION,
        /** An operator; the policy is stored, and survives restarts. */
        OPERATION
    }

    public RoutePolicyInfo {
        Objects.requireNonNull(policy, "policy");
        Objects.requireNonNull(source, "source");
    }
}
