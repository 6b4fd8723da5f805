package io.mpreg.engine.queue.replica;

import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.Arrays;

/**
 * The fingerprints of the last messages from one node, by which a repeated send is recognised.
 * Repeats are rare, so it has no index.
 */
final class RecentSends {
    static final int WINDOW = 32_768;

    private long[] ring = new long[16];
    private long count;

    /** Returns 63 bits that stand for a message in a queue. */
    static long fingerprint(StoredHead head) {
        return mix(mix(mix(head.queue()) + head.id().high()) + head.id().low()) >>> 1;
    }

    private static long mix(long value) {
        long bits = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D049BB133111EBL;
        return bits ^ bits >>> 31;
    }

    void add(long fingerprint) {
        if (count == ring.length && count < WINDOW) {
            ring = Arrays.copyOf(ring, ring.length * 2);
        }
        ring[(int) (count++ % WINDOW)] = fingerprint;
    }

    boolean contains(long fingerprint) {
        for (int i = size() - 1; i >= 0; i--) {
            if (ring[i] == fingerprint) {
                return true;
            }
        }
        return false;
    }

    int size() {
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
            sends.add(in.number());
        }
        return sends;
    }
}
