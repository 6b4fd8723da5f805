package io.mpreg.engine.monitor;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Counts operations and measures how long they take, over a window of several intervals.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; counting never blocks.
 */
final class Meter {

    /** Intervals per window; a minute at the default interval. */
    static final int WINDOW = 12;

    private static final long MAX_NANOS = Duration.ofHours(1).toNanos();
    private static final long UNIT_NANOS = 1_000;

    private final LongAdder operations = new LongAdder();
    private final List<LongSupplier> externalCounts = new CopyOnWriteArrayList<>();
    private final LongAdder errors = new LongAdder();
    private final Recorder latencies = new Recorder(UNIT_NANOS, MAX_NANOS, 2);
    private final Object lock = new Object();

    // Guarded by lock.
    private final Histogram[] histograms = new Histogram[WINDOW];
    private final long[] operationsBefore = new long[WINDOW];
    private final long[] errorsBefore = new long[WINDOW];
    private final Histogram scratch = histogram();
    private int at;
    private double rate;
    private long collectedAt;
    private boolean idle;

    Meter() {
        Arrays.setAll(histograms, interval -> histogram());
    }

    void count(boolean success, long nanos) {
        operations.increment();
        if (!success) {
            errors.increment();
        }
        if (nanos > 0) {
            latencies.recordValue(Math.min(nanos, MAX_NANOS));
        }
    }

    /** Counts successful operations of one latency. */
    void countMany(long count, long nanos) {
        operations.add(count);
        latencies.recordValueWithCount(Math.max(0, Math.min(nanos, MAX_NANOS)), count);
    }

    /** Counts the later failure of operations that are counted already. */
    void countFailures(long count) {
        errors.add(count);
    }

    /** Returns a copy of the window's latencies. */
    Histogram window() {
        synchronized (lock) {
            collect();
            Histogram sum = histogram();
            for (Histogram interval : histograms) {
                add(interval, sum);
            }
            return sum;
        }
    }

    /** Adds an external counter of operations. */
    void alsoCounts(LongSupplier more) {
        externalCounts.add(more);
    }

    void countAll(Event[] events, int count) {
        operations.add(count);
        int from = 0;
        long failures = 0;
        for (int i = 0; i < count; i++) {
            failures += events[i].success() ? 0 : 1;
            boolean last = i + 1 == count;
            long nanos = events[i].latencyNanos();
            if (last || events[i + 1].latencyNanos() != nanos) {
                if (nanos > 0) {
                    latencies.recordValueWithCount(Math.min(nanos, MAX_NANOS), i + 1L - from);
                }
                from = i + 1;
            }
        }
        if (failures > 0) {
            errors.add(failures);
        }
    }

    void countAll(EventChunk chunk) {
        int count = chunk.size();
        operations.add(count);
        if (!chunk.success()) {
            errors.add(count);
        }
        int from = 0;
        for (int i = chunk.isUniform() ? Math.max(0, count - 1) : 0; i < count; i++) {
            long nanos = chunk.latencyNanos(i);
            if (i + 1 == count || chunk.latencyNanos(i + 1) != nanos) {
                if (nanos > 0) {
                    latencies.recordValueWithCount(Math.min(nanos, MAX_NANOS), i + 1L - from);
                }
                from = i + 1;
            }
        }
    }

    /** Ends an interval. */
    void rotate(Duration interval) {
        synchronized (lock) {
            collect();
            long total = operations();
            rate = (total - operationsBefore[at]) / (interval.toNanos() / 1e9);
            at = (at + 1) % WINDOW;
            if (histograms[at].getTotalCount() > 0) {
                histograms[at].reset();
            }
            operationsBefore[at] = total;
            errorsBefore[at] = errors.sum();
        }
    }

    MeterSnapshot read() {
        synchronized (lock) {
            collect();
            Histogram all = hasLatencies() ? window() : histograms[at];
            int first = (at + 1) % WINDOW;
            long failed = errors.sum();
            long total = Math.max(failed, operations());
            long recent = total - operationsBefore[first];
            long recentErrors = failed - errorsBefore[first];
            return new MeterSnapshot(
                    total,
                    failed,
                    rate,
                    Math.max(0, recent),
                    recent <= 0 ? 0 : Math.min(1, Math.max(0, recentErrors) / (double) recent),
                    percentile(all, 50),
                    percentile(all, 95),
                    percentile(all, 99));
        }
    }

    private boolean hasLatencies() {
        for (Histogram interval : histograms) {
            if (interval.getTotalCount() > 0) {
                return true;
            }
        }
        return false;
    }

    private long operations() {
        long sum = operations.sum();
        for (LongSupplier more : externalCounts) {
            sum += more.getAsLong();
        }
        return sum;
    }

    /* An operation is counted before its latency, so a meter is idle only after a further look. */
    private void collect() {
        long counted = operations.sum();
        if (idle && counted == collectedAt) {
            return;
        }
        latencies.getIntervalHistogramInto(scratch);
        idle = counted == collectedAt && scratch.getTotalCount() == 0;
        collectedAt = counted;
        add(scratch, histograms[at]);
    }

    /* HdrHistogram scans all buckets even if they are empty, as they are on an idle node. */
    private static void add(Histogram part, Histogram sum) {
        if (part.getTotalCount() > 0) {
            sum.add(part);
        }
    }

    private static long percentile(Histogram all, int percent) {
        return all.getTotalCount() == 0 ? 0 : all.getValueAtPercentile(percent);
    }

    private static Histogram histogram() {
        return new Histogram(UNIT_NANOS, MAX_NANOS, 2);
    }
}
