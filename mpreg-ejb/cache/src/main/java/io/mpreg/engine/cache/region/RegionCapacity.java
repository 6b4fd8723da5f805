package io.mpreg.engine.cache.region;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.store.EntryStore;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cache.store.RemovalReason;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps a region within its own byte limit and the node's memory budget, by eviction. A region that
 * never evicts only counts here, and has a {@link WriteAdmission}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RegionCapacity {

    /** The number of eviction candidates fetched at a time. */
    private static final int RECLAIM_BATCH = 64;

    private final long maxBytes;
    private final boolean evicts;
    private final SharedRegionState shared;
    private final RegionHeap heap;
    private final AtomicLong bytes = new AtomicLong();
    private final ReentrantLock evictionLock = new ReentrantLock();

    RegionCapacity(long maxBytes, boolean evicts, SharedRegionState shared) {
        this.evicts = evicts;
        this.maxBytes = maxBytes;
        this.shared = shared;
        this.heap = new RegionHeap(shared.memory());
    }

    /** Returns the bytes that count against the limit of the region. */
    long bytes() {
        return bytes.get();
    }

    RegionHeap heap() {
        return heap;
    }

    long maxBytes() {
        return maxBytes;
    }

    boolean evicts() {
        return evicts;
    }

    /** Returns whether a value of this size is sure to find room. */
    boolean fits(long size) {
        return evicts
                ? size <= maxBytes && shared.fits(size)
                : bytes.get() + size <= maxBytes && shared.retained().hasRoom(size);
    }

    /**
     * Checks the size of a value.
     *
     * @throws MpregLimitException if it is too large
     */
    void admit(String region, String key, long size) {
        if (size > maxBytes) {
            throw MpregLimitException.of(
                    "the value of '"
                            + new KeyRef(region, key)
                            + "' has "
                            + size
                            + " bytes, more than the whole capacity of region '"
                            + region
                            + "'",
                    maxBytes);
        }
        shared.admit(size);
    }

    void grew(int counted, int taken) {
        if (counted != 0) {
            bytes.addAndGet(counted);
        }
        retain(taken);
        shared.booked(heap.add(taken));
    }

    void release(RegionEntry entry) {
        bytes.addAndGet(-entry.bytes());
        retain(-entry.heap());
        heap.add(-entry.heap());
    }

    private void retain(int taken) {
        if (!evicts && taken != 0) {
            shared.retained().add(taken);
        }
    }

    /**
     * Evicts down to the byte limit. One thread evicts for all, and checks again after unlocking.
     */
    void evictToLimit(EntryStore store) {
        boolean more = evicts;
        while (more && bytes.get() > maxBytes && evictionLock.tryLock()) {
            try {
                while (more && bytes.get() > maxBytes) {
                    more = evictOne(store);
                }
            } finally {
                evictionLock.unlock();
            }
        }
    }

    private static boolean evictOne(EntryStore store) {
        for (RegionEntry entry : store.evictionCandidates(1)) {
            store.evict(entry, RemovalReason.EVICTED);
            return true;
        }
        return false;
    }

    /**
     * Evicts entries in policy order to free heap.
     *
     * @param wanted the number of bytes to free
     * @param atLeast whether to overshoot rather than fall short
     * @return the number of bytes freed
     */
    long reclaim(EntryStore store, long wanted, boolean atLeast) {
        long left = wanted;
        boolean dropped = true;
        while (dropped && left > 0) {
            dropped = false;
            for (RegionEntry entry : store.evictionCandidates(RECLAIM_BATCH)) {
                if (left <= 0 || (!atLeast && entry.heap() > left)) {
                    dropped = false;
                    break;
                }
                if (store.evict(entry, RemovalReason.RECLAIMED)) {
                    left -= entry.heap();
                    dropped = true;
                }
            }
        }
        heap.trim();
        return wanted - left;
    }
}
