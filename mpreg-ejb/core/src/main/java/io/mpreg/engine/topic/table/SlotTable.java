package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.SegmentKeys;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.function.IntToLongFunction;

/**
 * An open-addressing hash table from marks (64-bit hashes) to ids. It stores no keys, so the caller
 * verifies each candidate.
 *
 * <pre>
 * slot     63 ... 53    52 ... 50    49 ... 28    27       26 ... 0
 *           tag          reach        hint        ALIKE    id
 * </pre>
 *
 * <p>A slot is one atomically written long. The tag is the top of the mark, whose lower half
 * selects the home slot. The hint describes the id. The reach is the probe length of the entries
 * whose home is this slot, or 7 if it is longer; it keeps misses short in a nearly full table. A
 * large table is split into parts that resize independently, so no change takes long.
 *
 * <p><b>Threads.</b> One writer at a time; any number of concurrent readers.
 */
final class SlotTable {

    /** An empty slot, which ends a probe sequence. */
    static final long EMPTY = 0;

    /** The exclusive upper bound of ids; 0 is not an id. */
    static final int IDS = 1 << 27;

    /** The width of a hint. */
    static final int HINT_BITS = 22;

    /** Slot flag: another slot in the probe sequence may have the same tag. */
    static final long ALIKE = 1L << 27;

    private static final int HINT = 28;
    static final int TAG = 53;

    private static final int REACH = 50;
    private static final int FAR = 7;
    private static final long REACHES = (long) FAR << REACH;

    /** A tombstone. Its id is 0, and its tag matches no mark. */
    private static final long TOMBSTONE = 1L << HINT;

    /** The number of parts of a large table; a small table has one. */
    private static final int PARTS = 256;

    private static final int LARGE = 1 << 14;
    private static final int FEW = 1 << 17;
    private static final int SMALLEST = 8;

    private static final long SPREAD = SegmentKeys.hash(SegmentKeys.SEED) | 1;

    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle PART = MethodHandles.arrayElementVarHandle(long[][].class);

    private final IntToLongFunction hashes;
    private final SlotFilter filter = new SlotFilter();
    private final boolean filtered;
    private volatile long[][] parts = {new long[SMALLEST]};

    /** Entries per part, without and with tombstones. */
    private int[] live = new int[1];

    private int[] used = new int[1];
    private int entries;

    /**
     * Creates an empty table.
     *
     * @param hashes returns the {@link #mark} of an id in the table
     * @param filtered whether to keep a filter, for frequent lookups of absent keys
     */
    SlotTable(IntToLongFunction hashes, boolean filtered) {
        this.hashes = hashes;
        this.filtered = filtered;
        refilter();
    }

    /** Returns a key's mark: its hash, with a tag that is never 0. */
    static long mark(long key) {
        return SegmentKeys.hash(key) | 1L << TAG;
    }

    /** Combines a mark and a key into the next mark. */
    static long mark(long from, long key) {
        long h = (from ^ key) * SPREAD;
        return (h ^ h >>> 32) | 1L << TAG;
    }

    /** Returns whether the table mostly fits into the CPU caches. */
    boolean small() {
        return parts.length == 1;
    }

    /** Returns the part for a mark. */
    long[] part(long mark) {
        return part(parts, mark);
    }

    long[][] parts() {
        return parts;
    }

    /** Returns the {@linkplain SlotFilter#parts parts of the filter}. */
    byte[][] filters() {
        return filter.parts();
    }

    /** Returns the part for a mark. */
    static long[] part(long[][] parts, long mark) {
        int p = parts.length == 1 ? 0 : (int) mark & parts.length - 1;
        return (long[]) PART.getAcquire(parts, p);
    }

    /** Returns a mark's home slot in its part. */
    static int place(long[] part, long mark) {
        return place(part.length, mark);
    }

    static int place(int slots, long mark) {
        return (int) (((mark & 0xFFFFFFFFL) * slots) >>> 32);
    }

    /** Returns the next index, wrapping around. */
    static int next(long[] part, int place) {
        return place + 1 == part.length ? 0 : place + 1;
    }

    private static int previous(long[] part, int place) {
        return (place == 0 ? part.length : place) - 1;
    }

    static long slot(long[] part, int place) {
        return (long) SLOT.getAcquire(part, place);
    }

    /**
     * Returns the home slot if its tag matches, else the next slot. One of them is usually right,
     * and the choice needs no branch.
     */
    static long either(long[] part, long mark) {
        int place = place(part, mark);
        long first = slot(part, place);
        long second = slot(part, next(part, place));
        return first ^ ((first ^ second) & different(first, mark));
    }

