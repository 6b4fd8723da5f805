package io.mpreg.engine.queue.replica;

import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;

/** The references of a group's unfinished messages with their queue numbers, in ascending order. */
final class UnfinishedMessages {
    private static final int FINISHED = 0;
    private static final int INITIAL = 64;

    private long[] refs = new long[INITIAL];
    private int[] queues = new int[INITIAL];
    private int end;
    private int size;

    void add(long ref, int queue) {
        if (end == refs.length) {
            compact();
        }
        refs[end] = ref;
        queues[end++] = queue;
        size++;
    }

    int size() {
        return size;
    }

    boolean contains(long ref) {
        return find(ref) >= 0;
    }

    void remove(long ref) {
        int at = find(ref);
        if (at >= 0) {
            queues[at] = FINISHED;
            size--;
        }
    }

    void removeQueue(int queue) {
        for (int i = 0; i < end; i++) {
            if (queues[i] == queue) {
                queues[i] = FINISHED;
                size--;
            }
        }
    }

    long[] refs() {
        compact();
        return Arrays.copyOf(refs, end);
    }

    /** Writes the queue numbers in the order of {@link #refs}. */
    void writeQueues(BinaryWriter out) {
        for (int i = 0; i < end; i++) {
            if (queues[i] != FINISHED) {
                out.number(queues[i]);
            }
        }
    }

    private int find(long ref) {
        int at = Arrays.binarySearch(refs, 0, end, ref);
        return at >= 0 && queues[at] != FINISHED ? at : -1;
    }

    private void compact() {
        int kept = 0;
        for (int i = 0; i < end; i++) {
            if (queues[i] != FINISHED) {
                refs[kept] = refs[i];
                queues[kept++] = queues[i];
            }
        }
        end = kept;
        refs = Arrays.copyOf(refs, Math.max(INITIAL, end * 2));
        queues = Arrays.copyOf(queues, refs.length);
    }
}
