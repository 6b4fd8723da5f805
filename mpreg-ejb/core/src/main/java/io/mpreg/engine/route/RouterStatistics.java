package io.mpreg.engine.route;

import io.mpreg.api.MpregSystem;
import java.util.Map;

/**
 * The counts of a router since its start.
 *
 * @param byKind routes by message kind
 * @param bySystem routes by target system; one route may count in several
 * @param local routes that stayed in the cluster
 * @param federated routes that left the cluster
 * @param fallbacks routes that stayed because their target cluster was unreachable
 * @param cacheHits routes that came from the route cache
 * @param cachedRoutes routes that are cached now
 * @param averageMicros the mean time to compute a route, in microseconds
 * @param p50Micros the median of that time
 * @param p95Micros its 95th percentile
 * @param p99Micros its 99th percentile
 * @param policyApplications the number of routes by policy id
 */
public record RouterStatistics(
        Map<MessageKind, Long> byKind,
        Map<MpregSystem, Long> bySystem,
        long local,
        long federated,
        long fallbacks,
        long cacheHits,
        long cachedRoutes,
        double averageMicros,
        double p50Micros,
        double p95Micros,
        double p99Micros,
        Map<String, Long> policyApplications) {

    public RouterStatistics {
        byKind = Map.copyOf(byKind);
        bySystem = Map.copyOf(bySystem);
        policyApplications = Map.copyOf(policyApplications);
    }

    /** Returns the number of all routes. */
    public long total() {
        return local + federated;
    }

    /** Returns the share of routes that left the cluster, 0 to 1. */
    public double federationRatio() {
        return share(federated);
    }

    /** Returns the share of routes that stayed in the cluster and were meant to, 0 to 1. */
    public double localEfficiency() {
        return share(local - fallbacks);
    }

    /** Returns the share of routes that came from the route cache, 0 to 1. */
    public double cacheHitRatio() {
        return share(cacheHits);
    }

    private double share(long count) {
        return total() == 0 ? 0 : (double) count / total();
    }
}
