package io.mpreg.engine.federation.graph;

import java.time.Duration;

/**
 * The limits and times of routing between clusters.
 *
 * @param maxHops the maximum number of links on a path
 * @param refresh the interval at which an unchanged cluster announces itself again
 * @param holdDown the time for which a restored link is avoided
 * @param halfLife the time in which the penalty for a link's failures halves
 */
public record GraphSettings(int maxHops, Duration refresh, Duration holdDown, Duration halfLife) {

    public static GraphSettings defaults() {
        return new GraphSettings(
                10, Duration.ofSeconds(60), Duration.ofSeconds(3), Duration.ofSeconds(15));
    }

    public GraphSettings withMaxHops(int hops) {
        return new GraphSettings(hops, refresh, holdDown, halfLife);
    }

    /** Returns the lifetime of an announcement, which outlasts two missing refreshes. */
    Duration ttl() {
        return refresh.multipliedBy(3);
    }
}
