package io.mpreg.bench.pubsub.local;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/** The number of messages that a subscriber has received, on a cache line of its own. */
public final class Arrivals {

    private static final int CELL = 16;
    private static final long PAUSE_NS = 10_000;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);

    private final AtomicLongArray cells = new AtomicLongArray(2 * CELL);

    /** Counts a message; one thread at a time calls this. */
    public void count() {
        cells.lazySet(CELL, cells.getPlain(CELL) + 1);
    }

    /** Waits until this many messages have arrived. */
    public void await(long messages) {
        long begun = System.nanoTime();
        while (cells.get(CELL) < messages) {
            if (System.nanoTime() - begun > PATIENCE_NS) {
                throw new IllegalStateException(
                        "messages were lost: " + cells.get(CELL) + " of " + messages + " arrived");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
