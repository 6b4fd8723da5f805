package io.mpreg.bench.stream;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * The count of one reader on its way through a number of messages. Its time runs from the first
 * arrival, because joining a group is no part of a rate.
 */
final class Replay implements IntConsumer {
    private static final long POLL_MS = 20;
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(60);

    private final long messages;
    private final CountDownLatch done = new CountDownLatch(1);

    /** Only the reader writes, one arrival at a time. */
    private volatile long count;

    private long first;
    private long begun;
    private double rate;

    Replay(long messages) {
        this.messages = messages;
    }

    @Override
    public void accept(int arrived) {
        long before = count;
        if (before == 0) {
            first = arrived;
            begun = System.nanoTime();
        }
        count = before + arrived;
        if (before < messages && before + arrived >= messages) {
            rate = (before + arrived - first) / ((System.nanoTime() - begun) / 1e9);
            done.countDown();
        }
    }

    /** Waits until all messages have arrived, or they are no longer wanted. */
    void await(BooleanSupplier wanted) throws InterruptedException {
        long seen = 0;
        long progressed = System.nanoTime();
        while (!done.await(POLL_MS, TimeUnit.MILLISECONDS) && wanted.getAsBoolean()) {
            if (count > seen) {
                seen = count;
                progressed = System.nanoTime();
            } else if (System.nanoTime() - progressed > STALL_NS) {
                throw new IllegalStateException(
                        "a replay has stalled after " + seen + " of " + messages + " messages");
            }
        }
    }

    /** Waits for all messages, and returns how many came in a second. */
    double rate() throws InterruptedException {
        await(() -> true);
        return rate;
    }
}
