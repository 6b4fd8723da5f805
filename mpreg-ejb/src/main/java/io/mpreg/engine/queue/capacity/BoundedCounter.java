package io.mpreg.engine.queue.capacity;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts what is taken of something limited.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class BoundedCounter {

    private final long limit;
    private final AtomicLong taken = new AtomicLong();

    public BoundedCounter(long limit) {
        this.limit = limit;
    }

    /** Takes that much if it is there. */
    public boolean take(long amount) {
        while (true) {
            long before = taken.get();
            if (before + amount > limit) {
                return false;
            }
            if (taken.compareAndSet(before, before + amount)) {
                return true;
            }
        }
    }

    /** Whether not even one could be taken at this moment. */
    public boolean isFull() {
        return taken.get() >= limit;
    }

    /** Takes that much whether it is there or not. */
    public void force(long amount) {
        taken.addAndGet(amount);
    }

    public void release(long amount) {
        taken.addAndGet(-amount);
    }

    public long taken() {
        return taken.get();
    }

    public long limit() {
        return limit;
    }
}
