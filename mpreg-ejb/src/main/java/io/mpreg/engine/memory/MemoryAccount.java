package io.mpreg.engine.memory;

import io.mpreg.engine.memory.MemoryBudget.Reclaimer;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that one system keeps on the heap, as a part of the {@link MemoryBudget}. A system that
 * keeps many small things books them in lots, since all systems share one counter.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class MemoryAccount {

    private final MemoryBudget budget;
    private final String name;
    private final long ceiling;
    private final @Nullable Reclaimer reclaimer;
    private final LongAdder used = new LongAdder();

    /**
     * @param most the bytes that all accounts may use while this one takes more
     */
    MemoryAccount(MemoryBudget budget, String name, long most, @Nullable Reclaimer reclaimer) {
        this.budget = budget;
        this.name = name;
        this.ceiling = most;
        this.reclaimer = reclaimer;
    }

    /** The name that metrics and health show. */
    public String name() {
        return name;
    }

    /** The bytes that are booked. */
    public long used() {
        return used.sum();
    }

    /**
     * Books bytes if they fit.
     *
     * @return false if they do not; nothing is booked then
     */
    public boolean reserve(long bytes) {
        boolean fits = budget.reserve(bytes, ceiling);
        if (fits) {
            used.add(bytes);
        }
        return fits;
    }

    /** Books bytes that are kept whether or not they fit. */
    public void add(long bytes) {
        budget.add(bytes);
        used.add(bytes);
    }

    /** Returns bytes that were booked. */
    public void release(long bytes) {
        used.add(-bytes);
        budget.release(bytes);
    }

    void reclaim(long bytes) {
        if (reclaimer != null && bytes > 0) {
            reclaimer.reclaim(bytes);
        }
    }
}
