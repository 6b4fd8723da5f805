package io.mpreg.bench.pubsub;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Counts of several receivers, each of which counts on one thread at a time. */
final class DeliveryCounts {

    /** The distance between counters that avoids false sharing. */
    private static final int APART = 16;

    private final AtomicLongArray counts;
    private final int receivers;
    private volatile @Nullable Thread waiter;

    DeliveryCounts(int receivers) {
        this.receivers = receivers;
        this.counts = new AtomicLongArray(receivers * APART);
    }

    void received(int receiver) {
        int at = receiver * APART;
        counts.lazySet(at, counts.getPlain(at) + 1);
        LockSupport.unpark(waiter);
    }

    /** Sets the thread to wake at each delivery. */
    void wake(@Nullable Thread thread) {
        waiter = thread;
    }

    /** Returns the total of all receivers. */
    long sum() {
        long sum = 0;
        for (int i = 0; i < receivers; i++) {
            sum += counts.get(i * APART);
        }
        return sum;
    }

    /** Returns the count of the slowest receiver. */
    long fewest() {
        long fewest = Long.MAX_VALUE;
        for (int i = 0; i < receivers; i++) {
            fewest = Math.min(fewest, counts.get(i * APART));
        }
        return fewest;
    }
}
