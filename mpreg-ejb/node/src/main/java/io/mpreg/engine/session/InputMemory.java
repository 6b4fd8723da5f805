package io.mpreg.engine.session;

import io.mpreg.engine.memory.MemoryAccount;

/**
 * A memory reservation for the incomplete input of one session.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class InputMemory {

    private final MemoryAccount account;

    // Guarded by this.
    private long booked;
    private boolean closed;

    InputMemory(MemoryAccount account) {
        this.account = account;
    }

    /**
     * Resizes the reservation.
     *
     * @return false if the node is short of memory; the reservation is then unchanged
     */
    synchronized boolean reserve(long bytes) {
        if (closed || (bytes > booked && !account.reserve(bytes - booked))) {
            return false;
        }
        if (bytes < booked) {
            account.release(booked - bytes);
        }
        booked = bytes;
        return true;
    }

    /** Releases the reservation and refuses further ones. */
    synchronized void close() {
        reserve(0);
        closed = true;
    }
}
