package io.mpreg.engine.queue.capacity;

import io.mpreg.engine.memory.MemoryAccount;

/**
 * Books something that a queue keeps on the heap, and that others count, on the node's memory
 * budget: many at a time, since all systems share that. The first lot is not booked.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class LotReservation {

    private final MemoryAccount account;
    private final long lot;
    private final long bytes;
    private volatile long lots = 1;

    /**
     * @param lot how many are booked at a time
     * @param bytes how many bytes such a lot takes
     */
    LotReservation(MemoryAccount account, long lot, long bytes) {
        this.account = account;
        this.lot = lot;
        this.bytes = bytes;
    }

    /** Whether there is memory for so many. */
    boolean tryCover(long count) {
        return count <= lots * lot || grow(count, false);
    }

    /** There are so many, whether or not there is memory for them. */
    void adjustTo(long count) {
        if (count > lots * lot) {
            grow(count, true);
        } else if (count + 2 * lot < lots * lot) {
            shrink(count);
        }
    }

    private synchronized boolean grow(long count, boolean forced) {
        long more = (count + lot - 1) / lot - lots;
        if (more <= 0) {
            return true;
        }
        if (forced) {
            account.add(more * bytes);
        } else if (!account.reserve(more * bytes)) {
            return false;
        }
        lots += more;
        return true;
    }

    private synchronized void shrink(long count) {
        long fewer = lots - count / lot - 1;
        if (fewer > 0) {
            lots -= fewer;
            account.release(fewer * bytes);
        }
    }
}
