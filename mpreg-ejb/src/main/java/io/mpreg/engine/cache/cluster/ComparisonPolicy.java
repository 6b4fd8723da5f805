package io.mpreg.engine.cache.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/*
 * Regions that are full differ for good, and under traffic every two nodes differ for a moment. So
 * the more often nothing came of comparing, the longer it takes until it is done again.
 */
/**
 * Decides when a node whose fingerprint is another one is to be compared with entry by entry.
 *
 * <p><b>Threads.</b> <b>Not</b> safe for use by several threads.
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

    /** Learns that another node has the same. */
    void agrees(String peer) {
        mismatches.remove(peer);
    }

    /**
     * Learns that another node differs.
     *
     * @param idle whether both have heard the same, so that nothing can be on its way
     * @return whether it is time to compare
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

    /** Learns that something came of comparing. */
    void repaired(String peer) {
        agrees(peer);
    }

    /** Forgets nodes that have gone. */
    void retain(Collection<String> others) {
        mismatches.keySet().retainAll(others);
    }
}