    /**
     * Returns the home slot or the next, or an empty slot if the reach rules out the next.
     *
     * @param likely 1 if the entry may exist; with 0, an arbitrary cached slot is read
     */
    static long either(long[] part, long mark, int likely) {
        int place = place(part, mark) & -likely;
        long first = slot(part, place);
        long second = slot(part, next(part, place));
        int further = (1 - reach(first)) >> 31;
        return first ^ ((first ^ (second & further)) & different(first, mark));
    }

    /** Returns all ones if the tags differ, else 0. */
    private static long different(long slot, long mark) {
        return -((slot ^ mark) >>> TAG) >> 63;
    }

    /** Returns the first slot with the mark's tag, or an empty slot. */
    static long first(long[] part, long mark) {
        int place = place(part, mark);
        long slot = slot(part, place);
        int left = reach(slot) == FAR ? part.length : reach(slot);
        while (slot != EMPTY && !tagged(slot, mark)) {
            if (--left <= 0) {
                return EMPTY;
            }
            place = next(part, place);
            slot = slot(part, place);
        }
        return slot;
    }

    /** Encodes a slot for an id outside the table. */
    static long slot(int id, int hint) {
        return (long) hint << HINT | id;
    }

    private static int reach(long slot) {
        return (int) (slot >>> REACH) & FAR;
    }

    static int id(long slot) {
        return (int) slot & IDS - 1;
    }

    static int hint(long slot) {
        return (int) (slot >>> HINT) & (1 << HINT_BITS) - 1;
    }

    /** Returns whether other slots may have the same tag. */
    static boolean alike(long slot) {
        return (slot & ALIKE) != 0;
    }

    static boolean tagged(long slot, long mark) {
        return (slot ^ mark) >>> TAG == 0;
    }

    /** Returns whether a slot is the only one with the mark's tag in its probe sequence. */
    static boolean certain(long slot, long mark) {
        return ((slot ^ mark) >>> TAG | (slot & ALIKE)) == 0;
    }

    /** Adds an id that is not yet under this mark. */
    void add(long mark, int id, int hint) {
        int p = index(mark);
        long[] part = parts[p];
        if ((used[p] + 1) * 8L > part.length * (filter.exists() ? 5L : 7L)) {
            if (parts.length == 1 && live[0] >= LARGE) {
                divide(PARTS);
                p = index(mark);
                part = parts[p];
            } else {
                part = rebuild(p, live[p] + 1);
            }
        }
        long word = word(mark, id, hint) | markAlike(part, mark);
        int at = free(part, mark);
        if (part[at] == EMPTY) {
            used[p]++;
        }
        live[p]++;
        if (++entries == FEW) {
            filter.clear();
        }
        if (filter.exists()) {
            filter.add(p, mark);
        }
        put(part, mark, at, word);
    }

    /** Extends the home slot's reach, then writes the entry. */
    private static void put(long[] part, long mark, int at, long word) {
        int place = place(part, mark);
        int distance = at - place + (at < place ? part.length : 0);
        long before = part[place];
        int reach = Math.max(reach(before), Math.min(distance + 1, FAR));
        long reaching = (before & ~REACHES) | (long) reach << REACH;
        if (at == place) {
            SLOT.setRelease(part, at, word | (reaching & REACHES));
        } else {
            SLOT.setRelease(part, place, reaching);
            SLOT.setRelease(part, at, word | (part[at] & REACHES));
        }
    }

    /** Flags the slots with the same tag; returns the flag if there are any. */
    private static long markAlike(long[] part, long mark) {
        long alike = 0;
        for (int at = place(part, mark); part[at] != EMPTY; at = next(part, at)) {
            if (tagged(part[at], mark)) {
                alike = ALIKE;
                SLOT.setRelease(part, at, part[at] | ALIKE);
            }
        }
        return alike;
    }

    /** Replaces an id. */
    void replace(long mark, int before, int after, int hint) {
        long[] part = parts[index(mark)];
        int at = find(part, mark, before);
        SLOT.setRelease(part, at, word(mark, after, hint) | (part[at] & (ALIKE | REACHES)));
    }

    /** Returns whether an id is present. */
    boolean holds(long mark, int id) {
        return find(parts[index(mark)], mark, id) >= 0;
    }

