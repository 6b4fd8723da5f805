package io.mpreg.engine.queue.state;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;

/**
 * The offsets that a group has yet to settle: some ranges, and the <i>tail</i>, which is every
 * offset from a certain one on. Neither an append nor a load changes them, and a group that settles
 * in order has the tail alone. Not thread-safe.
 */
final class OpenOffsets {

    private static final int BITS_PER_BYTE = 7;

    /** The start and the end of each range, rising strictly, and last the start of the tail. */
    private long[] bounds;

    private int size;

    OpenOffsets(long tail) {
        this(new long[] {tail});
    }

    private OpenOffsets(long[] bounds) {
        this.bounds = bounds;
        this.size = bounds.length;
    }

    static OpenOffsets read(BinaryReader in) {
        long[] bounds = new long[Math.toIntExact(in.number()) * 2 + 1];
        long last = 0;
        for (int i = 0; i < bounds.length; i++) {
            last += in.number();
            bounds[i] = last;
        }
        return new OpenOffsets(bounds);
    }

    void write(BinaryWriter out) {
        out.number(ranges());
        for (int i = 0; i < size; i++) {
            out.number(step(i));
        }
    }

    /** Returns the number of bytes that the bounds take when written. */
    int writtenBytes() {
        int bytes = 0;
        for (int i = 0; i < size; i++) {
            int bits = Long.SIZE - Long.numberOfLeadingZeros(step(i) | 1);
            bytes += (bits + BITS_PER_BYTE - 1) / BITS_PER_BYTE;
        }
        return bytes;
    }

    private long step(int index) {
        return index == 0 ? bounds[0] : bounds[index] - bounds[index - 1];
    }

    int ranges() {
        return size / 2;
    }

    long lowest() {
        return bounds[0];
    }

    long tail() {
        return bounds[size - 1];
    }

    /** Returns the lowest open offset from a given one on. */
    long ceiling(long offset) {
        int upTo = boundsUpTo(offset);
        return upTo % 2 == 1 ? offset : bounds[upTo];
    }

    /** Returns the number of open offsets from one offset up to, and without, another. */
    long count(long from, long to) {
        long count = 0;
        for (int i = 0; i < size && bounds[i] < to; i += 2) {
            long end = i + 1 < size ? Math.min(to, bounds[i + 1]) : to;
            count += Math.max(0, end - Math.max(from, bounds[i]));
        }
        return count;
    }

    /** Closes the offsets from one up to, and without, a higher one. */
    void close(long from, long to) {
        int before = boundsUpTo(from - 1);
        int after = boundsUpTo(to);
        // The bounds alternate between starts and ends of open ranges, so an odd count means that
        // the offset lies in an open range. If from - 1 is open, its range needs a new end at
        // 'from'. If 'to' is open, its range needs a new start there.
        int added = before % 2 + after % 2;
        int newSize = before + added + size - after;
        if (newSize > bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * newSize);
        }
        System.arraycopy(bounds, after, bounds, before + added, size - after);
        if (before % 2 == 1) {
            bounds[before] = from;
        }
        if (after % 2 == 1) {
            bounds[before + added - 1] = to;
        }
        size = newSize;
    }

    /** Closes the offsets that are closed in another set. */
    void retain(OpenOffsets other) {
        for (int i = 0; i < other.size; i += 2) {
            long from = i == 0 ? 0 : other.bounds[i - 1];
            if (from < other.bounds[i]) {
                close(from, other.bounds[i]);
            }
        }
    }

    private int boundsUpTo(long offset) {
        int found = Arrays.binarySearch(bounds, 0, size, offset);
        return found >= 0 ? found + 1 : -found - 1;
    }
}
