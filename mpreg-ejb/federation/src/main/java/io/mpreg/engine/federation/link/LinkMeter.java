package io.mpreg.engine.federation.link;

import io.mpreg.engine.time.DurationHistogram;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/**
 * The counts and round trips of the link to one cluster, over all its connections.
 *
 * <p><b>Threads.</b> Written on the link loop, read by any thread.
 */
final class LinkMeter {

    private static final int SAMPLES = 256;
    private static final double NANOS_PER_MILLI = 1e6;

    final LongAdder connects = new LongAdder();
    final LongAdder forwarded = new LongAdder();
    final LongAdder received = new LongAdder();
    final LongAdder framesSent = new LongAdder();
    final LongAdder bytesSent = new LongAdder();
    final LongAdder bytesReceived = new LongAdder();
    final DurationHistogram roundTrips = new DurationHistogram();

    private final long[] trips = new long[SAMPLES];
    private long tripCount;

    synchronized void roundTrip(long nanos) {
        roundTrips.record(nanos);
        trips[(int) (tripCount++ % SAMPLES)] = nanos;
    }

    synchronized double percentileMs(double share) {
        long[] sorted = Arrays.copyOf(trips, (int) Math.min(tripCount, SAMPLES));
        Arrays.sort(sorted);
        return sorted.length == 0 ? 0 : sorted[(int) (share * sorted.length)] / NANOS_PER_MILLI;
    }
}
