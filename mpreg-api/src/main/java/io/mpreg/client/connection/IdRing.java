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
        T value = takeUncounted(id);
        if (value != null) {
            countTaken(1);
        }
        return value;
    }

    /** Removes a value without updating the size. Call {@link #countTaken} after the batch. */
    @Nullable T takeUncounted(long id) {
        T value = ring.get(slot(id));
        if (value == null || number.applyAsLong(value) != id) {
            value = overflow.remove(id);
        } else if (!ring.compareAndSet(slot(id), value, null)) {
            value = null;
        }
        return value;
    }

    /** Subtracts a batch of removed values from the size. */
    void countTaken(int many) {
        counts.addAndGet(TAKEN, many);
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
