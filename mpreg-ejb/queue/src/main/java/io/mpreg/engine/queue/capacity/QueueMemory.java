package io.mpreg.engine.queue.capacity;

import io.mpreg.engine.memory.MemoryAccount;

/**
 * The heap that all queues of a node share for message content.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueMemory {

    private static final long LOT_BYTES = 256 << 10;

    /** The approximate heap size of a copy that waits for a consumer that can decode it. */
    private static final int UNREADABLE_BYTES = 1 << 10;

    /** The copies that one consumer cannot decode may use an eighth of the budget. */
    private static final int UNREADABLE_PART = 8;

    private final MemoryAccount account;
    private final BoundedCounter cache;
    private final LotReservation cacheReservation;

    /** The bytes of urgent (FIRE_AND_FORGET) messages, which are never stored. */
    private final BoundedCounter urgent = new BoundedCounter(Long.MAX_VALUE);

    private final LotReservation urgentReservation;

    public QueueMemory(MemoryAccount account, long cacheBytes) {
        this.account = account;
        this.cache = new BoundedCounter(cacheBytes);
        this.cacheReservation = new LotReservation(account, LOT_BYTES, LOT_BYTES);
        this.urgentReservation = new LotReservation(account, LOT_BYTES, LOT_BYTES);
    }

    MemoryAccount account() {
        return account;
    }

    /** Returns the number of copies that one consumer may leave undecoded before it pauses. */
    public long maxUnreadable() {
        return Math.max(1, account.ceiling() / UNREADABLE_PART / UNREADABLE_BYTES);
    }

    /** Returns whether the queues use less than half the budget, so that windows may be wide. */
    public boolean isAmple() {
        return account.used() < account.ceiling() / 2;
    }

    long cacheLimit() {
        return cache.limit();
    }

    boolean tryCache(int bytes) {
        if (!cache.take(bytes)) {
            return false;
        }
        if (cacheReservation.tryCover(cache.taken())) {
            return true;
        }
        cache.release(bytes);
        return false;
    }

    void uncache(long bytes) {
        cache.release(bytes);
        cacheReservation.adjustTo(cache.taken());
    }

    /** Returns whether the budget covers one more urgent message of this size. */
    public boolean admitsUrgent(int bytes) {
        return urgentReservation.tryCover(urgent.taken() + bytes);
    }

    /** Counts an urgent message that waits for a listener. */
    public void addUrgent(int bytes) {
        urgent.force(bytes);
    }

    /** Stops counting an urgent message. */
    public void releaseUrgent(int bytes) {
        urgent.release(bytes);
        urgentReservation.adjustTo(urgent.taken());
    }
}
