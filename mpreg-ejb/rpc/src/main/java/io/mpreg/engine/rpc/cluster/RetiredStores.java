package io.mpreg.engine.rpc.cluster;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.Standing;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.engine.registry.spi.StoredWork;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.remote.ReplicatedCalls;
import io.mpreg.engine.rpc.run.RequestIdentity;
import io.mpreg.engine.rpc.v050.OlderKeepers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rule that lets an operation leave out the single stores. Each node says in the catalog
 * whether its store is <em>retired</em>: it is empty, and the node's new workflows are replicated.
 * The {@link StoredWork} marks alone would not do, because a node is marked only some seconds after
 * its first workflow with a generated id. They speak for the absent nodes of which this one has not
 * heard.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RetiredStores {
    private static final String KIND = "retired-store";
    private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(1);

    private record Statement(Member of, boolean retired) {}

    private final Cluster cluster;
    private final QueuedCalls own;
    private final ReplicatedCalls replicated;
    private final Supplier<CompletableFuture<?>> marking;

    /** The last statement of each node, this one included. It outlasts the node's loss. */
    private final Map<String, Statement> statements = new ConcurrentHashMap<>();

    private volatile @Nullable Registry registry;

    // Guarded by this.
    private boolean retired;
    private long writes;
    private CompletableFuture<?> revoked = CompletableFuture.completedFuture(true);

    /**
     * Begins to follow the stores.
     *
     * @param marking marks this node, and completes when the members know that
     */
    RetiredStores(
            Cluster cluster,
            QueuedCalls own,
            ReplicatedCalls replicated,
            Supplier<CompletableFuture<?>> marking) {
        this.cluster = cluster;
        this.own = own;
        this.replicated = replicated;
        this.marking = marking;
        announce(false);
        cluster.catalog()
                .watch(
                        KIND,
                        (member, key, value) -> {
                            if (value != null) {
                                statements.put(member.node(), new Statement(member, value[0] != 0));
                            }
                        });
        own.confirmAfter(this::revoke);
        cluster.workers().repeat(REVIEW_INTERVAL, this::review);
    }

    void follow(Registry marks) {
        registry = marks;
    }

    /**
     * Returns whether no single store can have a workflow, a result or a kept signal. The marks are
     * read last, because the target of a move has its mark before the source retires.
     */
    boolean all() {
        Standing standing = cluster.standing();
        return cluster.members().stream().allMatch(this::hasRetired)
                && standing.away().stream()
                        .map(statements::get)
                        .allMatch(last -> last == null || last.retired)
                && !OlderKeepers.mayExist(cluster.releaseGate())
                && standing.isCurrent()
                && standing.nodes().stream().noneMatch(this::mayBeMarked);
    }

    /**
     * Returns whether no single store can have an id. A node may have crashed before its mark was
     * written, so the ids that it has generated need its own statement.
     */
    boolean lack(String id) {
        return all()
                && RequestIdentity.nodeOf(id)
                        .filter(node -> !statements.containsKey(node))
                        .filter(node -> cluster.standing().nodes().contains(node))
                        .isEmpty();
    }

    private boolean hasRetired(Member member) {
        return new Statement(member, true).equals(statements.get(member.node()));
    }

    private boolean mayBeMarked(String node) {
        Registry marks = registry;
        return marks == null || marks.find(StoredWork.KIND, node).isPresent();
    }

    private void review() {
        if (cluster.standing().isCurrent()) {
            statements.keySet().removeIf(node -> !cluster.standing().nodes().contains(node));
        }
        // The store has locks of its own, so it is read outside this one.
        long before = writes();
        if (replicated.isInUse() && !mayBeMarked(cluster.self().node()) && own.isEmpty()) {
            retireUnlessWritten(before);
        } else {
            var unused = revoke();
        }
    }

    private synchronized long writes() {
        return writes;
    }

    private synchronized void retireUnlessWritten(long before) {
        if (!retired && writes == before) {
            announce(true);
        }
    }

    /**
     * Follows a write to this node's store, and completes when the members search it. A retired
     * store still takes the workflows of a node that stops, and a start that had chosen it just
     * before.
     */
    private synchronized CompletableFuture<?> revoke() {
        writes++;
        if (retired) {
            announce(false);
            revoked =
                    CompletableFuture.completedFuture(true)
                            .thenComposeAsync(any -> marking.get(), cluster.workers())
                            .handle((known, failure) -> true);
        }
        return revoked;
    }

    private synchronized void announce(boolean now) {
        retired = now;
        statements.put(cluster.self().node(), new Statement(cluster.self(), now));
        cluster.catalog().put(KIND, "", new byte[] {(byte) (now ? 1 : 0)});
    }
}
