package io.mpreg.api.queue;

/**
 * The counters of a queue since its node started, and its current depth.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param sent messages accepted
 * @param delivered deliveries made, redeliveries included
 * @param acknowledged messages acknowledged
 * @param failed deliveries that were rejected or timed out
 * @param expired messages whose time to live ran out
 * @param requeued messages put back for another delivery
 * @param deadLettered messages that became dead letters
 * @param depth messages waiting
 * @param inFlight messages delivered and not yet acknowledged
 * @param oldestAgeMs age of the oldest waiting message, in milliseconds; 0 when none waits
 * @param successRate acknowledged in proportion to acknowledged and dead-lettered, 0 to 1; 1 when
 *     there are none
 * @param sentPerSecond messages accepted per second, over the last ten seconds
 * @param deliveredPerSecond deliveries made per second, likewise
 * @param acknowledgedPerSecond messages acknowledged per second, likewise
 * @param processingP50Ms the median of the time from a delivery to its acknowledgement, in
 *     milliseconds, since the node started; 0 when there were none
 * @param processingP95Ms its 95th percentile
 * @param processingP99Ms its 99th percentile
 * @param held messages whose acknowledgements wait for a transaction; they are not in flight
 * @since 0.1
 */
public record QueueStats(
        long sent,
        long delivered,
        long acknowledged,
        long failed,
        long expired,
        long requeued,
        long deadLettered,
        long depth,
        long inFlight,
        long oldestAgeMs,
        double successRate,
        double sentPerSecond,
        double deliveredPerSecond,
        double acknowledgedPerSecond,
        double processingP50Ms,
        double processingP95Ms,
        double processingP99Ms,
        long held) {

    /** Creates the statistics of a queue without held messages. */
    public QueueStats(
            long sent,
            long delivered,
            long acknowledged,
            long failed,
            long expired,
            long requeued,
            long deadLettered,
            long depth,
            long inFlight,
            long oldestAgeMs,
            double successRate,
            double sentPerSecond,
            double deliveredPerSecond,
            double acknowledgedPerSecond,
            double processingP50Ms,
            double processingP95Ms,
            double processingP99Ms) {
        this(
                sent,
                delivered,
                acknowledged,
                failed,
                expired,
                requeued,
                deadLettered,
                depth,
                inFlight,
                oldestAgeMs,
                successRate,
                sentPerSecond,
                deliveredPerSecond,
                acknowledgedPerSecond,
                processingP50Ms,
                processingP95Ms,
                processingP99Ms,
                0);
    }

    /** Creates counts without rates and times. */
    public QueueStats(
            long sent,
            long delivered,
            long acknowledged,
            long failed,
            long expired,
            long requeued,
            long deadLettered,
            long depth,
            long inFlight,
            long oldestAgeMs,
            double successRate) {
        this(
                sent,
                delivered,
                acknowledged,
                failed,
                expired,
                requeued,
                deadLettered,
                depth,
                inFlight,
                oldestAgeMs,
                successRate,
                0,
                0,
                0,
                0,
                0,
                0);
    }
}
