package io.mpreg.engine.rpc.trigger;

import io.mpreg.engine.memory.MemoryAccount;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The room for guaranteed messages whose calls could not be stored yet. Their publishers have been
 * refused, so nothing here is confirmed.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RetryMemory {
    private static final long MAX_SHARE = 16 << 20;

    private final long share;
    private final MemoryAccount account;
    private final AtomicLong reserved = new AtomicLong();

    RetryMemory(MemoryAccount account, long budget) {
        this.share = Math.min(MAX_SHARE, budget / 8);
        this.account = account;
    }

    boolean reserve(long bytes) {
        if (reserved.get() > share || !account.reserve(bytes)) {
            return false;
        }
        reserved.addAndGet(bytes);
        return true;
    }

    void release(long bytes) {
        reserved.addAndGet(-bytes);
        account.release(bytes);
    }

    long bytes() {
        return reserved.get();
    }
}
