package io.mpreg.engine.queue.replica;

import io.mpreg.engine.queue.spi.RecentSends;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.OptionalLong;

/**
 * The fingerprints of those messages of one node that its partner may send too. A node needs some
 * seconds to tell the registry what has left, or to learn of a takeover, and can fill {@link
 * RecentSends} sooner. So these stay for a number of further ones, and then for a time.
 *
 * <p>That time passes only while such messages arrive, so no absence of a node uses it up.
 */
final class DepositedSends {
    /** More than a takeover repeats. */
    static final int MIN_GENERATION = 24_000;

    /** The size at which a generation ends before its time; it then takes 8 MiB. */
    static final int MAX_GENERATION = 390_000;

    private static final long GENERATION_MS = 15_000;
    private static final long MAX_PAUSE_MS = 1_000;

    private Generation older = new Generation(0);
    private Generation newer = new Generation(0);
    private long lastTime;

    /** The time since the newer generation has reached its least size. */
    private long age;

    /** Adds a message with its offset, at a time of the group. */
    void add(long fingerprint, long offset, long time) {
        if (newer.size >= MIN_GENERATION) {
            age += Math.max(0, Math.min(MAX_PAUSE_MS, time - lastTime));
        }
        lastTime = time;
        if (age >= GENERATION_MS || newer.size >= MAX_GENERATION) {
            older = newer;
            newer = new Generation(0);
            age = 0;
        }
        newer.put(fingerprint, offset);
    }

    /** Returns the offset with which a message was added; empty if it is not there. */
    OptionalLong find(long fingerprint) {
        OptionalLong found = newer.find(fingerprint);
        return found.isPresent() ? found : older.find(fingerprint);
    }

    boolean isEmpty() {
        return newer.size == 0;
    }

    long heapBytes() {
        return 2L * Long.BYTES * (older.keys.length + newer.keys.length);
    }

    void write(BinaryWriter out) {
        older.write(out.number(lastTime).number(age));
        newer.write(out);
    }

    static DepositedSends read(BinaryReader in) {
        DepositedSends sends = new DepositedSends();
        sends.lastTime = in.number();
        sends.age = in.number();
        sends.older = Generation.read(in);
        sends.newer = Generation.read(in);
        return sends;
    }

    /** A hash table with linear probing, at most three quarters full. */
    private static final class Generation {
        /** The complements of the fingerprints, which are never 0. */
        long[] keys;

        long[] offsets;
        int size;

        Generation(int expected) {
            keys = new long[2 * Integer.highestOneBit(expected + expected / 3 + 1)];
            offsets = new long[keys.length];
        }

        void put(long fingerprint, long offset) {
            int slot = slot(fingerprint);
            size += keys[slot] == 0 ? 1 : 0;
            keys[slot] = ~fingerprint;
            offsets[slot] = offset;
            if (4 * size > 3 * keys.length) {
                grow();
            }
        }

        private void grow() {
            Generation larger = new Generation(size);
            for (int slot = 0; slot < keys.length; slot++) {
                if (keys[slot] != 0) {
                    larger.put(~keys[slot], offsets[slot]);
                }
            }
            keys = larger.keys;
            offsets = larger.offsets;
        }

        OptionalLong find(long fingerprint) {
            int slot = slot(fingerprint);
            return keys[slot] == 0 ? OptionalLong.empty() : OptionalLong.of(offsets[slot]);
        }

        private int slot(long fingerprint) {
            int mask = keys.length - 1;
            int slot = (int) fingerprint & mask;
            while (keys[slot] != 0 && keys[slot] != ~fingerprint) {
                slot = (slot + 1) & mask;
            }
            return slot;
        }

        void write(BinaryWriter out) {
            out.number(size);
            for (int slot = 0; slot < keys.length; slot++) {
                if (keys[slot] != 0) {
                    out.number(~keys[slot]).number(offsets[slot] + 1);
                }
            }
        }

        static Generation read(BinaryReader in) {
            int size = (int) in.number();
            Generation generation = new Generation(size);
            for (int i = 0; i < size; i++) {
                generation.put(in.number(), in.number() - 1);
            }
            return generation;
        }
    }
}
