package io.mpreg.engine.transport;

import io.mpreg.api.ErrorCode;
import io.mpreg.engine.time.Clock;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Request statistics of the last five minutes and a circuit breaker, for one connection or for all.
 * An unused instance takes almost no memory.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads, without a lock.
 */
public final class LinkHealth {

    private static final int SLICES = 10;
    private static final long SLICE_NANOS = 30_000_000_000L;
    private static final double NANOS_PER_MILLI = 1e6;

    /** Latency buckets: four per doubling, starting at one microsecond. */
    private static final int BUCKETS = 112;

    private final Clock clock;
    private final AtomicReferenceArray<@Nullable Slice> slices = new AtomicReferenceArray<>(SLICES);
    private final CircuitBreaker breaker;

    public LinkHealth(Clock clock, BreakerSettings breaking) {
        this.clock = clock;
        this.breaker = new CircuitBreaker(breaking, clock);
    }

    /**
     * Returns whether an error is a fault of the node or the connection rather than of the request.
     */
    public static boolean isFault(ErrorCode code) {
        return switch (code) {
            case INTERNAL,
                    UNAVAILABLE,
                    TIMED_OUT,
                    STORAGE,
                    STORAGE_CORRUPT,
                    STORAGE_LOCKED,
                    STORAGE_FULL ->
                    true;
            default -> false;
        };
    }

    /** Returns whether an error means that the node fails regardless of the request. */
    public static boolean isFailureOfNode(ErrorCode code) {
        // A full disk does not count: consuming frees space and must continue.
        return switch (code) {
            case INTERNAL, UNAVAILABLE, STORAGE, STORAGE_CORRUPT, STORAGE_LOCKED -> true;
            default -> false;
        };
    }

    /** Records an outcome in the statistics only. */
    public void recordWithoutBreaker(boolean good, long nanos, long now) {
        slice(now / SLICE_NANOS, nanos).add(1, good, nanos);
    }

    /** Records a request that ended at {@code now} on the monotonic clock. */
    public void completed(boolean good, long nanos, long now) {
        slice(now / SLICE_NANOS, nanos).add(1, good, nanos);
        if (!good) {
            breaker.failed();
        } else if (breaker.isDisturbed()) {
            breaker.succeeded();
        }
    }

    /** Records several successful requests with the same latency. */
    public void completed(int count, long nanos, long now) {
        slice(now / SLICE_NANOS, nanos).add(count, true, nanos);
        for (int i = 0; i < count && breaker.isDisturbed(); i++) {
            breaker.succeeded();
        }
    }

    /** Returns whether the breaker is open. */
    public boolean isBroken() {
        return breaker.mode() == CircuitBreaker.Mode.OPEN;
    }

    public CircuitBreaker breaker() {
        return breaker;
    }

    /** Frees the statistics that are older than five minutes. */
    public void trim() {
        long now = clock.nanos() / SLICE_NANOS;
        for (int i = 0; i < SLICES; i++) {
            Slice slice = slices.get(i);
            if (slice != null && now - slice.number >= SLICES) {
                slices.compareAndSet(i, slice, null);
            }
        }
    }

    /** Summarizes the last five minutes. */
    public HealthReading read() {
        long now = clock.nanos() / SLICE_NANOS;
        Sum all = new Sum();
        Sum late = new Sum();
        Sum early = new Sum();
        for (int i = 0; i < SLICES; i++) {
            Slice slice = slices.get(i);
            if (slice != null && now - slice.number < SLICES) {
                all.add(slice);
                (now - slice.number < 2 ? late : early).add(slice);
            }
        }
        if (all.count == 0) {
            return HealthReading.NOTHING;
        }
        return new HealthReading(
                all.count,
                1 - all.errorRate(),
                all.average() / NANOS_PER_MILLI,
                all.percentile(0.95) / NANOS_PER_MILLI,
                all.percentile(0.99) / NANOS_PER_MILLI,
                all.stability(),
                trend(early, late));
    }

