package io.mpreg.engine.cache.cluster;

import io.mpreg.engine.cache.cluster.protocol.RegionFingerprints;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The fingerprints of a region, updated on every change.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FingerprintSums {

    private final AtomicLongArray sums = new AtomicLongArray(RegionFingerprints.PARTS);

    /** Replaces the fingerprint of a key; 0 means no entry. */
    void replace(String key, long before, long after) {
        if (before != after) {
            sums.addAndGet(RegionFingerprints.part(key), after - before);
        }
    }

    /** Returns the current sums. */
    RegionFingerprints now() {
        long[] now = new long[RegionFingerprints.PARTS];
        Arrays.setAll(now, sums::get);
        return RegionFingerprints.of(now);
    }
}
