package io.mpreg.engine.transport;

import io.mpreg.engine.memory.MemoryAccount;

/**
 * Books an outbox's bytes on the memory account of all connections. It books whole chunks only,
 * because all connections contend for the account's counter.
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

    /** Adjusts the booking to the outbox's current size. */
    void update(long bytes) {
        long more = bytes - booked;
        if (more > CHUNK || more < -2 * CHUNK || (bytes == 0 && booked > 0)) {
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
