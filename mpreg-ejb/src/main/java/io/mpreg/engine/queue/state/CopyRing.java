package io.mpreg.engine.queue.state;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of copies in delivery order. New copies join at the tail; returned ones go to their
 * old position, which is near the head.
 */
final class CopyRing {

    private static final int MIN_CAPACITY = 16;

    private @Nullable Copy[] slots = new @Nullable Copy[MIN_CAPACITY];
    private int head;
    private int size;

    int size() {
        return size;
    }

    void insert(Copy copy) {
        if (size == slots.length) {
            resize(slots.length * 2);
        }
        int at = place(copy.order);
        if (at < size / 2) {
            head = index(-1);
            size++;
            for (int i = 0; i < at; i++) {
                slots[index(i)] = slots[index(i + 1)];
            }
        } else {
            for (int i = size; i > at; i--) {
                slots[index(i)] = slots[index(i - 1)];
            }
            size++;
        }
        slots[index(at)] = copy;
    }

    @Nullable Copy poll() {
        Copy copy = slots[head];
        if (copy != null) {
            slots[head] = null;
            head = index(1);
            size--;
            if (slots.length > 1024 && size < slots.length / 8) {
                resize(slots.length / 2);
            }
        }
        return copy;
    }

    /** Visits the copies in order until the sink returns false. */
    boolean forEach(Predicate<Copy> sink) {
        return after(-1, sink);
    }

    /** Visits the copies after an order number until the sink returns false. */
    boolean after(long order, Predicate<Copy> sink) {
        for (int i = place(order); i < size; i++) {
            Copy copy = slots[index(i)];
            if (copy != null && !sink.test(copy)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a copy with an order number would join at the tail. */
    boolean isLast(long order) {
        return size == 0 || orderAt(size - 1) <= order;
    }

    /*
     * Returns the insertion index for an order number.
     */
    private int place(long order) {
        if (isLast(order)) {
            return size;
        }
        int low = 0;
        int high = size - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (orderAt(middle) <= order) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private long orderAt(int at) {
        Copy copy = slots[index(at)];
        return copy == null ? Long.MAX_VALUE : copy.order;
    }

    private int index(int at) {
        return head + at & slots.length - 1;
    }

    private void resize(int capacity) {
        @Nullable Copy[] other = new @Nullable Copy[capacity];
        for (int i = 0; i < size; i++) {
            other[i] = slots[index(i)];
        }
        slots = other;
        head = 0;
    }
}
