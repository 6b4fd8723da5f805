package io.mpreg.engine.cache.region;

import io.mpreg.engine.memory.MemoryAccount;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap usage of a region. It is booked in chunks, because all regions share one account.
 *
 * <p><b>Threads.</b> Thread-safe.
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

    /** Returns the bytes in use. */
    long held() {
        return held.get();
    }

    /**
     * Adds to the usage; a negative amount subtracts.
     *
     * @return the bytes newly booked on the account
     */
    public long add(long bytes) {
        long now = held.addAndGet(bytes);
        long had = booked.get();
        return now > had || now < had - 2 * CHUNK_BYTES ? book() : 0;
    }

    /** Releases unused chunks. */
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
            // Another thread is booking. It or the next call covers these bytes.
            return 0;
        }
        if (wanted > had) {
            account.add(wanted - had);
        } else {
            account.release(had - wanted);
        }
        return Math.max(0, wanted - had);
    }

    /** Releases all booked bytes and stops booking. */
    void close() {
        closed = true;
        account.release(booked.getAndSet(0));
    }
}
