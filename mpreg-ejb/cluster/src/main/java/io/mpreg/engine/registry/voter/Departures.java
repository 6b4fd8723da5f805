package io.mpreg.engine.registry.voter;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The times at which this node has seen others leave. Each node keeps them, so that a new leader
 * does not begin to count anew.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Departures {
    /** The time for which a node that has stopped in order is expected back. */
    static final long RECENT_MS = Duration.ofMinutes(10).toMillis();

    private static final int REMEMBERED = 256;

    private final Cluster cluster;
    private final Clock clock;
    private final long started;
    private final Map<String, Long> times =
            Collections.synchronizedMap(RecentMap.lastAdded(REMEMBERED));

    /** The time at which the view last grew to three members. */
    private volatile long thirdCameAt;

    private volatile boolean three;

    public Departures(Cluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
        this.started = clock.nanos();
        cluster.onJoined(member -> times.put(member.node(), Long.MAX_VALUE));
        cluster.onLost(member -> times.put(member.node(), clock.nanos()));
        cluster.onJoined(member -> count());
        cluster.onLost(member -> count());
    }

    private void count() {
        if (!three) {
            thirdCameAt = clock.nanos();
        }
        three = cluster.members().size() >= 3;
    }

    /**
     * Returns whether there have been three members for longer than a rolling update keeps an extra
     * one.
     */
    boolean hasThirdStayed() {
        return three && TimeUnit.NANOSECONDS.toMillis(clock.nanos() - thirdCameAt) >= RECENT_MS;
    }

    /** Returns the milliseconds for which a node has certainly been no member. */
    long absence(String node) {
        long now = clock.nanos();
        return cluster.member(node).isPresent()
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(
                        now - Math.min(now, times.getOrDefault(node, started)));
    }

    public boolean isRecent(String node) {
        return absence(node) < RECENT_MS;
    }
}
