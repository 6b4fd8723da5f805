package io.mpreg.bench.report;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.DoubleStream;

/**
 * The latencies of one turn.
 *
 * <p><b>Threads.</b> Any thread may add; {@link #take} follows the last of them.
 */
public final class Latencies {

    /** The most samples of a turn. */
    public static final int CAPACITY = 1 << 20;

    /** The names of the values of {@link #take}. */
    public static final List<String> PERCENTILES = List.of("p50", "p90", "p99", "p999");

    private static final double[] SHARES = {0.5, 0.9, 0.99, 0.999};

    private final long[] nanos = new long[CAPACITY];
    private final AtomicInteger count = new AtomicInteger();

    /**
     * Adds the time since a {@link System#nanoTime}, which may be from another process of this
     * machine.
     */
    public void addSince(long start) {
        nanos[count.getAndIncrement()] = System.nanoTime() - start;
    }

    /** Returns the percentiles in microseconds, and forgets the samples. */
    public double[] take() {
        int samples = count.getAndSet(0);
        Arrays.sort(nanos, 0, samples);
        return DoubleStream.of(SHARES)
                .map(share -> nanos[(int) (share * (samples - 1))] / 1e3)
                .toArray();
    }
}
