package io.mpreg.engine.queue.state;

import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer that is sorted by order numbers. A change at either end takes constant time; one in
 * the middle moves the elements of the shorter side. Not thread-safe.
 */
abstract class OrderedRing<T> {

    private static final int NEVER_SHRUNK = 1024;

    private @Nullable Object[] slots;
    private int head;
    private int size;

    /** Creates a ring with a first capacity, which must be a power of two. */
    protected OrderedRing(int capacity) {
        slots = new @Nullable Object[capacity];
    }

    protected abstract long orderOf(T element);

    final int size() {
        return size;
    }

    @SuppressWarnings("unchecked") // Only elements are stored.
    final T get(int at) {
        return (T) Objects.requireNonNull(slots[index(at)]);
    }

    /** Returns whether an element with an order number would join at the tail. */
    final boolean isLast(long order) {
        return size == 0 || orderOf(get(size - 1)) <= order;
    }

    /** Returns the index of the first element after an order number, or else the size. */
    final int after(long order) {
        if (isLast(order)) {
            return size;
        }
        int low = 0;
        int high = size - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (orderOf(get(middle)) <= order) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    final void insert(T element) {
        insert(after(orderOf(element)), element);
    }

    /** Inserts an element at an index that keeps the order. */
    final void insert(int at, T element) {
        if (size == slots.length) {
            resize(slots.length * 2);
        }
        if (at < size / 2) {
            head = index(-1);
            for (int i = 0; i < at; i++) {
                slots[index(i)] = slots[index(i + 1)];
            }
        } else {
            for (int i = size; i > at; i--) {
                slots[index(i)] = slots[index(i - 1)];
            }
        }
        size++;
        slots[index(at)] = element;
    }

    final T remove(int at) {
        T element = get(at);
        if (at <= size / 2) {
            for (int i = at; i > 0; i--) {
                slots[index(i)] = slots[index(i - 1)];
            }
            slots[head] = null;
            head = index(1);
        } else {
            for (int i = at; i < size - 1; i++) {
                slots[index(i)] = slots[index(i + 1)];
            }
            slots[index(size - 1)] = null;
        }
        size--;
        if (slots.length > NEVER_SHRUNK && size < slots.length / 8) {
            resize(slots.length / 2);
        }
        return element;
    }

    /** Removes the elements that a filter accepts. The filter sees each element once. */
    final void removeIf(Predicate<T> filter) {
        for (int left = size; left > 0; left--) {
            T element = remove(0);
            if (!filter.test(element)) {
                insert(size, element);
            }
        }
    }

    private int index(int at) {
        return (head + at) & (slots.length - 1);
    }

    private void resize(int capacity) {
        @Nullable Object[] other = new @Nullable Object[capacity];
        for (int i = 0; i < size; i++) {
            other[i] = slots[index(i)];
        }
        slots = other;
        head = 0;
    }
}
