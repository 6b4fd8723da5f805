package io.mpreg.engine.query;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The members that have left the view without announcing their stop, until they return or are
 * forgotten.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class MissingMembers {

    private static final FrameType STOPPING = new FrameType(101, "monitor.stopping");

    private final Clock clock;
    private final Duration memory;
    private final Set<Member> stopping = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> since = new ConcurrentHashMap<>();

    MissingMembers(Clock clock, Duration memory) {
        this.clock = clock;
        this.memory = memory;
    }

    void watch(Cluster cluster) {
        cluster.onFrame(
                STOPPING,
                (from, bytes, offset, length) -> {
                    if (bytes[offset] == 0) {
                        stopping.remove(from);
                    } else {
                        stopping.add(from);
                    }
                });
        cluster.onJoined(member -> since.remove(member.node()));
        cluster.onLost(
                member -> {
                    if (!cluster.members().contains(member)
                            && !stopping.remove(member)
                            && cluster.member(member.node()).isEmpty()) {
                        since.put(member.node(), clock.nanos());
                    }
                });
    }

    /** Tells the other members whether this one is about to stop on purpose. */
    static void announce(Cluster cluster, boolean stops) {
        for (Member member : cluster.members()) {
            if (!member.equals(cluster.self())) {
                cluster.send(member, Lane.CONTROL, STOPPING, new byte[] {(byte) (stops ? 1 : 0)});
            }
        }
    }

    /** Returns for how long each node has been missing. */
    Map<String, Double> seconds() {
        long now = clock.nanos();
        since.values().removeIf(start -> now - start >= memory.toNanos());
        Map<String, Double> all = new TreeMap<>();
        since.forEach((node, start) -> all.put(node, (now - start) / 1e9));
        return all;
    }
}
