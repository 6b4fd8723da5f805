package io.mpreg.engine.cache.region;

import io.mpreg.engine.cache.spi.KeyRef;
import io.mpreg.engine.cache.spi.VariantKeys;
import io.mpreg.engine.cache.store.PendingChanges;
import io.mpreg.engine.cache.store.RegionEntry;
import io.mpreg.engine.cache.store.RemovalReason;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that a node's regions share: key locks, loads in flight, the dependency index, the
 * memory account and pending evictions.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SharedRegionState {

    /** An evicted or expired entry. */
    public record Eviction(RegionEntry entry, RemovalReason reason) {}

    private final Clock clock;
    private final MemoryBudget budget;
    private final MemoryAccount memory;
    private final RetainedMemory retained;
    private final AtomicLong owed = new AtomicLong();
    private final ReadWriteLock cascadeLock = new ReentrantReadWriteLock();
    private final KeyLocks keyLocks = new KeyLocks();
    private final InFlightLoads loads;
    private final EntryIndex<KeyRef> dependents = new EntryIndex<>();
    private final Queue<RegionEntry> orphaned = new ConcurrentLinkedQueue<>();
    private volatile boolean evictionsPending;
    private final Queue<Eviction> evictions = new ConcurrentLinkedQueue<>();

    private final PendingChanges changes;

    /**
     * Creates the state.
     *
     * @param watched whether the changes of a region's entries have a receiver
     */
    public SharedRegionState(
            Clock clock, MemoryBudget budget, MemoryAccount memory, Predicate<Region> watched) {
        this.changes =
                new PendingChanges(
                        owner -> watched.test((Region) owner), () -> evictionsPending = true);
        this.budget = budget;
        this.memory = memory;
        this.retained = new RetainedMemory(budget);
        this.clock = clock;
        this.loads = new InFlightLoads(keyLocks, clock);
    }

    public long memoryLimit() {
        return budget.limit();
    }

    public Clock clock() {
        return clock;
    }

    /** Returns the cache's account in the memory budget. */
    MemoryAccount memory() {
        return memory;
    }

    RetainedMemory retained() {
        return retained;
    }

    /** Returns whether a value fits the node's memory without evicting most other entries. */
    boolean fits(long bytes) {
        return bytes <= budget.limit() / 2;
    }

    /**
     * Checks the size of a value against the memory budget.
     *
     * @throws io.mpreg.api.MpregLimitException if it is too large
     */
    void admit(long bytes) {
        if (!fits(bytes)) {
            throw budget.refusal("a value of " + bytes + " bytes");
        }
    }

    /** Records newly booked bytes. If memory is short, the same amount must be reclaimed. */
    void booked(long bytes) {
        if (bytes > 0 && budget.isShort()) {
            owed.addAndGet(bytes);
            evictionsPending = true;
        }
    }

    /** Returns and resets the number of bytes that the caller must reclaim. */
    public long takeOwed() {
        return owed.getAndSet(0);
    }

    /**
     * Returns the lock to hold while dropping entries and their dependents; it comes before the key
     * locks. A cascade removes the links that it follows, so a concurrent one would miss the rest
     * of the chain and return too early. The lock is shared while there are no dependencies.
     */
    public Lock cascadeLock() {
        // Loads first: a load that completes meanwhile has indexed its entry by then.
        return loads.anyWithInputs() || !dependents.isEmpty()
                ? cascadeLock.writeLock()
                : cascadeLock.readLock();
    }

    /** Reads a value while no invalidation is under way. */
    public <T> T betweenInvalidations(Supplier<T> read) {
        cascadeLock.writeLock().lock();
        try {
            return read.get();
        } finally {
            cascadeLock.writeLock().unlock();
        }
    }

    KeyLocks keyLocks() {
        return keyLocks;
    }

    /** Returns the changes of entries, which are published with the evictions. */
    public PendingChanges changes() {
        return changes;
    }

    public InFlightLoads loads() {
        return loads;
    }

    /** Returns the index from input keys to their dependents. */
    public EntryIndex<KeyRef> dependents() {
        return dependents;
    }

    /**
     * Records an eviction or expiry and makes all dependents unreadable (orphaned) at once. The
     * operation that caused it drains {@link #nextEviction} and {@link #nextOrphan} after releasing
     * its locks.
     */
    void recordEviction(RegionEntry entry, RemovalReason reason) {
        evictions.add(new Eviction(entry, reason));
        evictionsPending = true;
        if (dependents.isEmpty()) {
            return;
        }
        Deque<KeyRef> open = new ArrayDeque<>();
        open.add(entry.id());
        while (!open.isEmpty()) {
            for (RegionEntry dependent : dependents.of(open.remove())) {
                if (!dependent.orphaned()) {
                    orphan(dependent);
                    open.add(dependent.id());
                }
            }
        }
    }

    /** Makes the variants of a key unreadable, as {@link #recordEviction} does with dependents. */
    void orphanVariants(KeyRef base) {
        for (RegionEntry dependent : dependents.of(base)) {
            if (VariantKeys.isVariant(dependent.key())
                    && VariantKeys.base(dependent.key()).equals(base.key())) {
                orphan(dependent);
            }
        }
    }

    private void orphan(RegionEntry entry) {
        entry.orphan();
        orphaned.add(entry);
        evictionsPending = true;
    }

    /** Returns whether evictions await processing. */
    public boolean evictionsPending() {
        return evictionsPending;
    }

    /** Clears the flag before processing, so that a later eviction sets it again. */
    public void clearEvictionsPending() {
        evictionsPending = false;
    }

    public @Nullable RegionEntry nextOrphan() {
        return orphaned.poll();
    }

    public @Nullable Eviction nextEviction() {
        return evictions.poll();
    }
}
