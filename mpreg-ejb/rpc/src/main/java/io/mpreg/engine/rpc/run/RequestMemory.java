package io.mpreg.engine.rpc.run;

import io.mpreg.api.MpregException;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;

/**
 * The heap accounting of one request: its arguments and the values of its commands and events. All
 * bytes are released when the request ends.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RequestMemory {

    /**
     * The smallest size that is accounted for; ten thousand smaller requests take at most 40 MB.
     */
    static final long MIN_BYTES = 4 << 10;

    private final MemoryAccount account;
    // Guarded by this.
    private long held;
    private boolean closed;

    public RequestMemory(MemoryAccount account) {
        this.account = account;
    }

    /**
     * Reserves memory for the arguments.
     *
     * @throws MpregException {@link io.mpreg.api.ErrorCode#LIMIT_REACHED} if they do not fit
     */
    public synchronized void reserve(long bytes, MemoryBudget budget) {
        if (bytes < MIN_BYTES || closed) {
            return;
        }
        if (!account.reserve(bytes)) {
            throw budget.refusal("the request with " + bytes + " bytes of arguments");
        }
        held += bytes;
    }

    /** Accounts for a value, even if it exceeds the budget. */
    public synchronized void add(long bytes) {
        if (bytes >= MIN_BYTES && !closed) {
            account.add(bytes);
            held += bytes;
        }
    }

    /** Releases all bytes and ignores later reservations. */
    public synchronized void close() {
        closed = true;
        if (held > 0) {
            account.release(held);
            held = 0;
        }
    }
}
