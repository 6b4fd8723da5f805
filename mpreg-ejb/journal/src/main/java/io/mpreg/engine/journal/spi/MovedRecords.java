package io.mpreg.engine.journal.spi;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Maps the old positions of records that compaction has moved to their current ones. Only moved,
 * unreleased records take memory.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MovedRecords {

    private static final long FREE = 0;

    private long[] keys = new long[64];
    private long[] values = new long[64];
    private int size;
    private volatile boolean any;
    private int retentions;

    /** The positions whose mappings go with the last retention. */
    private LongStream.Builder forgotten = LongStream.builder();

    public synchronized void put(long from, long to) {
        any = true;
        if (size * 2 >= keys.length) {
            resize(keys.length * 2);
        }
        int at = find(from);
        size += keys[at] == FREE ? 1 : 0;
        keys[at] = from;
        values[at] = to;
    }

    /** Returns the current position of a record. */
    public long resolve(long position) {
        if (!any) {
            return position;
        }
        synchronized (this) {
            long now = position;
            for (int at = find(now); keys[at] != FREE; at = find(now)) {
                now = values[at];
            }
            return now;
        }
    }

    /** Keeps all mappings, also forgotten ones, until {@link #endRetention}. */
    public synchronized void beginRetention() {
        retentions++;
    }

    public synchronized void endRetention() {
        if (--retentions == 0) {
            forgotten.build().forEach(this::forget);
            forgotten = LongStream.builder();
        }
    }

    /** Returns the current position of a record and removes its mapping. */
    public long forget(long position) {
        if (!any) {
            return position;
        }
        synchronized (this) {
            if (retentions > 0) {
                long moved = resolve(position);
                if (moved != position) {
                    forgotten.add(position);
                }
                return moved;
            }
            long now = position;
            for (int at = find(now); keys[at] != FREE; at = find(now)) {
                now = values[at];
                remove(at);
            }
            any = size > 0;
            return now;
        }
    }

    /*
     * Returns the slot of a key, or the free slot for it.
     */
    private int find(long key) {
        int mask = keys.length - 1;
        long hash = key * 0x9E3779B97F4A7C15L;
        int at = (int) (hash >>> 32) & mask;
        while (keys[at] != FREE && keys[at] != key) {
            at = at + 1 & mask;
        }
        return at;
    }

    private void remove(int at) {
        int mask = keys.length - 1;
        keys[at] = FREE;
        size--;
        // The following keys may belong in the gap.
        for (int next = at + 1 & mask; keys[next] != FREE; next = next + 1 & mask) {
            long key = keys[next];
            long value = values[next];
            keys[next] = FREE;
            int place = find(key);
            keys[place] = key;
            values[place] = value;
        }
    }

    private void resize(int capacity) {
        long[] oldKeys = keys;
        long[] oldValues = Arrays.copyOf(values, values.length);
        keys = new long[capacity];
        values = new long[capacity];
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldKeys[i] != FREE) {
                int at = find(oldKeys[i]);
                keys[at] = oldKeys[i];
                values[at] = oldValues[i];
            }
        }
    }
}
