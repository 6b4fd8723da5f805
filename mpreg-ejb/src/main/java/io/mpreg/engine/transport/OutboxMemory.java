package io.mpreg.engine.transport;

import io.mpreg.engine.memory.MemoryAccount;

/**
 * The bytes of one outbox on the memory account of all connections. They are booked in lots of 64
 * KiB, and not at all below that, since all connections share the counter of the account.
 *
 * <p><b>Threads.</b> Guarded by the lock of its outbox.
 */
final class OutboxMemory {

    static final long CHUNK = 64 << 10;

    private final MemoryAccount account;
    private long booked;

    OutboxMemory(MemoryAccount account) {
        this.account = account;
    }

    /** Notes how many bytes the outbox has. */
    void update(long bytes) {
        long more = bytes - booked;
        if (more > CHUNK || more < -2 * CHUNK || bytes == 0 && booked > 0) {
            long lots = bytes / CHUNK * CHUNK;
            if (lots > booked) {
                account.add(lots - booked);
            } else {
                account.release(booked - lots);
            }
            booked = lots;
        }
    }
}
