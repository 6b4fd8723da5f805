package io.mpreg.jms.link;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The queues that were recently seen to exist, so that a send need not ask. They are forgotten
 * after a while, because somebody may have deleted one.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class KnownQueues {

    private static final int MAX_KNOWN = 1024;
    private static final long MEMORY_MS = 10_000;

    private final ConnectionThreads clock;
    private final Map<String, Long> seenAt = new ConcurrentHashMap<>();

    KnownQueues(ConnectionThreads clock) {
        this.clock = clock;
    }

    public boolean contains(String queue) {
        Long time = seenAt.get(queue);
        return time != null && clock.millis() - time < MEMORY_MS;
    }

    public void add(String queue) {
        if (seenAt.size() >= MAX_KNOWN) {
            seenAt.clear();
        }
        seenAt.put(queue, clock.millis());
    }
}
