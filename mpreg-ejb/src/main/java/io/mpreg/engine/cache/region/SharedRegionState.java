package io.mpreg.engine.cache.region;

import io.mpreg.engine.cache.spi.KeyRef;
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
import org.jspecify.annotations.Nullable;

/**
 * What the regions of a node share: the locks of the keys, the loads under way, who depends on
 * whom, and what left without being asked to.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class SharedRegionState {

    /** An entry that had to make room or whose time was over. */
    public record Eviction(RegionEntry entry, RemovalReason reason) {}

    private final Clock clock;
    private final MemoryBudget budget;
    private final MemoryAccount memory;
    private final AtomicLong owed = new AtomicLong();
    private final KeyLocks keyLocks = new KeyLocks();
    private final InFlightLoads loads = new InFlightLoads(keyLocks);
    private final EntryIndex<KeyRef> dependents = new EntryIndex<>();
    private final Queue<RegionEntry> orphaned = new ConcurrentLinkedQueue<>();
    private volatile boolean evictionsPending;
    private final Queue<Eviction> evictions = new ConcurrentLinkedQueue<>();

    /**
     * @param memory what the regions take of the heap, as a part of the budget
     */
    public SharedRegionState(Clock clock, MemoryBudget budget, MemoryAccount memory) {
        this.budget = budget;
        this.memory = memory;
        this.clock = clock;
    }

    public Clock clock() {
        return clock;
    }

    /** What the regions take of the heap. */
    MemoryAccount memory() {
        return memory;
    }

    /** Whether a value fits into the memory of the node without driving out most others. */
    boolean fits(long bytes) {
        return bytes <= budget.limit() / 2;
    }

    /**
     * Lets a value pass that fits.
     *
     * @throws io.mpreg.api.MpregLimitException if it does not
     */
    void admit(long bytes) {
        if (!fits(bytes)) {
            throw budget.refusal("a value of " + bytes + " bytes");
        }
    }

    /**
     * A region has booked more bytes; if the node is short of memory, as many are to be given back.
     */
    void booked(long bytes) {
        if (bytes > 0 && budget.isShort()) {
            owed.addAndGet(bytes);
            evictionsPending = true;
        }
    }

    /** The bytes that are to be given back; whoever asks does so. */
    public long takeOwed() {
        return owed.getAndSet(0);
    }

    KeyLocks keyLocks() {
        return keyLocks;
    }

    public InFlightLoads loads() {
        return loads;
    }

    /** The entries by the keys that they depend on. */
    public EntryIndex<KeyRef> dependents() {
        return dependents;
    }

    /**
     * Notes that an entry left by itself, and makes everything that depends on it unreadable at
     * once. Who caused it takes the rest out afterwards, when it holds no locks: {@link
     * #nextEviction} and {@link #nextOrphan}.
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
                    dependent.orphan();
                    orphaned.add(dependent);
                    evictionsPending = true;
                    open.add(dependent.id());
                }
            }
        }
    }

    /** Whether something left by itself and nobody has looked after it yet. */
    public boolean evictionsPending() {
        return evictionsPending;
    }

    /** Begins to look after it; whatever leaves from now on counts as unsettled again. */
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
