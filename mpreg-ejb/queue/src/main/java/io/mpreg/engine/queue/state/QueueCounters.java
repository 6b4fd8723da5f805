package io.mpreg.engine.queue.state;

import io.mpreg.api.queue.QueueStats;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.time.DurationHistogram;
import java.util.Arrays;
import org.HdrHistogram.Histogram;

/**
 * The statistics of a queue since its node started. {@code now} is in monotonic milliseconds.
 * Guarded by the queue's lock.
 */
final class QueueCounters {

    private static final int DIGITS = 2;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final double MICROS_PER_MILLI = 1_000;

    long sent;
    long delivered;
    long acknowledged;
    long failed;
    long expired;
    long requeued;
    long deadLettered;

    /** The number of times that a stream's group began to wait for room in its window. */
    long fullWindows;

    /** The deliveries in leases. */
    long leased;

    /** The part of those that have become ordinary deliveries. */
    long expanded;

    // See QueueGauges.Counts.
    long examined;
    long rescans;
    long forgottenKeys;
    long unreadable;
    long expiredFailing;

    private final EventRate sending;
    private final EventRate delivering;
    private final EventRate acknowledging;
    final DurationHistogram work = new DurationHistogram();

    /** The processing times of acknowledged deliveries in microseconds; grows as needed. */
    private final Histogram processing = new Histogram(DIGITS);

    QueueCounters(long now) {
        sending = new EventRate(now);
        delivering = new EventRate(now);
        acknowledging = new EventRate(now);
    }

    void sent(long now) {
        sent++;
        sending.count(now, 1);
    }

    void delivered(long now) {
        delivered(now, 1);
    }

    void delivered(long now, int count) {
        delivered += count;
        delivering.count(now, count);
    }

    /**
     * Counts acknowledgements. {@code handedAt} is negative if the listener never got the
     * deliveries.
     */
    void acknowledged(long now, long nanos, long handedAt, int count) {
        acknowledged += count;
        acknowledging.count(now, count);
        if (handedAt >= 0) {
            work.recordExclusively(nanos - handedAt, count);
            processing.recordValueWithCount(Math.max(0, nanos - handedAt) / NANOS_PER_MICRO, count);
        }
    }

    QueueStats stats(long now, int depth, int inFlight, long oldestAge, int held) {
        return new QueueStats(
                sent,
                delivered,
                acknowledged,
                failed,
                expired,
                requeued,
                deadLettered,
                depth,
                inFlight,
                oldestAge,
                successRate(),
                sending.perSecond(now),
                delivering.perSecond(now),
                acknowledging.perSecond(now),
                processingMs(50),
                processingMs(95),
                processingMs(99),
                held);
    }

    private double processingMs(double percentile) {
        return processing.getValueAtPercentile(percentile) / MICROS_PER_MILLI;
    }

    private double successRate() {
        long ended = acknowledged + deadLettered;
        return ended == 0 ? 1 : acknowledged / (double) ended;
    }

    QueueGauges.Counts counts(long now) {
        return new QueueGauges.Counts(
                sent,
                acknowledged,
                requeued,
                deadLettered,
                expired,
                examined,
                rescans,
                forgottenKeys,
                unreadable,
                expiredFailing,
                sending.perSecond(now),
                acknowledging.perSecond(now));
    }

    /**
     * The rate of an event over the last ten full seconds. Times are monotonic milliseconds.
     * Guarded by the queue's lock.
     */
    static final class EventRate {

        private static final int SECONDS = 10;
        private static final int SLOTS = SECONDS + 1;
        private static final long MILLIS = 1_000;

        private final int[] counts = new int[SLOTS];
        private long second = Long.MIN_VALUE;
        private int slot;
        private final long began;

        EventRate(long now) {
            began = now;
        }

        void count(long now, int events) {
            if (Math.floorDiv(now, MILLIS) != second) {
                turn(Math.floorDiv(now, MILLIS));
            }
            counts[slot] += events;
        }

        /** Returns the rate; during the first ten seconds, the rate since the start. */
        double perSecond(long now) {
            turn(Math.floorDiv(now, MILLIS));
            long sum = -counts[slot];
            for (int count : counts) {
                sum += count;
            }
            long passed =
                    Math.min(SECONDS, Math.floorDiv(now, MILLIS) - Math.floorDiv(began, MILLIS));
            return passed < 1 ? counts[slot] : sum / (double) passed;
        }

        private void turn(long now) {
            if (second == Long.MIN_VALUE || now - second >= SLOTS) {
                Arrays.fill(counts, 0);
            } else {
                for (long next = second + 1; next <= now; next++) {
                    counts[(int) Math.floorMod(next, (long) SLOTS)] = 0;
                }
            }
            second = now;
            slot = (int) Math.floorMod(now, (long) SLOTS);
        }
    }
}
