package io.mpreg.engine.cache;

import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.cache.peer.KeyRef;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The bytes that the entries of a region take: within the limit of the region, and of the memory of
 * the node.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class Space {

    /** How many entries at a time give memory back. */
    private static final int AT_A_TIME = 64;

    private final long maxBytes;
    private final Ledger ledger;
    private final HeapBook heap;
    private final AtomicLong bytes = new AtomicLong();
    private final ReentrantLock shedding = new ReentrantLock();

    Space(long maxBytes, Ledger ledger) {
        this.maxBytes = maxBytes;
        this.ledger = ledger;
        this.heap = new HeapBook(ledger.memory());
    }

    /** The bytes that count against the limit of the region. */
    long bytes() {
        return bytes.get();
    }

    /** The bytes of heap. */
    HeapBook heap() {
        return heap;
    }

    boolean fits(long size) {
        return size <= maxBytes && ledger.holds(size);
    }

    /**
     * Lets a value pass that fits.
     *
     * @throws MpregLimitException if it does not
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
        ledger.admit(size);
    }

    void grew(int counted, int taken) {
        if (counted != 0) {
            bytes.addAndGet(counted);
        }
        ledger.booked(heap.add(taken));
    }

    void left(Entry entry) {
        bytes.addAndGet(-entry.bytes());
        heap.add(-entry.heap());
    }

    /** Makes room until the bytes fit. Who comes second leaves it to the first, who looks again. */
    void shed(Store store) {
        boolean more = true;
        while (more && bytes.get() > maxBytes && shedding.tryLock()) {
            try {
                while (more && bytes.get() > maxBytes) {
                    more = shedOne(store);
                }
            } finally {
                shedding.unlock();
            }
        }
    }

    private static boolean shedOne(Store store) {
        for (Entry entry : store.next(1)) {
            store.evict(entry, Departure.EVICTED);
            return true;
        }
        return false;
    }

    /**
     * Takes out the entries that would have to go next, to give back heap.
     *
     * @param wanted how many bytes
     * @param atLeast whether it may be more rather than less
     * @return how many it was
     */
    long giveBack(Store store, long wanted, boolean atLeast) {
        long left = wanted;
        boolean went = true;
        while (went && left > 0) {
            went = false;
            for (Entry entry : store.next(AT_A_TIME)) {
                if (left <= 0 || !atLeast && entry.heap() > left) {
                    went = false;
                    break;
                }
                if (store.evict(entry, Departure.RECLAIMED)) {
                    left -= entry.heap();
                    went = true;
                }
            }
        }
        heap.trim();
        return wanted - left;
    }
}
