package io.mpreg.engine.queue.state;

import io.mpreg.engine.queue.live.QueueContext;
import org.HdrHistogram.Histogram;

/** What a queue has done since its node started. Guarded by the queue's lock. */
public final class QueueCounters {

    private static final int DIGITS = 2;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final double MICROS_PER_MILLI = 1_000;

    public long sent;
    public long delivered;
    public long acknowledged;
    public long failed;
    public long expired;
    public long requeued;
    public long deadLettered;

    /** Messages that were given up and not kept. */
    public long dropped;

    public final EventRate sending;
    public final EventRate delivering;
    public final EventRate acknowledging;

    /** How long consumers worked on what they acknowledged, in microseconds; grows as needed. */
    private final Histogram processing = new Histogram(DIGITS);

    /**
     * @param now the time in queues, in milliseconds
     */
    QueueCounters(long now) {
        sending = new EventRate(now);
        delivering = new EventRate(now);
        acknowledging = new EventRate(now);
    }

    public void sent(long now) {
        sent++;
        sending.count(now);
    }

    void delivered(long now) {
        delivered++;
        delivering.count(now);
    }

    /**
     * A message was acknowledged.
     *
     * @param now the time of the clock, in nanoseconds
     * @param handedAt when the listener got it; negative if it did not
     */
    void acknowledged(long now, long handedAt) {
        acknowledged++;
        acknowledging.count(now / QueueContext.NANOS_PER_MILLI);
        if (handedAt >= 0) {
            processing.recordValue(Math.max(0, now - handedAt) / NANOS_PER_MICRO);
        }
    }

    /** A percentile of the time that consumers worked on what they acknowledged, in ms. */
    public double processingMs(double percentile) {
        return processing.getValueAtPercentile(percentile) / MICROS_PER_MILLI;
    }

    public double successRate() {
        long ended = acknowledged + deadLettered;
        return ended == 0 ? 1 : acknowledged / (double) ended;
    }
}
