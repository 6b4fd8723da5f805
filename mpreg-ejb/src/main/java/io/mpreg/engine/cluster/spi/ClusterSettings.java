package io.mpreg.engine.cluster.spi;

import java.time.Duration;

/**
 * The settings of gossip and links.
 *
 * @param gossipInterval the time between two rounds of gossip
 * @param gossipFanOut the number of members that get a digest in each round
 * @param antiEntropyInterval the time between two explicit comparisons of versions with one member
 * @param laneBytes the bytes that may wait in one lane to one member
 * @param maxInterests the number of patterns that a node announces exactly
 * @param withoutMajority the policy of a node that reaches no majority of the registry's voters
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
