package io.mpreg.engine.queue.replica;

import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The fingerprints of the last messages from one node, by which a repeated send is recognised.
 * Repeats are rare, so it has no index.
 */
final class RecentSends {
    static final int WINDOW = 32_768;

    private long[] ring = new long[16];

    /** Beside each fingerprint its offset plus one, or 0; empty until a stream gets a message. */
    private long[] offsets = new long[0];

    private long count;
    private DepositedSends deposited = new DepositedSends();

    /** Returns 63 bits that stand for a message in a queue. */
    static long fingerprint(StoredHead head) {
        return mix(mix(mix(head.queue()) + head.id().high()) + head.id().low()) >>> 1;
    }

    private static long mix(long value) {
        long bits = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
        return bits ^ bits >>> 31;
    }

    /** Adds a message with its offset, or with {@link StreamStates#NO_OFFSET}. */
    void add(long fingerprint, long offset) {
        if (count == ring.length && count < WINDOW) {
            ring = Arrays.copyOf(ring, ring.length * 2);
        }
        int slot = (int) (count++ % WINDOW);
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

    /** Returns the offset with which a message was added or kept; empty if it is not there. */
    OptionalLong find(long fingerprint) {
        int slot = size() - 1;
        while (slot >= 0 && ring[slot] != fingerprint) {
            slot--;
        }
        return slot < 0 ? deposited.find(fingerprint) : OptionalLong.of(offset(slot));
    }

    /** Returns the messages that are kept beyond the window. */
    DepositedSends deposited() {
        return deposited;
    }

    void readDeposited(BinaryReader in) {
        deposited = DepositedSends.read(in);
    }

    private long offset(int slot) {
        return slot < offsets.length ? offsets[slot] - 1 : StreamStates.NO_OFFSET;
    }

    long heapBytes() {
        return (long) (size() + offsets.length) * Long.BYTES + deposited.heapBytes();
    }

    private int size() {
        return (int) Math.min(count, WINDOW);
    }

    void write(BinaryWriter out) {
        out.number(size());
        for (long i = count - size(); i < count; i++) {
            out.number(ring[(int) (i % WINDOW)]);
        }
    }

    static RecentSends read(BinaryReader in) {
        RecentSends sends = new RecentSends();
        for (long i = in.number(); i > 0; i--) {
            sends.add(in.number(), StreamStates.NO_OFFSET);
        }
        return sends;
    }

    void writeOffsets(BinaryWriter out) {
        for (long i = count - size(); i < count; i++) {
            out.number(offset((int) (i % WINDOW)) + 1);
        }
    }

    /** Reads the offsets of the fingerprints that were just read. */
    void readOffsets(BinaryReader in) {
        for (int slot = 0; slot < size(); slot++) {
            setOffset(slot, in.number() - 1);
        }
    }
}
