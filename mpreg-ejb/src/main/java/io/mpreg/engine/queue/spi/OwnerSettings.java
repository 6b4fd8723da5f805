package io.mpreg.engine.queue.spi;

import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;

/**
 * The settings for queues whose owner is another node, or is about to be.
 *
 * @param park the names of the queues whose messages wait at the sender's node while they have no
 *     owner
 * @param ownerWait the time for which a request waits for an election or an answer
 * @param handOverTime the time that a stopping node spends on moving its queues; zero if they stay
 */
public record OwnerSettings(List<TopicPattern> park, Duration ownerWait, Duration handOverTime) {
    /** The settings of a node without configuration. */
    public static final OwnerSettings PRESET =
            new OwnerSettings(List.of(), Duration.ofSeconds(10), Duration.ofSeconds(15));

    /** The prefix of the node's queues that hold messages for a queue elsewhere. */
    public static final String PARKED = "mpreg.parked.";

    public OwnerSettings {
        park = List.copyOf(park);
    }

    /** Returns whether the sends to a queue are parked without asking for it. */
    public boolean parks(String queue) {
        return !park.isEmpty()
                && !queue.startsWith(TopicName.CONTROL_PREFIX)
                && park.stream().anyMatch(pattern -> pattern.matchesName(queue));
    }
}
