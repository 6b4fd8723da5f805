package io.mpreg.bench.pubsub;

import io.mpreg.bench.report.Series;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Publishes at the speed of the slowest subscriber. At most one window of messages is in flight, so
 * none are dropped.
 */
final class Flow {

    private static final int FLUSH_EVERY = 64;
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long PAUSE_NS = 20_000;

    private final Carrier carrier;
    private final DeliveryCounts tally;
    private final int window;
    private long published;

    Flow(Carrier carrier, DeliveryCounts tally, int window) {
        this.carrier = carrier;
        this.tally = tally;
        this.window = window;
    }

    /** Publishes until a message arrives, because a subscription takes a while to cross a link. */
    void awaitRoute() throws Exception {
        long end = System.nanoTime() + STALL_NS;
        while (tally.fewest() == 0 && System.nanoTime() < end) {
            carrier.publish();
            carrier.flush();
            TimeUnit.MILLISECONDS.sleep(200);
        }
        await(1, PAUSE_NS);
        TimeUnit.SECONDS.sleep(1);
        published = tally.fewest();
    }

    /** Publishes one message at a time, and returns the median milliseconds until its delivery. */
    double medianLatency(int samples) throws Exception {
        Series times = new Series();
        tally.wake(Thread.currentThread());
        for (int i = 0; i < samples; i++) {
            long begun = System.nanoTime();
            carrier.publish();
            carrier.flush();
            await(++published, TimeUnit.MILLISECONDS.toNanos(100));
            times.add((System.nanoTime() - begun) / 1e6);
        }
        tally.wake(null);
        return times.median();
    }

    /** Publishes for a time; returns deliveries a second, the last of them included. */
    double run(double seconds) throws Exception {
        long begun = System.nanoTime();
        long end = begun + (long) (seconds * 1e9);
        long before = tally.sum();
        while (System.nanoTime() < end) {
            for (int i = 0; i < FLUSH_EVERY; i++) {
                carrier.publish();
            }
            published += FLUSH_EVERY;
            carrier.flush();
            await(published - window, PAUSE_NS);
        }
        await(published, PAUSE_NS);
        return (tally.sum() - before) / ((System.nanoTime() - begun) / 1e9);
    }

    /*
     * Waits until every subscriber has received this number of messages.
     */
    private void await(long messages, long pause) {
        long last = -1;
        long stalled = 0;
        for (long least = tally.fewest(); least < messages; least = tally.fewest()) {
            long now = System.nanoTime();
            if (least != last) {
                last = least;
                stalled = now + STALL_NS;
            } else if (now - stalled > 0) {
                throw new IllegalStateException(
                        "messages were lost: a receiver has "
                                + least
                                + " where "
                                + messages
                                + " were due");
            }
            LockSupport.parkNanos(pause);
        }
    }
}