    private static HealthTrend trend(Sum early, Sum late) {
        if (late.count > 0 && late.errorRate() >= 0.5) {
            return HealthTrend.CRITICAL;
        }
        if (early.count == 0 || late.count == 0) {
            return HealthTrend.STABLE;
        }
        double errors = late.errorRate() - early.errorRate();
        double slower = late.average() / Math.max(1, early.average());
        if (errors > 0.05 || slower > 1.5) {
            return HealthTrend.DEGRADING;
        }
        return errors < -0.05 || slower < 0.67 ? HealthTrend.IMPROVING : HealthTrend.STABLE;
    }

    private Slice slice(long number, long nanos) {
        int place = (int) Math.floorMod(number, (long) SLICES);
        while (true) {
            Slice known = slices.get(place);
            if (known != null && known.number >= number) {
                return known;
            }
            Slice made = new Slice(number, bucket(micros(nanos)));
            if (slices.compareAndSet(place, known, made)) {
                return made;
            }
        }
    }

    /** The statistics of one time slice. */
    private static final class Slice {

        private final long number;
        private final LongAdder count = new LongAdder();
        private final LongAdder failed = new LongAdder();
        private final LongAdder nanos = new LongAdder();
        private final LongAdder squares = new LongAdder();

        // A quiet connection has one request in a slice, so the other buckets are created on
        // demand.
        private final int firstBucket;
        private final AtomicInteger inFirstBucket = new AtomicInteger();
        private final AtomicReference<@Nullable AtomicIntegerArray> others =
                new AtomicReference<>();

        Slice(long number, int firstBucket) {
            this.number = number;
            this.firstBucket = firstBucket;
        }

        void add(int requests, boolean good, long time) {
            count.add(requests);
            if (!good) {
                failed.add(requests);
            }
            long micros = micros(time);
            nanos.add(requests * time);
            squares.add(requests * micros * micros);
            int bucket = bucket(micros);
            if (bucket == firstBucket) {
                inFirstBucket.addAndGet(requests);
                return;
            }
            if (others.get() == null) {
                others.compareAndSet(null, new AtomicIntegerArray(BUCKETS));
            }
            Objects.requireNonNull(others.get()).addAndGet(bucket, requests);
        }
    }

    private static long micros(long nanos) {
        return Math.max(0, nanos) / 1_000;
    }

    static int bucket(long micros) {
        long shifted = micros + 4;
        int exponent = 63 - Long.numberOfLeadingZeros(shifted);
        int step = (int) (shifted >>> (exponent - 2) & 3);
        return Math.min(BUCKETS - 1, (exponent - 2) * 4 + step);
    }

    /** Returns the exclusive upper bound of a bucket in microseconds. */
    static long bound(int bucket) {
        int exponent = bucket / 4 + 2;
        return ((4L + bucket % 4 + 1) << (exponent - 2)) - 4;
    }

    /** The sum of several slices. */
    private static final class Sum {

        private final long[] buckets = new long[BUCKETS];
        private long count;
        private long failed;
        private double nanos;
        private double squares;

        void add(Slice slice) {
            count += slice.count.sum();
            failed += slice.failed.sum();
            nanos += slice.nanos.sum();
            squares += slice.squares.sum();
            buckets[slice.firstBucket] += slice.inFirstBucket.get();
            AtomicIntegerArray others = slice.others.get();
            for (int i = 0; others != null && i < BUCKETS; i++) {
                buckets[i] += others.get(i);
            }
        }

        double errorRate() {
            return count == 0 ? 0 : (double) failed / count;
        }

        double average() {
            return count == 0 ? 0 : nanos / count;
        }

        double stability() {
            double mean = average() / 1_000;
            if (mean <= 0) {
                return 1;
            }
            double variance = Math.max(0, squares / count - mean * mean);
            return Math.max(0, 1 - Math.sqrt(variance) / mean);
        }

        double percentile(double share) {
            long wanted = (long) Math.ceil(share * count);
            long seen = 0;
            for (int i = 0; i < BUCKETS; i++) {
                seen += buckets[i];
                if (seen >= wanted && seen > 0) {
                    return bound(i) * 1_000.0;
                }
            }
            return bound(BUCKETS - 1) * 1_000.0;
        }
    }
}
