package io.mpreg.engine.rpc.trigger;

import io.mpreg.engine.memory.MemoryAccount;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The room for guaranteed messages whose calls could not be stored yet.
 *
 * <p>Messages from functions may use half of the memory budget, because their senders hold places
 * in the store until they are taken. Long before that limit no new chain of calls begins, so those
 * under way can end.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RetryMemory {
    private static final long MAX_SHARE = 16 << 20;

    /** The bytes for messages of publishers, and those of functions that count as congestion. */
    private final long share;

    private final long functionLimit;

    private final MemoryAccount account;
    private final AtomicLong ofFunctions = new AtomicLong();
    private final AtomicLong ofPublishers = new AtomicLong();

    RetryMemory(MemoryAccount account, long budget) {
        this.share = Math.min(MAX_SHARE, budget / 8);
        this.functionLimit = budget / 2;
        this.account = account;
    }

    boolean reserve(long bytes, boolean fromFunction) {
        boolean full =
                fromFunction
                        ? ofFunctions.get() + bytes > functionLimit
                        : ofPublishers.get() > share;
        if (full || !account.reserve(bytes)) {
            return false;
        }
        (fromFunction ? ofFunctions : ofPublishers).addAndGet(bytes);
        return true;
    }

    void release(long bytes, boolean fromFunction) {
        (fromFunction ? ofFunctions : ofPublishers).addAndGet(-bytes);
        account.release(bytes);
    }

    boolean isCongested() {
        return ofFunctions.get() > share;
    }

    long bytes() {
        return ofFunctions.get() + ofPublishers.get();
    }
}
