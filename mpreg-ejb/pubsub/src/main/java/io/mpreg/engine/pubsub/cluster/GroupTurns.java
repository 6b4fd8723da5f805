package io.mpreg.engine.pubsub.cluster;

import io.mpreg.engine.cluster.spi.Member;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * This node's memory of a group that spans nodes: the next turn, and the estimated loads of the
 * other nodes.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class GroupTurns {
    /**
     * The age at which a load is forgotten. A node reports only when it gets messages, so it needs
     * another try.
     */
    private static final long LOAD_MILLIS = 250;

    private record Load(double messages, long millis) {}

    private final AtomicLong next = new AtomicLong();
    private final Map<Member, Load> loads = new ConcurrentHashMap<>();

    /** Returns the next turn, from 0 to {@code members - 1}. */
    int next(int members) {
        return Math.floorMod(next.getAndIncrement(), members);
    }

    /** Returns the estimated number of messages that wait for a node's least loaded member. */
    double load(Member node, long now) {
        Load known = loads.get(node);
        return known == null || Math.abs(now - known.millis) > LOAD_MILLIS ? 0 : known.messages;
    }

    void loaded(Member node, double messages, long now) {
        loads.put(node, new Load(messages, now));
    }

    void forget(Member node) {
        loads.remove(node);
    }
}
