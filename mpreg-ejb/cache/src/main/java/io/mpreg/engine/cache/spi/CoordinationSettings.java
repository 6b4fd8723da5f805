package io.mpreg.engine.cache.spi;

import static io.mpreg.engine.SettingRanges.atLeast;
import static io.mpreg.engine.SettingRanges.positive;

import java.time.Duration;
import java.util.Optional;

/**
 * Settings for coordination with peers and for periodic work.
 *
 * @param resolver {@code mpreg.cache.resolver}: which concurrent write wins in a {@code
 *     VECTOR_CLOCK} region. It must be the same on all nodes.
 * @param maxTombstones {@code mpreg.cache.max-tombstones}: the limit of tombstones (remembered keys
 *     without an entry) per replicated region
 * @param tombstoneTime {@code mpreg.cache.tombstone-time}: the lifetime of a tombstone
 * @param gossipInterval {@code mpreg.cache.gossip-interval}: how often regions remove expired
 *     entries, compare digests with other nodes and check for due analytics
 * @param analyticsInterval {@code mpreg.cache.analytics-interval}: how often figures go to
 *     subscribers of {@code mpreg.cache.analytics}
 * @param checkTimeout {@code mpreg.cache.check-timeout}: how long a check or {@code warmFromPeers}
 *     waits for another node. A step of an atomic operation waits twice as long.
 * @param quorumTime {@code mpreg.cache.quorum-time}: how long after a start or the loss of a node a
 *     minority begins to serve atomic operations in {@code AUTO} regions. With 0, both sides of a
 *     partition serve. If unset, the only minority that serves is one node of two without a
 *     witness. See {@code docs/how-to/cache.md#atomic-operations}.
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
