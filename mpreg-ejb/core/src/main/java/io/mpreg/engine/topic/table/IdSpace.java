package io.mpreg.engine.topic.table;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Allocates ids, or ranges of adjacent ids, in chunks. All ranges in a chunk have the same length.
 * Low ids come first, so that the last chunks become free. Id 0 is never allocated.
 *
 * <p>A chunk's number modulo the number of kinds gives the kind of its ids.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class IdSpace {

    /** The longest range of ids; the encoding in {@link Tree} allows 8 at most. */
    static final int MAX_RANGE = 4;

    /** A bitmap of allocated ids per chunk; null if the chunk does not exist. */
    private long[] @Nullable [] taken = new long[4][];

    private int[] counts = new int[4];

    /** Chunks with free ids, by kind and range length. */
    private final BitSet[][] open;

    /** Existing chunks by kind, indexed by chunk number divided by the number of kinds. */
    private final BitSet[] existing;

    private final int kinds;
    private final int chunkBits;
    private final int chunkSize;
    private int spare;
    private int size;

    /**
     * Creates an empty space.
     *
     * @param chunkBits log2 of the ids per chunk, at least 6
     * @param kinds the number of id kinds
     */
    IdSpace(int chunkBits, int kinds) {
        this.kinds = kinds;
        this.chunkBits = chunkBits;
        this.chunkSize = 1 << chunkBits;
        this.existing = new BitSet[kinds];
        this.open = new BitSet[kinds][MAX_RANGE + 1];
        for (int kind = 0; kind < kinds; kind++) {
            existing[kind] = new BitSet();
            Arrays.setAll(open[kind], i -> new BitSet());
        }
        take(1, 0);
        size = 0;
    }

    /** Returns the chunk for the next range of this length and kind; it may not exist yet. */
    int next(int several, int kind) {
        int turn = open[kind][several].nextSetBit(0);
        return (turn >= 0 ? turn : existing[kind].nextClearBit(0)) * kinds + kind;
    }

    /** Allocates a range and returns its first id. */
    int take(int several, int kind) {
        int chunk = next(several, kind);
        if (!exists(chunk)) {
            create(chunk, several);
        } else if (counts[chunk] == 0) {
            spare--;
        }
        long[] bits = bits(chunk);
        int word = 0;
        while (bits[word] == -1L) {
            word++;
        }
        int at = word << 6 | Long.numberOfTrailingZeros(~bits[word]);
        for (int i = at; i < at + several; i++) {
            bits[i >>> 6] |= 1L << i;
        }
        size += several;
        if (++counts[chunk] == chunkSize / several) {
            open[kind][several].clear(chunk / kinds);
        }
        return chunk << chunkBits | at;
    }

    /** Frees a range and returns whether its chunk was dropped. */
    boolean give(int id, int several) {
        int chunk = id >>> chunkBits;
        long[] bits = bits(chunk);
        for (int i = id & chunkSize - 1; i < (id & chunkSize - 1) + several; i++) {
            bits[i >>> 6] &= ~(1L << i);
        }
        size -= several;
        BitSet others = open[chunk % kinds][several];
        others.set(chunk / kinds);
        if (--counts[chunk] > 0) {
            return false;
        }
        if (spare == 0) {
            // One empty chunk stays, so that a few changes back and forth cost no memory traffic.
            spare = 1;
            return false;
        }
        taken[chunk] = null;
        others.clear(chunk / kinds);
        existing[chunk % kinds].clear(chunk / kinds);
        return true;
    }

    /** Returns the length of the chunk's prefix that covers all allocated ids. */
    int needed(int chunk) {
        long[] bits = bits(chunk);
        for (int word = bits.length - 1; word >= 0; word--) {
            if (bits[word] != 0) {
                return ((word + 1) << 6) - Long.numberOfLeadingZeros(bits[word]);
            }
        }
        return 0;
    }

    boolean taken(int id) {
        int chunk = id >>> chunkBits;
        return exists(chunk) && (bits(chunk)[(id & chunkSize - 1) >>> 6] & 1L << id) != 0;
    }

    /** Returns the number of allocated ids. */
    int size() {
        return size;
    }

    private boolean exists(int chunk) {
        return existing[chunk % kinds].get(chunk / kinds);
    }

    private void create(int chunk, int several) {
        if (chunk >= taken.length) {
            taken = Arrays.copyOf(taken, chunk * 2);
            counts = Arrays.copyOf(counts, chunk * 2);
        }
        taken[chunk] = new long[chunkSize / 64];
        existing[chunk % kinds].set(chunk / kinds);
        open[chunk % kinds][several].set(chunk / kinds);
    }

    private long[] bits(int chunk) {
        long[] bits = taken[chunk];
        if (bits == null) {
            throw new IllegalStateException("chunk " + chunk + " does not exist");
        }
        return bits;
    }
}
