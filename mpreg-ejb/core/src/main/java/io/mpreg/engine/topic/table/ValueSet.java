package io.mpreg.engine.topic.table;

import io.mpreg.engine.topic.SegmentKeys;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * The set of values of a pattern that has two or more.
 *
 * <p><b>Threads.</b> One writer at a time; any number of concurrent readers.
 */
final class ValueSet {

    private static final Object TOMBSTONE = new Object();
    private static final int SMALLEST = 4;
    private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(Object[].class);

    private volatile @Nullable Object[] cells = new Object[SMALLEST];
    private volatile int removals;
    private int size;
    private int used;

    int size() {
        return size;
    }

    /**
     * Returns a counter that rises before each removal. A reader may see a value twice if it is
     * removed and added again.
     */
    int removals() {
        return removals;
    }

    /** Returns the current cells; read them with {@link #at}. */
    @Nullable Object[] cells() {
        return cells;
    }

    /** Returns the value in a cell, or null. */
    static @Nullable Object at(@Nullable Object[] cells, int index) {
        Object value = CELL.getAcquire(cells, index);
        return value == TOMBSTONE ? null : value;
    }

    boolean add(Object value) {
        if (find(value) >= 0) {
            return false;
        }
        if ((used + 1) * 3 > cells.length * 2) {
            rebuild(size + 1);
        }
        @Nullable Object[] now = cells;
        int at = free(now, value);
        if (now[at] == null) {
            used++;
        }
        size++;
        CELL.setRelease(now, at, value);
        return true;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // There is only one writer.
    boolean remove(Object value) {
        int at = find(value);
        if (at < 0) {
            return false;
        }
        removals++;
        CELL.setRelease(cells, at, TOMBSTONE);
        size--;
        if (cells.length > SMALLEST && size * 6 < cells.length) {
            rebuild(size);
        }
        return true;
    }

    boolean contains(Object value) {
        return find(value) >= 0;
    }

    /** Returns an arbitrary value. */
    Object any() {
        for (int i = 0; ; i++) {
            Object value = at(cells, i);
            if (value != null) {
                return value;
            }
        }
    }

    private int find(Object value) {
        @Nullable Object[] now = cells;
        for (int at = start(now, value); ; at = at + 1 & now.length - 1) {
            Object there = now[at];
            if (there == null) {
                return -1;
            }
            if (there != TOMBSTONE && there.equals(value)) {
                return at;
            }
        }
    }

    private static int start(@Nullable Object[] cells, Object value) {
        return (int) SegmentKeys.hash(value.hashCode()) & cells.length - 1;
    }

    private static int free(@Nullable Object[] cells, Object value) {
        int at = start(cells, value);
        while (cells[at] != null && cells[at] != TOMBSTONE) {
            at = at + 1 & cells.length - 1;
        }
        return at;
    }

    private void rebuild(int entries) {
        int capacity = SMALLEST;
        while (entries * 2L > capacity) {
            capacity <<= 1;
        }
        @Nullable Object[] next = new Object[capacity];
        @Nullable Object[] now = cells;
        for (int i = 0; i < now.length; i++) {
            Object value = at(now, i);
            if (value != null) {
                next[free(next, value)] = value;
            }
        }
        used = size;
        cells = next;
    }
}
