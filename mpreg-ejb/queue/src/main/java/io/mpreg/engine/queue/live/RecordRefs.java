package io.mpreg.engine.queue.live;

import java.util.Arrays;
import java.util.BitSet;

/**
 * References of records, in the order of adding. A removal sorts them, which keeps the order of a
 * replicated queue's references. Not thread-safe.
 */
final class RecordRefs {

    private static final int INITIAL = 16;

    private long[] refs = new long[INITIAL];
    private final BitSet removed = new BitSet();
    private int end;
    private int size;
    private boolean sorted = true;

    void add(long ref) {
        if (end == refs.length) {
            compact();
        }
        sorted &= end == 0 || refs[end - 1] < ref;
        refs[end++] = ref;
        size++;
    }

    void remove(long ref) {
        if (!sorted) {
            compact();
            Arrays.sort(refs, 0, end);
            sorted = true;
        }
        int at = Arrays.binarySearch(refs, 0, end, ref);
        if (at >= 0 && !removed.get(at)) {
            removed.set(at);
            if (--size < end / 4) {
                compact();
            }
        }
    }

    long[] toArray() {
        compact();
        return Arrays.copyOf(refs, end);
    }

    private void compact() {
        long[] kept = new long[Math.max(INITIAL, size + size / 2)];
        int count = 0;
        for (int i = removed.nextClearBit(0); i < end; i = removed.nextClearBit(i + 1)) {
            kept[count++] = refs[i];
        }
        refs = kept;
        end = count;
        removed.clear();
    }
}
