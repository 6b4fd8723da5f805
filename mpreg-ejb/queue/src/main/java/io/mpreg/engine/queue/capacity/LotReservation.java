package io.mpreg.engine.queue.capacity;

import io.mpreg.engine.memory.MemoryAccount;

/**
 * Reserves heap on the node's memory budget for items that the caller counts. It reserves whole
 * lots, because all systems contend for the budget. The first lot is free.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LotReservation {

    private final MemoryAccount account;
    private final long lot;
    private final long bytes;
    private volatile long lots = 1;

    /** Creates a reservation whose lots hold {@code lot} items in {@code bytes} bytes. */
    LotReservation(MemoryAccount account, long lot, long bytes) {
        this.account = account;
        this.lot = lot;
        this.bytes = bytes;
    }

    /** Reserves memory for a total of {@code count} items; returns false if the budget refuses. */
    boolean tryCover(long count) {
        return count <= lots * lot || grow(count, false);
    }

    /** Adjusts the reservation to {@code count} items, even beyond the budget. */
    void adjustTo(long count) {
        if (count > lots * lot) {
            grow(count, true);
        } else if (count + 2 * lot < lots * lot) {
            shrink(count);
        }
    }

    /** Releases all lots. */
    void close() {
        shrink(0);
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
