package io.mpreg.client.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A table for short-lived values with consecutive ids. Values lie in a ring, which allocates
 * nothing; a value whose slot is still occupied goes to a map.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class IdRing<T> {

    private static final int RING = 1 << 12;
    private static final int ADDED = 8;
    private static final int TAKEN = 24;
    private static final int COUNTS = 32;

    private final ToLongFunction<T> number;
    private final AtomicReferenceArray<@Nullable T> ring = new AtomicReferenceArray<>(RING);
    private final Map<Long, T> overflow = new ConcurrentHashMap<>();

    /** Two counters, padded against false sharing. */
    private final AtomicLongArray counts = new AtomicLongArray(COUNTS);

    IdRing(ToLongFunction<T> number) {
        this.number = number;
    }

    void put(T value) {
        counts.incrementAndGet(ADDED);
        long id = number.applyAsLong(value);
        if (!ring.compareAndSet(slot(id), null, value)) {
            overflow.put(id, value);
        }
    }

    /** Removes and returns a value; null if it is absent. */
    @Nullable T take(long id) {
        T value = remove(id, inRing(id));
        if (value != null) {
            counts.incrementAndGet(TAKEN);
        }
        return value;
    }

    /** Removes the values with consecutive ids into an array, which gets null for an absent one. */
    void take(long first, @Nullable T[] values) {
        // Another thread wrote the values. Without an atomic instruction between them, their cache
        // misses overlap.
        for (int i = 0; i < values.length; i++) {
            values[i] = inRing(first + i);
        }
        int taken = 0;
        for (int i = 0; i < values.length; i++) {
            values[i] = remove(first + i, values[i]);
            taken += values[i] == null ? 0 : 1;
        }
        counts.addAndGet(TAKEN, taken);
    }

    private @Nullable T inRing(long id) {
        T value = ring.get(slot(id));
        return value != null && number.applyAsLong(value) == id ? value : null;
    }

    private @Nullable T remove(long id, @Nullable T inRing) {
        if (inRing == null) {
            return overflow.remove(id);
        }
        return ring.compareAndSet(slot(id), inRing, null) ? inRing : null;
    }

    private static int slot(long id) {
        return (int) id & RING - 1;
    }

    int size() {
        // Read the removals first, so that the size is never negative.
        long taken = counts.get(TAKEN);
        return (int) (counts.get(ADDED) - taken);
    }

    /** Returns an unordered copy of the values. */
    List<T> all() {
        List<T> all = new ArrayList<>(overflow.values());
        for (int i = 0; i < RING; i++) {
            T value = ring.get(i);
            if (value != null) {
                all.add(value);
            }
        }
        return all;
    }
}
