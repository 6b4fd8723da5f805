package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.time.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The members that share their queues. A member of the previous release keeps its own, and is none
 * of them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class QueueHosts {
    private static final String KIND = "queue-host";

    /** The longest wait for the catalogs of other nodes, after the start and after a join. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private final OwnerContext context;
    private final Cluster cluster;

    /** The other hosts, each with whether it is leaving. */
    private final Map<Member, Boolean> others = new ConcurrentHashMap<>();

    /** The members whose catalogs have begun to arrive, each with whether it is complete. */
    private final Map<Member, Boolean> catalogs = new ConcurrentHashMap<>();

    private volatile long settledBy;
    private volatile boolean hadPeers;
    private volatile boolean leaving;

    QueueHosts(OwnerContext context) {
        this.context = context;
        this.cluster = context.cluster();
        unsettle();
    }

    /** Announces this node, and reports each other host once all its claims have arrived. */
    void start(Consumer<Member> arrived) {
        leaving(false);
        cluster.onJoined(
                member -> {
                    unsettle();
                    hadPeers = true;
                });
        cluster.catalog()
                .watch(
                        KIND,
                        (member, key, value) -> {
                            if (value == null) {
                                others.remove(member);
                            } else {
                                others.put(member, value[0] != 0);
                            }
                        });
        // Members of every release have entries of this kind.
        cluster.catalog()
                .watch(
                        "node",
                        (member, key, value) -> {
                            if (value == null) {
                                catalogs.remove(member);
                            } else if (catalogs.putIfAbsent(member, false) == null) {
                                context.execute(() -> admit(member, arrived));
                            }
                        });
    }

    private void unsettle() {
        settledBy = Deadlines.after(context.now(), SETTLING);
    }

    /* Reading the catalog waits for the watchers of a snapshot. */
    private void admit(Member member, Consumer<Member> arrived) {
        if (!cluster.describe(member).version().isEmpty()) {
            if (others.containsKey(member)) {
                arrived.accept(member);
            }
            catalogs.replace(member, true);
        }
    }

    private boolean hasCatalog(Member member) {
        return context.isSelf(member) || catalogs.getOrDefault(member, false);
    }

    /** Returns whether a name that this node does not know may count as free. */
    public boolean isSettled() {
        return context.now() >= settledBy
                || (hadPeers && cluster.members().stream().allMatch(this::hasCatalog));
    }

    public CompletableFuture<Boolean> settled() {
        return context.until(this::isSettled, SETTLING);
    }

    /** Returns the member that serializes creations: the first host of the view. */
    public Member arbiter() {
        return cluster.members().stream()
                .filter(member -> context.isSelf(member) || others.containsKey(member))
                .findFirst()
                .orElse(cluster.self());
    }

    /** Returns the other members that take queues. */
    public List<Member> successors() {
        return cluster.members().stream()
                .filter(member -> !others.getOrDefault(member, true))
                .toList();
    }

    public boolean isLeaving() {
        return leaving;
    }

    /** Announces whether this node refuses the queues of others. */
    public void leaving(boolean value) {
        leaving = value;
        cluster.catalog().put(KIND, "leaving", new byte[] {(byte) (value ? 1 : 0)});
        if (value) {
            // Sends it at once, for the members that stop at the same moment.
            var unused = cluster.catalog().propagated();
        }
    }
}
