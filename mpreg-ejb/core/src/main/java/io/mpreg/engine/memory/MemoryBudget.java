package io.mpreg.engine.memory;

import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * The heap that a node may use for user data: cached values, undelivered messages, backlog and
 * replies. Each system books its usage on a {@link MemoryAccount}.
 *
 * <p>Reclaimable accounts, such as the cache's, may fill nine tenths of the budget. At that level
 * they are asked to free a tenth, so that other accounts find room. A request that does not fit is
 * refused with {@link #refusal}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MemoryBudget {

    /** Frees memory on demand. */
    @FunctionalInterface
    public interface Reclaimer {

        /**
         * Frees about this many bytes and releases them on the account. Runs on a worker with no
         * lock held.
         */
        void reclaim(long bytes);
    }

    private static final Logger LOG = System.getLogger(MemoryBudget.class.getName());

    /** The retry delay advised with a refusal. */
    private static final long RETRY_AFTER_MS = 250;

    private final long limit;
    private final long highWater;
    private final Executor workers;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong extension = new AtomicLong();
    private final LongAdder refused = new LongAdder();
    private final LongAdder reclaims = new LongAdder();
    private final AtomicBoolean reclaiming = new AtomicBoolean();
    private final List<MemoryAccount> accounts = new CopyOnWriteArrayList<>();
    private final List<Consumer<String>> observers = new CopyOnWriteArrayList<>();

    /**
     * Creates a budget.
     *
     * @param limit the limit for all accounts together, in bytes
     * @param workers runs the reclaimers
     */
    public MemoryBudget(long limit, Executor workers) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit must be at least 1, was " + limit);
        }
        this.limit = limit;
        this.highWater = limit - limit / 10;
        this.workers = workers;
    }

    /** Returns an unlimited budget, for a system that runs alone. */
    public static MemoryBudget unlimited() {
        return new MemoryBudget(Long.MAX_VALUE, Runnable::run);
    }

    /** Opens an account for bytes that stay until their owner is done with them. */
    public MemoryAccount account(String name) {
        return open(new MemoryAccount(this, name, limit, null));
    }

    /** Opens an account whose bytes can be reclaimed at any time. */
    public MemoryAccount account(String name, Reclaimer reclaimer) {
        return open(new MemoryAccount(this, name, highWater, reclaimer));
    }

    private MemoryAccount open(MemoryAccount account) {
        accounts.add(account);
        observers.forEach(observer -> observer.accept(account.name()));
        return account;
    }

    /** Returns the limit for all accounts together, in bytes. */
    public long limit() {
        return limit;
    }

    /** Returns the bytes that all accounts use. */
    public long used() {
        return used.get();
    }

    /** Returns the number of refused reservations. */
    public long refused() {
        return refused.sum();
    }

    /** Returns the number of refusals and reclaim requests since the start. */
    public long shortages() {
        return refused.sum() + reclaims.sum();
    }

    /** Returns whether the budget is nearly exhausted. */
    public boolean isShort() {
        return used.get() > highWater;
    }

    /** Reports the names of all present and future accounts, possibly more than once. */
    public void onAccount(Consumer<String> observer) {
        observers.add(observer);
        accounts.forEach(account -> observer.accept(account.name()));
    }

    /** Returns the bytes used by the accounts with a name. */
    public long used(String name) {
        long used = 0;
        for (MemoryAccount account : accounts) {
            used += account.name().equals(name) ? account.used() : 0;
        }
        return used;
    }

    /** Returns the used bytes by account name. */
    public Map<String, Long> usedByAccount() {
        Map<String, Long> all = new TreeMap<>();
        accounts.forEach(account -> all.merge(account.name(), account.used(), Long::sum));
        return all;
    }

    /**
     * Creates the error for a request that does not fit.
     *
     * @param what the data that was to be kept, such as "the message"
     */
    public MpregException refusal(String what) {
        return MpregLimitException.refusal(
                what
                        + " does not fit into the memory of the node: "
                        + used.get()
                        + " of "
                        + limit
                        + " bytes are used (mpreg.node.memory)",
                limit,
                RETRY_AFTER_MS);
    }

    /** Books bytes unless the total would exceed {@code ceiling}. */
    boolean reserve(long bytes, long ceiling) {
        long now = used.addAndGet(bytes);
        if (now > highWater) {
            reclaimLater();
        }
        if (now <= ceiling) {
            return true;
        }
        used.addAndGet(-bytes);
        refused.increment();
        return false;
    }

    /** Books bytes regardless of the limit. */
    void add(long bytes) {
        if (used.addAndGet(bytes) > highWater) {
            reclaimLater();
        }
    }

    void extend(long bytes) {
        extension.addAndGet(bytes);
    }

    long extension() {
        return extension.get();
    }

    void release(long bytes) {
        used.addAndGet(-bytes);
    }

    private void reclaimLater() {
        if (reclaiming.compareAndSet(false, true)) {
            reclaims.increment();
            try {
                workers.execute(this::reclaim);
            } catch (RejectedExecutionException | OutOfMemoryError e) {
                // An OutOfMemoryError here also means that no thread is available.
                reclaiming.set(false);
                LOG.log(Level.DEBUG, "no worker to reclaim memory", e);
            }
        }
    }

    private void reclaim() {
        try {
            long target = highWater - limit / 10;
            for (MemoryAccount account : accounts) {
                long excess = used.get() - target;
                if (excess <= 0) {
                    return;
                }
                account.reclaim(Math.min(excess, account.used()));
            }
        } finally {
            reclaiming.set(false);
        }
    }
}
