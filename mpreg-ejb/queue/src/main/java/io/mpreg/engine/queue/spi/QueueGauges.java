package io.mpreg.engine.queue.spi;

import io.mpreg.api.stream.StreamInfo;
import io.mpreg.engine.time.DurationHistogram;
import java.util.Map;
import java.util.Optional;

/**
 * The figures of a queue that cost the same however many messages it has. A message counts once for
 * each group that gets it.
 *
 * @param unacknowledged the messages that are in flight or held
 * @param held those of them whose acknowledgements wait for a transaction
 * @param oldestHoldMs the time for which the first of those has waited
 * @param oldestMs the age of the oldest message that is next in a group
 * @param work the times from delivery to acknowledgement
 * @param stream present for a stream, to which no limit of depth applies
 * @param throttling present if the deliveries have limits
 */
public record QueueGauges(
        boolean paused,
        int ready,
        int unacknowledged,
        int held,
        long oldestHoldMs,
        int delayed,
        int dead,
        long oldestMs,
        int consumers,
        Counts counts,
        DurationHistogram work,
        Optional<Stream> stream,
        Optional<Throttling> throttling) {

    /**
     * The figures of a queue whose deliveries have limits.
     *
     * @param active true if the limits have held a consumer back within the last second
     * @param heldMs the time for which they have done so, since this node began to apply them
     * @param standstillMs the longest time for which a group with messages has had no delivery,
     *     unless it waits only for the rate
     */
    public record Throttling(boolean active, long heldMs, long standstillMs) {}

    /**
     * The figures of a stream.
     *
     * @param missedHere the messages that each group has missed since this node began to serve it
     * @param fullWindows the number of times that a group began to wait, because too many of its
     *     messages were unsettled
     * @param leased the deliveries in blocks
     * @param expanded the part of those that needed a state of their own later
     */
    public record Stream(
            StreamInfo info,
            Map<String, Long> missedHere,
            long fullWindows,
            long leased,
            long expanded) {}

    /**
     * The counts since the node's start, and the rates of the last ten seconds.
     *
     * @param examined the waiting messages that the selectors of consumers have examined
     * @param rescans the times that a selector's bookkeeping was full, so that it examines messages
     *     again
     * @param forgottenKeys the ordering keys without messages that their bound has taken from their
     *     consumers
     * @param unreadable the deliveries that their consumers could not decode
     * @param expiredFailing the messages whose time to live or retention ended while they were
     *     failing
     */
    public record Counts(
            long sent,
            long acknowledged,
            long redelivered,
            long dead,
            long expired,
            long examined,
            long rescans,
            long forgottenKeys,
            long unreadable,
            long expiredFailing,
            double sentPerSecond,
            double acknowledgedPerSecond) {}
}
