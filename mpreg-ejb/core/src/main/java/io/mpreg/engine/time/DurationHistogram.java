package io.mpreg.engine.time;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.LongStream;

/**
 * Counts of durations in the fixed buckets of all exported histograms.
 *
 * <p><b>Threads.</b> Thread-safe, except for {@link #recordExclusively}.
 */
public final class DurationHistogram {
    private static final long[] BOUNDS =
            LongStream.of(
                            100,
                            1_000,
                            5_000,
                            10_000,
                            25_000,
                            50_000,
                            100_000,
                            250_000,
                            500_000,
                            1_000_000,
                            2_500_000,
                            10_000_000,
                            60_000_000)
                    .map(TimeUnit.MICROSECONDS::toNanos)
                    .toArray();

    /** The number of buckets. The last one has no upper bound. */
    public static final int BUCKETS = BOUNDS.length + 1;

    /* The buckets, then the sum in microseconds, which does not overflow in a node's lifetime. */
    private final AtomicLongArray cells = new AtomicLongArray(BUCKETS + 1);

    /** Returns the inclusive upper bound of a bucket in seconds. */
    public static double bound(int bucket) {
        return bucket < BOUNDS.length ? BOUNDS[bucket] / 1e9 : Double.POSITIVE_INFINITY;
    }

    public void record(long nanos) {
        cells.incrementAndGet(bucket(nanos));
        cells.addAndGet(BUCKETS, micros(nanos));
    }

    /** Records without atomic instructions; the caller excludes other writers. */
    public void recordExclusively(long nanos) {
        recordExclusively(nanos, 1);
    }

    /** Records a number of equal durations, under the same rule. */
    public void recordExclusively(long nanos, int count) {
        increase(bucket(nanos), count);
        increase(BUCKETS, count * micros(nanos));
    }

    private void increase(int cell, long amount) {
        cells.setOpaque(cell, cells.getPlain(cell) + amount);
    }

    private static long micros(long nanos) {
        return (Math.max(0, nanos) + 500) / 1_000;
    }

    private static int bucket(long nanos) {
        int bucket = 0;
        while (bucket < BOUNDS.length && nanos > BOUNDS[bucket]) {
            bucket++;
        }
        return bucket;
    }

    /** Returns a new histogram with the durations of both. */
    public DurationHistogram plus(DurationHistogram other) {
        DurationHistogram sum = copy();
        for (int i = 0; i <= BUCKETS; i++) {
            sum.increase(i, other.cells.get(i));
        }
        return sum;
    }

    public DurationHistogram copy() {
        DurationHistogram copy = new DurationHistogram();
        for (int i = 0; i <= BUCKETS; i++) {
            copy.increase(i, cells.get(i));
        }
        return copy;
    }

    /** Returns the number of durations up to the bound of a bucket. */
    public long countUpTo(int bucket) {
        long sum = 0;
        for (int i = 0; i <= bucket; i++) {
            sum += cells.get(i);
        }
        return sum;
    }

    public long count() {
        return countUpTo(BUCKETS - 1);
    }

    public double sumSeconds() {
        return cells.get(BUCKETS) / 1e6;
    }
}
