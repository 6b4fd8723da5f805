package io.mpreg.engine.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells the regular consumer of an orphan from a visit. A worker may attach for each message, so
 * the time is summed over the rounds that have seen a consumer.
 *
 * <p><b>Threads.</b> Used by one round of {@link Orphans} at a time.
 */
final class OrphanReaders {

    /** Longer than a poll, and than the default time in which its messages are acknowledged. */
    private static final long REGULAR_MS = Duration.ofSeconds(45).toMillis();

    private record Reading(long totalMs, long lastAt) {}

    private final long roundMs;
    private final long memoryMs;
    private final Map<String, Reading> readings = new HashMap<>();

    /**
     * Creates an empty record.
     *
     * @param memoryMs the time without a consumer after which the sum begins again
     */
    OrphanReaders(long roundMs, long memoryMs) {
        this.roundMs = roundMs;
        this.memoryMs = memoryMs;
    }

    /** Notes that a group has had a consumer, and returns whether that is a regular one. */
    boolean isRegular(String group, long now) {
        Reading before = readings.getOrDefault(group, new Reading(0, now));
        long total = before.totalMs + Math.min(roundMs, now - before.lastAt);
        readings.put(group, new Reading(total, now));
        return total >= REGULAR_MS;
    }

    void forgetOld(long now) {
        readings.values().removeIf(one -> now - one.lastAt >= memoryMs);
    }
}
