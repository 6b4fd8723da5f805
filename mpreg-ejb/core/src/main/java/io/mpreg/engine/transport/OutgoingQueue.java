package io.mpreg.engine.transport;

import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue whose elements can be read by position. Positions are never reused.
 *
 * <p><b>Threads.</b> Guarded by the outbox lock.
 */
final class OutgoingQueue {

    private static final int INITIAL_CAPACITY = 4;

    // The length is a power of two, so the low bits of a position are its index.
    private @Nullable Outgoing[] ring = new Outgoing[INITIAL_CAPACITY];
    private long head;
    private long tail;

    /** Returns the position of the oldest element. */
    long head() {
        return head;
    }

    /** Returns the position that the next element will get. */
    long tail() {
        return tail;
    }

    int size() {
        return (int) (tail - head);
    }

    /** Returns the element at a position, or null if the position is outside the queue. */
    @Nullable Outgoing get(long position) {
        return position < head || position >= tail
                ? null
                : ring[(int) position & (ring.length - 1)];
    }

    void addLast(Outgoing message) {
        if (size() == ring.length) {
            grow();
        } else if (((int) tail & (ring.length - 1)) == 0) {
            // A store into a new array skips the memory fence of the garbage collector's write
            // barrier.
            ring = ring.clone();
        }
        ring[(int) tail & (ring.length - 1)] = message;
        tail++;
    }

    void removeFirst() {
        ring[(int) head & (ring.length - 1)] = null;
        head++;
    }

    void clear() {
        ring = new Outgoing[INITIAL_CAPACITY];
        head = tail;
    }

    private void grow() {
        @Nullable Outgoing[] larger = new Outgoing[2 * ring.length];
        for (long position = head; position < tail; position++) {
            larger[(int) position & (larger.length - 1)] = get(position);
        }
        ring = larger;
    }
}
