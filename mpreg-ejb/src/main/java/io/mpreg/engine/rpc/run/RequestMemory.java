package io.mpreg.engine.rpc.run;

import io.mpreg.api.MpregException;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;

/**
 * The bytes that one request keeps on the heap: its arguments while it runs, and the results that
 * its other commands need. They are returned together when it ends.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class RequestMemory {

    /** What is smaller is not booked: ten thousand requests of it take 40 MB. */
    static final long MIN_BYTES = 4 << 10;

    private final MemoryAccount account;
    // Guarded by this.
    private long held;
    private boolean closed;

    RequestMemory(MemoryAccount account) {
        this.account = account;
    }

    /**
     * Books the arguments of a request.
     *
     * @throws MpregException {@link io.mpreg.api.ErrorCode#LIMIT_REACHED} if they do not fit
     */
    synchronized void reserve(long bytes, MemoryBudget budget) {
        if (bytes < MIN_BYTES || closed) {
            return;
        }
        if (!account.reserve(bytes)) {
            throw budget.refusal("the request with " + bytes + " bytes of arguments");
        }
        held += bytes;
    }

    /** Books a result, which is kept whether or not it fits. */
    synchronized void add(long bytes) {
        if (bytes >= MIN_BYTES && !closed) {
            account.add(bytes);
            held += bytes;
        }
    }

    /** Returns everything, and books nothing from then on. */
    synchronized void close() {
        closed = true;
        if (held > 0) {
            account.release(held);
            held = 0;
        }
    }
}
