package io.mpreg.engine.cache.region;

import io.mpreg.engine.memory.MemoryAccount;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes of heap that a region takes. They are booked on the account of the cache in lots, since
 * all regions share that.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class RegionHeap {

    private static final long CHUNK_BYTES = 16 << 10;

    private final MemoryAccount account;
    private final AtomicLong held = new AtomicLong();
    private final AtomicLong booked = new AtomicLong();
    private volatile boolean closed;

    RegionHeap(MemoryAccount account) {
        this.account = account;
    }

    /** The bytes that the region takes. */
    long held() {
        return held.get();
    }

    /**
     * Notes that the region takes more, or less.
     *
     * @return how many more bytes had to be booked for that
     */
    public long add(long bytes) {
        long now = held.addAndGet(bytes);
        long had = booked.get();
        return now > had || now < had - 2 * CHUNK_BYTES ? book() : 0;
    }

    /** Books no more than it takes. */
    void trim() {
        book();
    }

    private long book() {
        long had = booked.get();
        long wanted =
                closed
                        ? 0
                        : (Math.max(0, held.get()) + CHUNK_BYTES - 1) / CHUNK_BYTES * CHUNK_BYTES;
        if (!booked.compareAndSet(had, wanted)) {
            // Somebody else books, with what this thread has noted or with the next bytes.
            return 0;
        }
        if (wanted > had) {
            account.add(wanted - had);
        } else {
            account.release(had - wanted);
        }
        return Math.max(0, wanted - had);
    }

    /** Gives back what is booked, and books nothing any more. */
    void close() {
        closed = true;
        account.release(booked.getAndSet(0));
    }
}
