package io.mpreg.engine.queue.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The nodes whose holds no settlement waits for. The cluster drops a node by itself soon after an
 * orderly stop, and one that returned then would never learn the outcomes of its holds. So a node
 * is lost only a day after that, or when an operator says so.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LostStores {

    static final long GRACE_MS = Duration.ofDays(1).toMillis();

    /** The monotonic time from which each dropped node is lost. */
    private final Map<String, Long> lostAt = new ConcurrentHashMap<>();

    /**
     * Returns whether a node that the cluster has dropped is lost; the first call begins its day.
     */
    boolean isLost(String dropped, long now) {
        return now >= lostAt.computeIfAbsent(dropped, node -> now + GRACE_MS);
    }

    /** Records that an operator has forgotten a node. */
    void forgotten(String node) {
        lostAt.put(node, Long.MIN_VALUE);
    }

    void returned(String node) {
        lostAt.remove(node);
    }
}
