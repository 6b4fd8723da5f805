package io.mpreg.engine.lock;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.memory.MemoryAccount;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A count of things that the leader keeps, within a limit and the node's memory budget.
 *
 * <p><b>Threads.</b> Changed by a ledger's loop; any thread may read the count.
 */
final class Allowance {

    /** The approximate heap size of one, beyond what the registry books. */
    private static final int BYTES = 512;

    private final MemoryAccount memory;
    private final int limit;
    private final String things;
    private final String key;
    private final AtomicInteger count = new AtomicInteger();

    /**
     * Creates an allowance.
     *
     * @param things the plural for messages
     * @param key the configuration key of the limit
     */
    Allowance(MemoryAccount memory, int limit, String things, String key) {
        this.memory = memory;
        this.limit = limit;
        this.things = things;
        this.key = key;
    }

    /** Checks that there is room for one more. */
    void check() {
        if (count.get() >= limit) {
            throw MpregException.of(
                    ErrorCode.LIMIT_REACHED,
                    "the cluster has " + limit + " " + things + "; end some, or raise " + key,
                    Map.of("limit", limit));
        }
        if (!memory.reserve(BYTES)) {
            throw MpregException.of(
                    ErrorCode.LIMIT_REACHED,
                    "the registry's leader has no memory for more "
                            + things
                            + "; end some, or raise mpreg.node.memory");
        }
        memory.release(BYTES);
    }

    /** Changes the count, whatever the limit. */
    void add(int more) {
        count.addAndGet(more);
        if (more > 0) {
            memory.add((long) more * BYTES);
        } else {
            memory.release((long) -more * BYTES);
        }
    }

    void set(int now) {
        add(now - count.get());
    }

    int count() {
        return count.get();
    }
}
