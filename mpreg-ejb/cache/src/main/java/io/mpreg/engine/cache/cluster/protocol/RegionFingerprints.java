package io.mpreg.engine.cache.cluster.protocol;

import io.mpreg.api.Payload;
import java.util.Arrays;
import java.util.List;

/**
 * The fingerprints of a region, whose keys are hashed into {@value #PARTS} parts. Two nodes with
 * the same entries in a part have the same fingerprint for it.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param sums the sum of the entry fingerprints in each part; empty if unknown
 */
public record RegionFingerprints(List<Long> sums) {

    /** The number of parts: one for each bit of a mask. */
    public static final int PARTS = Long.SIZE;

    /** The mask of all parts. */
    public static final long ALL = -1;

    /** The placeholder for a node that sends no fingerprints. */
    public static final RegionFingerprints UNKNOWN = new RegionFingerprints(List.of());

    /** The fingerprints of an empty region. */
    public static final RegionFingerprints NOTHING = of(new long[PARTS]);

    public RegionFingerprints {
        if (!sums.isEmpty() && sums.size() != PARTS) {
            throw new IllegalArgumentException(
                    "there are " + sums.size() + " fingerprints instead of " + PARTS);
        }
        sums = List.copyOf(sums);
    }

    public static RegionFingerprints of(long[] sums) {
        return new RegionFingerprints(Arrays.stream(sums).boxed().toList());
    }

    /** Returns the part of a key. */
    public static int part(String key) {
        return mixed(key.hashCode()) & PARTS - 1;
    }

    /** Returns whether a key is in one of the parts of a mask. */
    public static boolean within(long mask, String key) {
        return (mask & 1L << part(key)) != 0;
    }

    /** Returns the fingerprint of an entry from its write stamp; never 0. */
    public static long of(String key, WriteStamp stamp) {
        return fingerprint(
                31L * key.hashCode() + stamp.owner().hashCode() ^ stamp.sequence() << 32);
    }

    /** Returns the fingerprint of an entry from its value; never 0. */
    public static long of(String key, Payload value) {
        return fingerprint(31L * key.hashCode() + value.contentType().hashCode())
                        + fingerprint(Arrays.hashCode(value.bytes()))
                | 1;
    }

    /** Returns one fingerprint for all parts. */
    public long whole() {
        long whole = 0;
        for (long sum : sums) {
            whole = 31 * whole + sum;
        }
        return whole;
    }

    /** Returns the mask of the parts that differ, or 0 if either side is unknown. */
    public long differing(RegionFingerprints others) {
        long mask = 0;
        for (int part = 0; part < Math.min(sums.size(), others.sums.size()); part++) {
            mask |= sums.get(part).equals(others.sums.get(part)) ? 0 : 1L << part;
        }
        return mask;
    }

    private static int mixed(int hash) {
        int spread = hash * 0x9E3779B9;
        return spread ^ spread >>> 15;
    }

    private static long fingerprint(long seed) {
        long hash = (seed ^ seed >>> 32) * 0x9E3779B97F4A7C15L;
        hash = (hash ^ hash >>> 29) * 0xBF58476D1CE4E5B9L;
        return (hash ^ hash >>> 32) | 1;
    }
}
