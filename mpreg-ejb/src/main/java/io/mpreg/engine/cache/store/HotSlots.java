package io.mpreg.engine.cache.store;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The seats that are used most, each to be found at one look by the hash of its key. It grows with
 * the number of entries, up to a limit, and holds no seat for long that was vacated.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class HotSlots {

    private static final int MAX_LENGTH = 1 << 17;
    private static final int MIN_LENGTH = 1 << 6;

    /** Spreads hashes: the golden ratio of 32 bits. */
    private static final int SPREAD = 0x9E3779B9;

    private volatile boolean closed;
    private volatile AtomicReferenceArray<@Nullable EntrySlot> table =
            new AtomicReferenceArray<>(1);

    private static int place(String key, int length) {
        return key.hashCode() * SPREAD >>> 15 & length - 1;
    }

    /** The seat of a key, perhaps vacated; null if it is not in the row. */
    @Nullable EntrySlot find(String key) {
        AtomicReferenceArray<@Nullable EntrySlot> slots = table;
        EntrySlot slot = slots.getAcquire(place(key, slots.length()));
        return slot != null && (slot.key() == key || slot.key().equals(key)) ? slot : null;
    }

    /**
     * Whether a seat that was found elsewhere would better be here: there is room, or it is used.
     */
    boolean wants(EntrySlot slot) {
        AtomicReferenceArray<@Nullable EntrySlot> slots = table;
        EntrySlot present = slots.getPlain(place(slot.key(), slots.length()));
        return slot.isHot() && (present == null || present != slot && slot.isReportDue());
    }

    /**
     * Takes a seat into the row, in the place of another one if there is one.
     *
     * @param size how many seats there are altogether
     */
    void add(EntrySlot slot, long size) {
        AtomicReferenceArray<@Nullable EntrySlot> slots = table;
        if (slots.length() < size && slots.length() < MAX_LENGTH) {
            slots = new AtomicReferenceArray<>(length(size));
            table = slots;
        }
        int place = place(slot.key(), slots.length());
        slots.set(place, slot);
        if (slot.entry() == null || closed) {
            // Whoever vacated it, or closed, may have looked here before.
            slots.compareAndSet(place, slot, null);
        }
    }

    private static int length(long size) {
        int length = MIN_LENGTH;
        while (length < 2 * size && length < MAX_LENGTH) {
            length <<= 1;
        }
        return length;
    }

    /** Lets go of all seats, and takes none any more. */
    void close() {
        closed = true;
        table = new AtomicReferenceArray<>(1);
    }

    /** Lets go of a seat that was vacated. */
    void remove(EntrySlot slot) {
        AtomicReferenceArray<@Nullable EntrySlot> slots = table;
        int place = place(slot.key(), slots.length());
        if (slots.get(place) == slot) {
            slots.compareAndSet(place, slot, null);
        }
    }
}
