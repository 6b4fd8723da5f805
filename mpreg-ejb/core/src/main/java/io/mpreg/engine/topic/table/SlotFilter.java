package io.mpreg.engine.topic.table;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A filter that answers most lookups of absent {@link SlotTable} entries.
 *
 * <p>Each slot has a byte with one bit per eighth of the tags. A bit is set if an entry with such a
 * tag has that home slot. Some bits may outlive their entries.
 *
 * <p><b>Threads.</b> One writer at a time; any number of concurrent readers.
 */
final class SlotFilter {

    private static final VarHandle BYTE = MethodHandles.arrayElementVarHandle(byte[].class);
    private static final VarHandle PART = MethodHandles.arrayElementVarHandle(byte[][].class);

    /** The offset of the tag bits used, skipping the lowest, which is always set. */
    private static final int EIGHTH = SlotTable.TAG + 1;

    static final byte[][] NONE = {};

    private volatile byte[][] parts = NONE;

    /**
     * Returns one part per table part, or none without a filter. An array stays current until it is
     * replaced.
     */
    byte[][] parts() {
        return parts;
    }

    /** Returns whether the filter is in use. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    boolean exists() {
        return parts != NONE;
    }

    /** Returns 1 if an entry with this mark may exist, else 0. */
    static int mayHave(byte[][] parts, long mark) {
        return mayHave(part(parts, mark), mark);
    }

    /** Returns 1 if the mark's part may hold such an entry, else 0. */
    static int mayHave(byte[] part, long mark) {
        int place = SlotTable.place(part.length, mark);
        return (byte) BYTE.getAcquire(part, place) >>> eighth(mark) & 1;
    }

    /** Returns the part for a mark. */
    static byte[] part(byte[][] parts, long mark) {
        int p = parts.length == 1 ? 0 : (int) mark & parts.length - 1;
        return (byte[]) PART.getAcquire(parts, p);
    }

    private static int eighth(long mark) {
        return (int) (mark >>> EIGHTH) & 7;
    }

    /** Adds a mark to a part. */
    void add(int p, long mark) {
        add(parts[p], mark);
    }

    /** Adds a mark to a part, which need not be published yet. */
    static void add(byte[] part, long mark) {
        int place = SlotTable.place(part.length, mark);
        BYTE.setRelease(part, place, (byte) (part[place] | 1 << eighth(mark)));
    }

    /** Clears a removed entry's bit, unless another entry may share it. */
    void remove(int p, long mark, long[] slots) {
        int from = SlotTable.place(slots, mark);
        for (int at = from; slots[at] != SlotTable.EMPTY; at = SlotTable.next(slots, at)) {
            if (SlotTable.id(slots[at]) != 0 && eighth(slots[at]) == eighth(mark)) {
                return;
            }
        }
        byte[] part = parts[p];
        BYTE.setRelease(part, from, (byte) (part[from] & ~(1 << eighth(mark))));
    }

    /** Replaces one part. */
    void replace(int p, byte[] part) {
        PART.setRelease(parts, p, part);
    }

    /** Replaces all parts. */
    void replace(byte[][] after) {
        parts = after;
    }

    void clear() {
        parts = NONE;
    }
}
