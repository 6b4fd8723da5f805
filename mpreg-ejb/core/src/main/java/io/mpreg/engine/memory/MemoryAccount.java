package io.mpreg.engine.memory;

import io.mpreg.engine.memory.MemoryBudget.Reclaimer;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * One system's share of the {@link MemoryBudget}. Book many small objects in bulk, because all
 * systems share one counter.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MemoryAccount {

    private final MemoryBudget budget;
    private final String name;
    private final long ceiling;
    private final @Nullable Reclaimer reclaimer;
    private final LongAdder used = new LongAdder();

    /**
     * Creates an account.
     *
     * @param ceiling the total usage up to which this account may reserve
     */
    MemoryAccount(MemoryBudget budget, String name, long ceiling, @Nullable Reclaimer reclaimer) {
        this.budget = budget;
        this.name = name;
        this.ceiling = ceiling;
        this.reclaimer = reclaimer;
    }

    /** Returns the name shown in metrics and health. */
    public String name() {
        return name;
    }

    /** Returns the usage of all accounts up to which this one may reserve. */
    public long ceiling() {
        return ceiling;
    }

    /** Returns the booked bytes. */
    public long used() {
        return used.sum();
    }

    /**
     * Books bytes if they fit.
     *
     * @return false if they do not; nothing is booked then
     */
    public boolean reserve(long bytes) {
        boolean fits = budget.reserve(bytes, extendedCeiling(0));
        if (fits) {
            used.add(bytes);
        }
        return fits;
    }

    /** Returns whether bytes would fit now, and books nothing. */
    public boolean hasRoom(long bytes) {
        return hasRoom(bytes, 0);
    }

    /** Returns whether bytes would fit now without a part of the budget's extension. */
    public boolean hasRoom(long bytes, long without) {
        long most = extendedCeiling(without);
        if (budget.used() + bytes <= most) {
            return true;
        }
        // Only a reservation makes the budget reclaim memory.
        boolean fits = budget.reserve(bytes, most);
        if (fits) {
            budget.release(bytes);
        }
        return fits;
    }

    /**
     * Lets all accounts that are not reclaimable exceed the budget by further bytes, or takes that
     * back.
     */
    public void extendBudget(long bytes) {
        budget.extend(bytes);
    }

    /* The maximum also covers the overflow of an unlimited budget. */
    private long extendedCeiling(long without) {
        return reclaimer != null
                ? ceiling
                : Math.max(ceiling, ceiling + budget.extension() - without);
    }

    /** Books bytes even if they exceed the budget. */
    public void add(long bytes) {
        // Book the account first: the budget may start a reclaim, which reads it.
        used.add(bytes);
        budget.add(bytes);
    }

    /** Releases booked bytes. */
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
