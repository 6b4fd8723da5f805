package io.mpreg.engine.cache.spi;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.positive;

import java.time.Duration;
import java.util.Optional;

/**
 * Settings for coordination with peers and for periodic work.
 *
 * @param resolver the conflict rule for VECTOR_CLOCK regions
 * @param maxTombstones the limit of tombstones in a replicated region
 * @param tombstoneTime the lifetime of a tombstone
 * @param gossipInterval the interval between digests, and between maintenance ticks
 * @param analyticsInterval the interval between metric publications
 * @param checkTimeout the longest wait for a peer's reply
 * @param quorumTime the time after the loss of a node from which a minority serves atomic
 *     operations in regions that leave this open; empty for never
 */
public record CoordinationSettings(
        ConflictResolver resolver,
        int maxTombstones,
        Duration tombstoneTime,
        Duration gossipInterval,
        Duration analyticsInterval,
        Duration checkTimeout,
        Optional<Duration> quorumTime) {

    public CoordinationSettings {
        atLeast("maxTombstones", maxTombstones, 1);
        positive("tombstoneTime", tombstoneTime);
        positive("gossipInterval", gossipInterval);
        positive("analyticsInterval", analyticsInterval);
        positive("checkTimeout", checkTimeout);
    }

    public static CoordinationSettings defaults() {
        return new CoordinationSettings(
                ConflictResolver.LAST_WRITER_WINS,
                10_000,
                Duration.ofMinutes(10),
                Duration.ofSeconds(1),
                Duration.ofSeconds(5),
                Duration.ofSeconds(5),
                Optional.empty());
    }
}
