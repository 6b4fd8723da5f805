package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The members that take the queues of others, which are those that have space and are not stopping.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueHosts {
    private static final String KIND = "queue-host";

    private final Cluster cluster;

    /** The other members, each with whether it is leaving. */
    private final Map<Member, Boolean> others = new ConcurrentHashMap<>();

    private volatile boolean leaving;
    private volatile boolean full;

    QueueHosts(Cluster cluster) {
        this.cluster = cluster;

        leaving(false);
    }

    /** Follows the catalog, and reports each member that arrives or leaves. */
    void start(Consumer<Member> listener) {
        cluster.catalog()
                .watch(
                        KIND,
                        (member, key, value) -> {
                            Boolean before =
                                    value == null
                                            ? others.remove(member)
                                            : others.put(member, value[0] != 0);
                            if (before == null || value == null) {
                                listener.accept(member);
                            }
                        });
    }

    /**
     * Returns a node's member once its catalog has arrived. Before that it may still discard
     * frames.
     */
    Optional<Member> member(String node) {
        return cluster.member(node)
                .filter(member -> member.equals(cluster.self()) || others.containsKey(member));
    }

    /** Returns whether the catalogs of all members have arrived. */
    boolean knowsAllMembers() {
        return cluster.members().stream()
                .allMatch(member -> member.equals(cluster.self()) || others.containsKey(member));
    }

    /** Returns the other members that take queues. */
    public List<Member> successors() {
        return cluster.members().stream()
                .filter(member -> !others.getOrDefault(member, true))
                .toList();
    }

    /**
     * Returns the member that is to have a queue which belongs nowhere: one that is not stopping,
     * if there is any.
     */
    public Member homeFor(String name) {
        List<Member> all =
                cluster.members().stream()
                        .filter(
                                member ->
                                        member.equals(cluster.self())
                                                ? !leaving && !full
                                                : !others.getOrDefault(member, true))
                        .toList();
        return all.isEmpty() ? cluster.self() : all.get(Math.floorMod(name.hashCode(), all.size()));
    }

    public boolean isLeaving() {
        return leaving;
    }

    /** Announces whether this node refuses the queues of others. */
    public void leaving(boolean value) {
        leaving = value;
        announce();
        if (value) {
            // This node is about to give its queues away, and other members may be doing the same.
            // Tell them at once that it is leaving, without waiting for their confirmation.
            // Otherwise they could choose this node for their queues.
            var unused = cluster.catalog().propagated();
        }
    }

    /** Announces whether this node's disk takes nothing more. */
    public void full(boolean value) {
        if (full != value) {
            full = value;
            announce();
        }
    }

    private synchronized void announce() {
        cluster.catalog().put(KIND, "leaving", new byte[] {(byte) (leaving || full ? 1 : 0)});
    }
}
