package io.mpreg.engine.cache.store;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A direct-mapped table of the most used slots, indexed by key hash. It grows with the store up to
 * a limit, and releases vacated slots promptly.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class HotSlots {

    private static final int MAX_LENGTH = 1 << 17;
    private static final int MIN_LENGTH = 1 << 6;

    /** The least positions for each slot of the store. With one, a third of the keys collide. */
    private static final int POSITIONS_PER_SLOT = 4;

    /** The 32-bit golden ratio, which spreads hashes. */
    private static final int SPREAD = 0x9E3779B9;

    private volatile boolean closed;
    private volatile AtomicReferenceArray<@Nullable EntrySlot> table =
            new AtomicReferenceArray<>(1);

    private static int place(String key, int length) {
        return (key.hashCode() * SPREAD) >>> 15 & length - 1;
    }

    /** Returns the slot of a key, which may be vacated, or null if the table does not have it. */
    @SuppressWarnings("ReferenceEquality") // a shortcut before equals
    @Nullable EntrySlot find(String key) {
        AtomicReferenceArray<@Nullable EntrySlot> slots = table;
        EntrySlot slot = slots.getAcquire(place(key, slots.length()));
        return slot != null && (slot.key() == key || slot.key().equals(key)) ? slot : null;
    }

    /**
     * Returns whether to add a slot: it is hot, and its position is free or it is due to take over.
     */
    boolean wants(EntrySlot slot) {
        AtomicReferenceArray<@Nullable EntrySlot> slots = table;
        EntrySlot present = slots.getPlain(place(slot.key(), slots.length()));
        return slot.isHot() && (present == null || (present != slot && slot.isReportDue()));
    }

    /**
     * Adds a slot, replacing any other slot at its position.
     *
     * @param size the number of slots in the store
     */
    void add(EntrySlot slot, long size) {
        AtomicReferenceArray<@Nullable EntrySlot> slots = table;
        if (slots.length() < POSITIONS_PER_SLOT * size && slots.length() < MAX_LENGTH) {
            slots = new AtomicReferenceArray<>(length(size));
            table = slots;
        }
        int place = place(slot.key(), slots.length());
        slots.set(place, slot);
        if (slot.entry() == null || closed) {
            // The thread that vacated the slot or closed the table may have missed this write.
            slots.compareAndSet(place, slot, null);
        }
    }

    private static int length(long size) {
        int length = MIN_LENGTH;
        while (length < POSITIONS_PER_SLOT * size && length < MAX_LENGTH) {
            length <<= 1;
        }
        return length;
    }

    /** Releases all slots and accepts no more. */
    void close() {
        closed = true;
        table = new AtomicReferenceArray<>(1);
    }

    /** Releases a vacated slot. */
    void remove(EntrySlot slot) {
        AtomicReferenceArray<@Nullable EntrySlot> slots = table;
        int place = place(slot.key(), slots.length());
        if (slots.get(place) == slot) {
            slots.compareAndSet(place, slot, null);
        }
    }
}
