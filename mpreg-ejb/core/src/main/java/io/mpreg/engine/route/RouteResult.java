package io.mpreg.engine.route;

import java.util.List;

/**
 * The route of a message.
 *
 * @param targets the receivers, each once
 * @param path the nodes on the route
 * @param federationPath the clusters on the route; empty if it stays in this cluster
 * @param estimatedLatencyMs the estimated latency in milliseconds
 * @param routeId the route's id in logs and monitoring
 * @param policy the id of the applied policy
 * @param cached whether it came from the route cache
 * @param fallback the reason why the route could not leave the cluster; otherwise empty
 * @param index the targets by their filters
 */
public record RouteResult(
        List<Target> targets,
        List<String> path,
        List<String> federationPath,
        double estimatedLatencyMs,
        long routeId,
        String policy,
        boolean cached,
        String fallback,
        TargetIndex index) {

    public RouteResult {
        targets = List.copyOf(targets);
        path = List.copyOf(path);
        federationPath = List.copyOf(federationPath);
    }

    /** Returns whether the message has to leave the cluster. */
    public boolean federationRequired() {
        return !federationPath.isEmpty();
    }

    /** Returns whether a receiver is on another node. */
    public boolean leavesNode() {
        return path.size() > 1;
    }

    /** Returns a copy that is marked as cached. */
    RouteResult fromCache() {
        return new RouteResult(
                targets,
                path,
                federationPath,
                estimatedLatencyMs,
                routeId,
                policy,
                true,
                fallback,
                index);
    }
}
