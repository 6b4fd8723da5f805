package io.mpreg.engine.queue.spi;

import io.mpreg.engine.time.DurationHistogram;

/**
 * The figures of a queue that cost the same however many messages it has. A message counts once for
 * each group that gets it.
 *
 * @param oldestMs the age of the oldest message that is next in a group
 * @param work the times from delivery to acknowledgement
 */
public record QueueGauges(
        boolean paused,
        int ready,
        int unacknowledged,
        int delayed,
        int dead,
        long oldestMs,
        int consumers,
        Counts counts,
        DurationHistogram work) {
    /** The counts since the node's start, and the rates of the last ten seconds. */
    public record Counts(
            long sent,
            long acknowledged,
            long redelivered,
            long dead,
            long expired,
            double sentPerSecond,
            double acknowledgedPerSecond) {}
}
