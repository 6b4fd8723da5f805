package io.mpreg.engine.cache.store;

import static java.lang.invoke.MethodHandles.lookup;

import io.mpreg.api.Payload;
import io.mpreg.engine.memory.FieldHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/*
 * Each write allocates a new entry somewhere on the heap, while the slot stays in place. A read that needs only the value takes it from the slot and does not touch the entry.
 *
 * A writer sets entry, then value, then valueOwner; a reader reads them in the opposite order. If valueOwner is the entry, the value belongs to that entry, because an entry is never stored twice.
 */
/**
 * The holder of a key's current entry. A vacated slot stays empty, and the key's next entry gets a
 * new slot, so a reference to a slot never yields a stale entry.
 *
 * <p><b>Threads.</b> Thread-safe. One thread writes at a time; any thread may vacate the slot.
 */
final class EntrySlot {

    private static final VarHandle ENTRY = FieldHandles.of(lookup(), "entry", RegionEntry.class);
    private static final VarHandle VALUE_OWNER =
            FieldHandles.of(lookup(), "valueOwner", RegionEntry.class);
    private static final VarHandle VALUE = FieldHandles.of(lookup(), "value", Payload.class);
    private static final VarHandle USES = FieldHandles.of(lookup(), "uses", long.class);

    /** The eviction policy sees this many first accesses, then every sixteenth. */
    private static final int INITIAL_REPORTS = 16;

    private static final int REPORT_INTERVAL = 16;

    private final String key;
    private volatile @Nullable RegionEntry entry;

    @SuppressWarnings("UnusedVariable") // accessed through a VarHandle
    private @Nullable RegionEntry valueOwner;

    @SuppressWarnings("UnusedVariable") // accessed through a VarHandle
    private @Nullable Payload value;

    @SuppressWarnings("UnusedVariable") // accessed through a VarHandle
    private long uses;

    private long usesBefore;
    private int bytes;
    private int heap;
    private boolean plain;

    EntrySlot(RegionEntry first, int bytes, int heap) {
        this.key = first.key();
        this.entry = first;
        publishValue(first, bytes, heap);
    }

    String key() {
        return key;
    }

    /** Returns the entry, or null once the slot is vacated. */
    @Nullable RegionEntry entry() {
        return entry;
    }

    /**
     * Returns the value and counts an access. Returns null if the entry must be checked or the
     * eviction policy must see this access.
     */
    @Nullable Payload readHot() {
        RegionEntry owner = (RegionEntry) VALUE_OWNER.getAcquire(this);
        Payload seen = (Payload) VALUE.getAcquire(this);
        long before = (long) USES.getOpaque(this);
        if (owner == null || owner != entry || isReportDue(before)) {
            return null;
        }
        USES.setOpaque(this, before + 1);
        return seen;
    }

    /** Returns the number of accesses since the entry was written. */
    long hits() {
        return (long) USES.getOpaque(this) - usesBefore;
    }

    /** Returns whether the slot has an entry and the next access can bypass the eviction policy. */
    boolean isQuiet() {
        return !isReportDue() && entry != null;
    }

    /** Counts an access. Concurrent counts may be lost. */
    void use() {
        USES.setOpaque(this, (long) USES.getOpaque(this) + 1);
    }

    /** Returns whether the eviction policy has seen enough accesses to switch to sampling. */
    boolean isHot() {
        return (long) USES.getOpaque(this) >= INITIAL_REPORTS;
    }

    /** Returns whether the eviction policy must see the next access. */
    boolean isReportDue() {
        return isReportDue((long) USES.getOpaque(this));
    }

    private static boolean isReportDue(long uses) {
        return (uses & REPORT_INTERVAL - 1) == 0 || uses < INITIAL_REPORTS;
    }

    /** Returns the entry's charge against the byte limit. For the writer only. */
    int bytes() {
        return bytes;
    }

    /** Returns the entry's heap size. For the writer only. */
    int heap() {
        return heap;
    }

    /** Returns whether the entry has the default attributes. For the writer only. */
    boolean isPlain() {
        return plain;
    }

    /**
     * Replaces the entry.
     *
     * @return the previous entry, or null if the slot is vacated and so unchanged
     */
    @Nullable RegionEntry replace(RegionEntry successor, int size, int taken) {
        RegionEntry former = entry;
        if (former == null || !ENTRY.compareAndSet(this, former, successor)) {
            // There is no other writer, so the slot was vacated.
            return null;
        }
        publishValue(successor, size, taken);
        return former;
    }

    private void publishValue(RegionEntry holder, int size, int taken) {
        heap = taken;
        bytes = size;
        usesBefore = (long) USES.getOpaque(this);
        plain = holder.attributes().isPlain();
        boolean lasting =
                !holder.expires()
                        && holder.attributes().inputs().isEmpty()
                        && holder.structure() == null;
        VALUE.setRelease(this, lasting ? holder.value() : null);
        VALUE_OWNER.setRelease(this, lasting ? holder : null);
    }

    /** Vacates the slot if it holds this entry, and returns whether it did. */
    boolean vacate(RegionEntry leaving) {
        boolean mine = ENTRY.compareAndSet(this, leaving, null);
        if (mine) {
            clear();
        }
        return mine;
    }

    /** Vacates the slot and returns its entry, or null if it was already vacated. */
    @Nullable RegionEntry vacate() {
        RegionEntry left = (RegionEntry) ENTRY.getAndSet(this, null);
        clear();
        return left;
    }

    private void clear() {
        VALUE_OWNER.setRelease(this, null);
        VALUE.setRelease(this, null);
    }
}
