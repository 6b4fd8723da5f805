package io.mpreg.engine.session;

import io.mpreg.engine.memory.MemoryAccount;

/**
 * The memory of messages of one session that are not whole yet.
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
     * Notes how many bytes there are.
     *
     * @return false if the node has no memory for them; as many as before are booked then
     */
    synchronized boolean reserve(long bytes) {
        if (closed || bytes > booked && !account.reserve(bytes - booked)) {
            return false;
        }
        if (bytes < booked) {
            account.release(booked - bytes);
        }
        booked = bytes;
        return true;
    }

    /** Gives all back, and takes nothing more. */
    synchronized void close() {
        reserve(0);
        closed = true;
    }
}