    /** Updates an id's hint, if the id is present. */
    void hint(long mark, int id, int hint) {
        long[] part = parts[index(mark)];
        int at = find(part, mark, id);
        if (at >= 0) {
            SLOT.setRelease(part, at, word(mark, id, hint) | (part[at] & (ALIKE | REACHES)));
        }
    }

    /** Removes an id, if present. */
    void remove(long mark, int id) {
        int p = index(mark);
        long[] part = parts[p];
        int at = find(part, mark, id);
        if (at < 0) {
            return;
        }
        live[p]--;
        if (--entries == FEW / 2 && !filter.exists()) {
            refilter();
        }
        if (part[next(part, at)] == EMPTY) {
            // The probe sequence ends here, so the tombstones before this slot can go too.
            for (int i = at; (part[i] & ~REACHES) == TOMBSTONE || i == at; i = previous(part, i)) {
                SLOT.setRelease(part, i, EMPTY);
                used[p]--;
            }
        } else {
            SLOT.setRelease(part, at, TOMBSTONE | (part[at] & REACHES));
        }
        if (filter.exists()) {
            filter.remove(p, mark, part);
        }
        if (part.length > SMALLEST * 2 && live[p] * 4 < part.length) {
            rebuild(p, live[p]);
            if (parts.length > 1 && entries * 2 < LARGE) {
                divide(1);
            }
        }
    }

    private int index(long mark) {
        return (int) mark & parts.length - 1;
    }

    private static long word(long mark, int id, int hint) {
        return mark >>> TAG << TAG | (long) hint << HINT | id;
    }

    private static int free(long[] part, long mark) {
        int at = place(part, mark);
        while (id(part[at]) != 0) {
            at = next(part, at);
        }
        return at;
    }

    private static int find(long[] part, long mark, int id) {
        int at = place(part, mark);
        while (part[at] != EMPTY) {
            if (id(part[at]) == id) {
                return at;
            }
            at = next(part, at);
        }
        return -1;
    }

    /** Resizes a part for a number of entries. */
    private long[] rebuild(int p, int entries) {
        long[] next = slots(entries);
        byte[] hinted = new byte[filter.exists() ? next.length : 0];
        for (long slot : parts[p]) {
            if (id(slot) != 0) {
                long mark = hashes.applyAsLong(id(slot));
                copy(slot, mark, next);
                if (filter.exists()) {
                    SlotFilter.add(hinted, mark);
                }
            }
        }
        used[p] = live[p];
        if (filter.exists()) {
            filter.replace(p, hinted);
        }
        PART.setRelease(parts, p, next);
        return next;
    }

    /** Distributes the entries over another number of parts. */
    private void divide(int count) {
        long[][] after = new long[count][];
        for (int p = 0; p < count; p++) {
            after[p] = slots(entries / count + 1);
        }
        int[] filled = new int[count];
        for (long[] part : parts) {
            for (long slot : part) {
                if (id(slot) != 0) {
                    long mark = hashes.applyAsLong(id(slot));
                    int p = (int) mark & count - 1;
                    if (++filled[p] * 8L > after[p].length * 7L) {
                        after[p] = copy(after[p], slots(filled[p] * 2));
                    }
                    copy(slot, mark, after[p]);
                }
            }
        }
        live = filled;
        used = filled.clone();
        parts = after;
        if (filter.exists()) {
            refilter();
        }
    }

    /** Rebuilds the filter, if this table uses one. */
    private void refilter() {
        if (filtered) {
            byte[][] filters = new byte[parts.length][];
            Arrays.setAll(filters, p -> filterOf(parts[p]));
            filter.replace(filters);
        }
    }

    private byte[] filterOf(long[] part) {
        byte[] filter = new byte[part.length];
        for (long slot : part) {
            if (id(slot) != 0) {
                SlotFilter.add(filter, hashes.applyAsLong(id(slot)));
            }
        }
        return filter;
    }

    private long[] copy(long[] from, long[] to) {
        for (long slot : from) {
            if (id(slot) != 0) {
                copy(slot, hashes.applyAsLong(id(slot)), to);
            }
        }
        return to;
    }

    private static void copy(long slot, long mark, long[] to) {
        long alike = markAlike(to, mark);
        put(to, mark, free(to, mark), (slot & ~(ALIKE | REACHES)) | alike);
    }

    /**
     * Allocates a part. The load is 1/2 with a filter, for short probes, and 3/4 without, to keep
     * more of a large table cached.
     */
    private long[] slots(int entries) {
        long slots = filter.exists() ? entries * 2L : entries * 4L / 3;
        return new long[(int) Math.max(SMALLEST, slots)];
    }
}
