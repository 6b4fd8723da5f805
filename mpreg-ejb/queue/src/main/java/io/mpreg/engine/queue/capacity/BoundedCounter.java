package io.mpreg.engine.queue.capacity;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the use of a limited resource.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class BoundedCounter {

    private volatile long limit;
    private final AtomicLong taken = new AtomicLong();

    public BoundedCounter(long limit) {
        this.limit = limit;
    }

    /** Takes an amount if it fits within the limit. */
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

    public boolean isFull() {
        return taken.get() >= limit;
    }

    /** Takes an amount even beyond the limit. */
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

    /** Changes the limit. Amounts that are already taken stay taken. */
    public void limit(long changed) {
        limit = changed;
    }
}
