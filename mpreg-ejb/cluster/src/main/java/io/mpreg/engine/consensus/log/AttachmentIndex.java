package io.mpreg.engine.consensus.log;

import java.util.Arrays;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The positions and summaries of attachments, in arrays sorted by reference.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class AttachmentIndex {
    private static final int INITIAL = 16;
    private static final int SLOT_BYTES = 56;

    private long[] refs = new long[INITIAL];
    private long[] positions = new long[INITIAL];
    private byte[][] summaries = new byte[INITIAL][];
    private int size;
    private long heapBytes;

    /** Adds an attachment with a higher reference than all others. */
    synchronized void add(long ref, long position, byte[] summary) {
        if (ref <= last()) {
            throw new IllegalStateException("attachment " + ref + " does not follow " + last());
        }
        if (size == refs.length) {
            resize(size * 2);
        }
        refs[size] = ref;
        positions[size] = position;
        summaries[size++] = summary;
        heapBytes += SLOT_BYTES + summary.length;
    }

    synchronized long last() {
        return size == 0 ? 0 : refs[size - 1];
    }

    synchronized int size() {
        return size;
    }

    synchronized long heapBytes() {
        return heapBytes;
    }

    /** Returns the position of an attachment, or 0. */
    synchronized long position(long ref) {
        int at = Arrays.binarySearch(refs, 0, size, ref);
        return at < 0 ? 0 : positions[at];
    }

    synchronized byte @Nullable [] summary(long ref) {
        int at = Arrays.binarySearch(refs, 0, size, ref);
        return at < 0 ? null : summaries[at];
    }

    /**
     * Removes the matching attachments, which it tests in ascending order, and returns their
     * positions.
     */
    synchronized long[] remove(LongPredicate dead) {
        LongStream.Builder removed = LongStream.builder();
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (dead.test(refs[i])) {
                removed.add(positions[i]);
                heapBytes -= SLOT_BYTES + summaries[i].length;
            } else {
                refs[kept] = refs[i];
                positions[kept] = positions[i];
                summaries[kept++] = summaries[i];
            }
        }
        Arrays.fill(summaries, kept, size, null);
        size = kept;
        if (size < refs.length / 4) {
            resize(Math.max(INITIAL, size * 2));
        }
        return removed.build().toArray();
    }

    /**
     * Removes the attachments below a reference that a sorted array lacks, and returns their
     * positions.
     */
    long[] retain(long[] live, long below) {
        int[] next = {0};
        return remove(
                ref -> {
                    while (next[0] < live.length && live[next[0]] < ref) {
                        next[0]++;
                    }
                    return ref < below && (next[0] == live.length || live[next[0]] != ref);
                });
    }

    synchronized void moveTo(AttachmentIndex other) {
        for (int i = 0; i < size; i++) {
            other.add(refs[i], positions[i], summaries[i]);
        }
        remove(any -> true);
    }

    private void resize(int capacity) {
        // All three change or none, also without memory.
        long[] newRefs = Arrays.copyOf(refs, capacity);
        long[] newPositions = Arrays.copyOf(positions, capacity);
        summaries = Arrays.copyOf(summaries, capacity);
        refs = newRefs;
        positions = newPositions;
    }
}
