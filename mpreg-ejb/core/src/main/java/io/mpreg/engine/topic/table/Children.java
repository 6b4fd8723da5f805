package io.mpreg.engine.topic.table;

import java.util.Arrays;

/**
 * The children of an inner node. Each child stores its position in this list.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class Children {

    private int[] references = {};
    private int count;

    int count() {
        return count;
    }

    /** Returns the {@link Tree} reference at a position. */
    int get(int position) {
        return references[position];
    }

    void set(int position, int reference) {
        references[position] = reference;
    }

    /** Adds a child and returns its position. */
    int add(int reference) {
        if (count == references.length) {
            references = Arrays.copyOf(references, count + (count >> 3) + 1);
        }
        references[count] = reference;
        return count++;
    }

    /** Removes a child and returns the reference that moved into its position, or 0. */
    int remove(int position) {
        int last = references[--count];
        references[position] = last;
        if (count * 4 < references.length) {
            references = Arrays.copyOf(references, count * 2);
        }
        return position == count ? 0 : last;
    }
}
