package io.mpreg.engine.cache.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/*
 * Full regions differ permanently, and under traffic any two nodes differ briefly. Each comparison that repairs nothing therefore lengthens the wait for the next one.
 */
/**
 * Decides when a fingerprint mismatch with a peer justifies comparing entry by entry.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class ComparisonPolicy {

    private static final int IDLE_WEIGHT = 8;
    private static final int MIN_THRESHOLD = 16;
    private static final int MAX_THRESHOLD = 4096;

    private final Map<String, Mismatch> mismatches = new HashMap<>();

    private static final class Mismatch {
        int score;
        int threshold = MIN_THRESHOLD;
    }

    /** Records that a peer has the same fingerprint. */
    void agrees(String peer) {
        mismatches.remove(peer);
    }

    /**
     * Records a fingerprint mismatch.
     *
     * @param idle whether both nodes have received the same writes, so that none is in flight
     * @return whether a comparison is due
     */
    boolean differs(String peer, boolean idle) {
        Mismatch mismatch = mismatches.computeIfAbsent(peer, p -> new Mismatch());
        mismatch.score += idle ? IDLE_WEIGHT : 1;
        if (mismatch.score < mismatch.threshold) {
            return false;
        }
        mismatch.score = 0;
        mismatch.threshold = Math.min(MAX_THRESHOLD, 2 * mismatch.threshold);
        return true;
    }

    /** Records that a comparison repaired an entry. */
    void repaired(String peer) {
        agrees(peer);
    }

    /** Forgets the peers that have left. */
    void retain(Collection<String> others) {
        mismatches.keySet().retainAll(others);
    }
}
