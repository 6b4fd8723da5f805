package io.mpreg.engine.queue.live;

import java.util.concurrent.atomic.LongAdder;

/**
 * The acknowledgement rate of a queue, smoothed over a few seconds.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class AcknowledgeRate {

    private static final long MIN_INTERVAL_NANOS = 500_000_000;
    private static final double KEPT = 0.5;

    private final QueueContext shared;
    private final LongAdder count = new LongAdder();
    private long then;
    private long before;
    private double rate;

    AcknowledgeRate(QueueContext shared) {
        this.shared = shared;
        this.then = shared.platform.clock().nanos();
    }

    void count(int acknowledgements) {
        count.add(acknowledgements);
    }

    public synchronized double perSecond() {
        long now = shared.platform.clock().nanos();
        long passed = now - then;
        if (passed >= MIN_INTERVAL_NANOS) {
            long total = count.sum();
            double last = (total - before) * 1e9 / passed;
            rate = KEPT * rate + (1 - KEPT) * last;
            before = total;
            then = now;
        }
        return rate;
    }
}
