package io.mpreg.engine.queue.spi;

import io.mpreg.engine.topic.QueueKind;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.util.List;

/**
 * The settings for queues whose owner is another node, or is about to be.
 *
 * @param park {@code mpreg.queue.park}: whether sends wait on this node's disk while their queue
 *     has no owner: {@code true}, {@code false}, or queue patterns such as {@code orders.#, audit}.
 *     See {@code docs/how-to/queues.md#in-a-cluster}. Default: false.
 * @param ownerWait {@code mpreg.queue.owner-wait}: how long a request waits for the election of a
 *     queue's leader. For a moving queue, {@code hand-over-time} is added.
 * @param handOverTime {@code mpreg.queue.hand-over-time}: the time that a stopping node has to move
 *     its queues. With 0 they wait for its return.
 * @param exactDepth {@code mpreg.queue.exact-depth}: whether a bound queue refuses the copies that
 *     this node has sent before it heard that the queue is full, as in 0.4.0. The other receivers
 *     then have the refused message. If false, those copies exceed {@code maxDepth}.
 */
public record OwnerSettings(
        List<TopicPattern> park, Duration ownerWait, Duration handOverTime, boolean exactDepth) {
    /** The settings of a node without configuration. */
    public static final OwnerSettings PRESET =
            new OwnerSettings(List.of(), Duration.ofSeconds(10), Duration.ofSeconds(15), false);

    /** The prefix of the node's queues that hold messages for a queue elsewhere. */
    public static final String PARKED = QueueKind.PARKED.prefixes().get(0);

    public OwnerSettings {
        park = List.copyOf(park);
    }

    /** Returns whether the sends to a queue are parked without asking for it. */
    public boolean parks(String queue) {
        return !park.isEmpty()
                && !QueueKind.of(queue).isReserved()
                && park.stream().anyMatch(pattern -> pattern.matchesName(queue));
    }
}
