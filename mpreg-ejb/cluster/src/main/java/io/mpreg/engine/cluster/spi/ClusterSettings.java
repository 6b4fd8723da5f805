package io.mpreg.engine.cluster.spi;

import java.time.Duration;

/**
 * The settings of gossip and links.
 *
 * @param gossipInterval {@code mpreg.cluster.gossip-interval}: the interval of gossip rounds
 * @param gossipFanOut {@code mpreg.cluster.gossip-fan-out}: the members that get a digest in each
 *     round
 * @param antiEntropyInterval {@code mpreg.cluster.anti-entropy-interval}: the interval of full
 *     comparisons with one member
 * @param laneBytes {@code mpreg.cluster.lane-bytes}: the send buffer per member and class of
 *     traffic
 * @param maxInterests {@code mpreg.cluster.max-interests}: the patterns that a node announces
 *     exactly. Beyond that, it announces broader ones.
 * @param withoutMajority {@code mpreg.cluster.without-majority}: what a node does while the
 *     registry has no majority
 */
public record ClusterSettings(
        Duration gossipInterval,
        int gossipFanOut,
        Duration antiEntropyInterval,
        long laneBytes,
        int maxInterests,
        WithoutMajority withoutMajority) {

    public ClusterSettings {
        atLeast("gossipInterval", gossipInterval.toMillis(), 10, " ms");
        atLeast("gossipFanOut", gossipFanOut, 1, "");
        atLeast("antiEntropyInterval", antiEntropyInterval.toMillis(), 10, " ms");
        atLeast("laneBytes", laneBytes, 1 << 16, " bytes");
        atLeast("maxInterests", maxInterests, 1, "");
    }

    public static ClusterSettings defaults() {
        return new ClusterSettings(
                Duration.ofSeconds(1),
                3,
                Duration.ofSeconds(10),
                4 << 20,
                20_000,
                WithoutMajority.AUTO);
    }

    private static void atLeast(String name, long value, long least, String unit) {
        if (value < least) {
            throw new IllegalArgumentException(
                    name + " must be at least " + least + unit + ", was " + value + unit);
        }
    }
}
