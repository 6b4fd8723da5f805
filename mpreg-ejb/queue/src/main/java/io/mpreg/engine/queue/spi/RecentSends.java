package io.mpreg.engine.queue.spi;

import io.mpreg.api.Ulid;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The fingerprints of the last messages from one node, by which a repeated send is recognised. The
 * replicas of a queue keep them in their state, and the owner of a single copy on its heap. Repeats
 * are rare, so it has no index.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class RecentSends {

    public static final long NO_OFFSET = -1;

    private final int window;
    private long[] ring = new long[16];

    /** Beside each fingerprint its offset plus one, or 0; empty until a stream gets a message. */
    private long[] offsets = new long[0];

    private long count;

    /** Creates a memory of a number of messages. */
    public RecentSends(int window) {
        this.window = window;
    }

    /** Returns 63 bits that stand for a message in a queue. */
    public static long fingerprint(int queue, Ulid id) {
        return mix(mix(mix(queue) + id.high()) + id.low()) >>> 1;
    }

    private static long mix(long value) {
        long bits = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
        return bits ^ bits >>> 31;
    }

    /** Adds a message with its offset, or with {@link #NO_OFFSET}. */
    public void add(long fingerprint, long offset) {
        if (count == ring.length && count < window) {
            ring = Arrays.copyOf(ring, Math.min(window, ring.length * 2));
        }
        int slot = (int) (count++ % window);
        ring[slot] = fingerprint;
        setOffset(slot, offset);
    }

    private void setOffset(int slot, long offset) {
        if (offset >= 0 && slot >= offsets.length) {
            offsets = Arrays.copyOf(offsets, ring.length);
        }
        if (slot < offsets.length) {
            offsets[slot] = offset + 1;
        }
    }

    /** Returns the offset with which a message was added; empty if it is not there. */
    public OptionalLong find(long fingerprint) {
        int slot = size() - 1;
        while (slot >= 0 && ring[slot] != fingerprint) {
            slot--;
        }
        return slot < 0 ? OptionalLong.empty() : OptionalLong.of(offset(slot));
    }

    private long offset(int slot) {
        return slot < offsets.length ? offsets[slot] - 1 : NO_OFFSET;
    }

    public long heapBytes() {
        return (long) (size() + offsets.length) * Long.BYTES;
    }

    private int size() {
        return (int) Math.min(count, window);
    }

    public void write(BinaryWriter out) {
        out.number(size());
        for (long i = count - size(); i < count; i++) {
            out.number(ring[(int) (i % window)]);
        }
    }

    public static RecentSends read(BinaryReader in, int window) {
        RecentSends sends = new RecentSends(window);
        for (long i = in.number(); i > 0; i--) {
            sends.add(in.number(), NO_OFFSET);
        }
        return sends;
    }

    public void writeOffsets(BinaryWriter out) {
        for (long i = count - size(); i < count; i++) {
            out.number(offset((int) (i % window)) + 1);
        }
    }

    /** Reads the offsets of the fingerprints that were just read. */
    public void readOffsets(BinaryReader in) {
        for (int slot = 0; slot < size(); slot++) {
            setOffset(slot, in.number() - 1);
        }
    }
}
