package io.mpreg.engine.queue.live;

import io.mpreg.engine.memory.RecentMap;
import java.util.Map;

/**
 * The queues whose messages this node has lately moved or redriven to other queues. Two readings
 * differ for a queue if a batch has begun or ended between them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class RecentMoves {

    private static final int MAX_QUEUES = 1_024;

    private final Map<String, Long> lastSteps = RecentMap.lastUsed(MAX_QUEUES);
    private long steps;

    /** Notes the beginning or the end of a batch. */
    public synchronized void note(String source) {
        lastSteps.put(source, ++steps);
    }

    public synchronized Map<String, Long> reading() {
        return Map.copyOf(lastSteps);
    }
}
