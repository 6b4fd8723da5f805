package io.mpreg.engine.cache.region;

import io.mpreg.engine.memory.MemoryBudget;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap of the entries in all regions that never evict. The node cannot take it back, so it is
 * limited to half of the memory budget, and the other half stays for queues and topics.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RetainedMemory {

    private static final System.Logger LOG = System.getLogger(RetainedMemory.class.getName());

    private final MemoryBudget budget;
    private final long limit;
    private final AtomicLong used = new AtomicLong();
    private final AtomicBoolean warned = new AtomicBoolean();

    RetainedMemory(MemoryBudget budget) {
        this.budget = budget;
        this.limit = budget.limit() / 2;
    }

    long limit() {
        return limit;
    }

    /** Returns whether more bytes fit into both the share and the whole budget. */
    boolean hasRoom(long bytes) {
        return used.get() + bytes <= limit && budget.used() + bytes <= budget.limit();
    }

    /** Adds to the usage; a negative amount subtracts. The writes of peers may exceed the limit. */
    void add(long bytes) {
        long now = used.addAndGet(bytes);
        if (now <= limit) {
            warned.lazySet(false);
        } else if (now - limit > limit / 10 && warned.compareAndSet(false, true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "MPREG-1507: other nodes have filled the regions that never evict beyond the {0} bytes that this node has for them; give all nodes the same mpreg.node.memory, or lower max-bytes of the regions",
                    limit);
        }
    }

    /** Returns the usage as a part of an error text. */
    String describe() {
        return "such regions use "
                + used.get()
                + " of the "
                + limit
                + " bytes that they may take, and the whole node "
                + budget.used()
                + " of "
                + budget.limit();
    }
}
