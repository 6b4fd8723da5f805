package io.mpreg.engine.node;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.queue.spi.QueueGauges;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.rpc.spi.RequestMoves;
import io.mpreg.engine.session.Sessions;
import io.mpreg.engine.topic.QueueKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The way of a node's clients, queues and leaderships to the other members: before its server
 * stops, and in an operator's drain. The node takes part again when neither wants it away.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class NodeDeparture {

    private static final System.Logger LOG = System.getLogger(NodeDeparture.class.getName());
    private static final String DRAINING = "draining";

    /** The time that clients get to move by themselves in a drain. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** The time within which a message passes a link queue or a parking queue that works. */
    private static final Duration PASSAGE = Duration.ofSeconds(1);

    private final Systems systems;
    private final Sessions sessions;
    private final PairRestart restart;

    // Guarded by this.
    private boolean serverLeaves;
    private int handOvers;

    /** An object that stands for the present drain; null while there is none. */
    private volatile @Nullable Object drain;

    private volatile long drainsSince;

    /**
     * The work that a node still has.
     *
     * @param handingOver true while the first round of the hand-over runs
     * @param clients the number of its remote clients
     * @param queues its shared queues, each with the reason why its move has failed or an empty
     *     text
     * @param groups the replica groups that it leads
     * @param ownQueues the queues with messages that belong to this node, and never move
     * @param inTransit those of them whose confirmed messages have yet to reach another queue
     * @param transactions its branches and commits that have not ended
     */
    public record Remains(
            boolean handingOver,
            int clients,
            Map<String, String> queues,
            List<String> groups,
            boolean leadsRegistry,
            List<String> ownQueues,
            List<String> inTransit,
            long workflows,
            long transactions) {}

    NodeDeparture(Systems systems, Sessions sessions, PairRestart restart) {
        this.systems = systems;
        this.sessions = sessions;
        this.restart = restart;
    }

    /** Moves all away because the server stops or pauses. It blocks for a bounded time. */
    void leave() {
        beginStop();
        synchronized (this) {
            handOvers++;
        }
        moveAway(true);
    }

    /** Gives the partner in a pair a bounded time to catch up, once for each stop. */
    void beginStop() {
        synchronized (this) {
            if (serverLeaves) {
                return;
            }
            serverLeaves = true;
            // If its links break during the hand-over, it must not take the casting vote away with
            // it.
            systems.cluster().ifPresent(cluster -> cluster.witness().stopping(true));
        }
        restart.awaitPartner();
    }

    /** Undoes {@link #leave}. */
    synchronized void stay() {
        serverLeaves = false;
        returnIfWanted();
    }

    public boolean isDraining() {
        return drain != null;
    }

    /**
     * Begins a drain, unless one is under way. It lasts until {@link #resume} or the node's stop.
     *
     * @throws MpregException {@link ErrorCode#CONFLICT} if this is the only member, or another one
     *     drains
     */
    public void drain() {
        if (isDraining()) {
            return;
        }
        Cluster cluster =
                systems.cluster()
                        .filter(one -> one.members().size() > 1)
                        .orElseThrow(() -> conflict("no other node could take its work"));
        // Of two nodes that begin together, at least one sees the other.
        cluster.catalog().names(DRAINING).accept("", true);
        cluster.await(cluster.catalog().propagated());
        Object begun = new Object();
        synchronized (this) {
            if (isDraining()) {
                return;
            }
            Optional<Member> other =
                    cluster.members().stream()
                            .filter(
                                    member ->
                                            !member.equals(cluster.self())
                                                    && !cluster.catalog()
                                                            .entries(member, DRAINING)
                                                            .isEmpty())
                            .findFirst();
            cluster.catalog().names(DRAINING).accept("", other.isEmpty());
            if (other.isPresent()) {
                throw conflict(
                        "node '"
                                + other.get().node()
                                + "' is draining; stop or resume that one first");
            }
            drainsSince = systems.platform().clock().millis();
            drain = begun;
            handOvers++;
            systems.queues().ownership().drain(true);
        }
        cluster.workers().execute(() -> moveAway(false));
        cluster.workers()
                .after(
                        GRACE,
                        () -> {
                            if (begun.equals(drain)) {
                                sessions.closeRemote("the node is draining");
                            }
                        });
    }

    private MpregException conflict(String reason) {
        String node = systems.info().node();
        return MpregException.of(
                ErrorCode.CONFLICT,
                "node '" + node + "' cannot drain: " + reason,
                Map.of("node", node));
    }

    /** Ends a drain. Whatever has moved stays where it is. */
    public synchronized void resume() {
        if (isDraining()) {
            drain = null;
            systems.cluster().orElseThrow().catalog().names(DRAINING).accept("", false);
            systems.queues().ownership().drain(false);
            returnIfWanted();
        }
    }

    public Remains remains() {
        boolean handingOver;
        synchronized (this) {
            handingOver = handOvers > 0;
        }
        Optional<String> self = Optional.of(systems.info().node());
        // The applications in the server go on, so their latest work must not hold the drain up.
        Duration age =
                Duration.ofMillis(
                        Math.min(
                                GRACE.toMillis(),
                                systems.platform().clock().millis() - drainsSince));
        Optional<RequestMoves> calls = systems.rpc().moves();
        return new Remains(
                handingOver || !calls.map(RequestMoves::hasOfferedAll).orElse(true),
                sessions.clientNames().size(),
                systems.queues().ownership().unmoved(),
                systems.replicas().inUse().stream()
                        .filter(group -> group.leader().equals(self))
                        .map(ReplicaGroup::id)
                        .toList(),
                ClusterWatch.status(systems).leader().equals(self),
                systems.queues().gauges().entrySet().stream()
                        .filter(
                                queue ->
                                        !QueueKind.of(queue.getKey()).isShared()
                                                && !systems.queues()
                                                        .leaders()
                                                        .isReplicated(queue.getKey())
                                                && hasMessages(queue.getValue()))
                        .map(Map.Entry::getKey)
                        .filter(queue -> !queue.equals(RequestMoves.QUEUE))
                        .toList(),
                systems.queues().inTransit(age.compareTo(PASSAGE) < 0 ? age : PASSAGE),
                calls.map(moves -> moves.remaining(age)).orElse(0L),
                systems.transactions().lasting(age));
    }

    private static boolean hasMessages(QueueGauges queue) {
        return queue.ready() + queue.unacknowledged() + queue.delayed() + queue.dead() > 0;
    }

    private void moveAway(boolean stops) {
        try {
            systems.federation().ifPresent(links -> links.leaving(true));
            systems.cluster()
                    .filter(cluster -> cluster.members().size() > 1)
                    .ifPresent(
                            cluster -> {
                                systems.queues().ownership().announceLeaving();
                                systems.locks().leave();
                                cluster.await(sessions.drain());
                                handOver(stops);
                            });
        } finally {
            synchronized (this) {
                handOvers--;
                returnIfWanted();
            }
        }
    }

    /**
     * Gives leaderships, queues and durable names to the other members. It blocks for a bounded
     * time.
     */
    private void handOver(boolean stops) {
        systems.rpc().announceStop();
        systems.queues().ownership().announceLeaving();
        systems.cache().leave();
        systems.replicas().leave();
        // In a drain the queues and workflows leave in the background, and a later stop waits for
        // the rest.
        if (stops) {
            Optional<CompletableFuture<?>> workflows =
                    systems.rpc()
                            .moves()
                            .map(
                                    moves ->
                                            moves.handOver(
                                                    systems.settings()
                                                            .queue()
                                                            .owners()
                                                            .handOverTime()));
            systems.queues().ownership().handOver();
            workflows.ifPresent(moved -> systems.cluster().orElseThrow().await(moved));
        } else {
            systems.rpc().moves().ifPresent(RequestMoves::leave);
        }
        systems.exchange().leave();
        if (!stops || !systems.settings().queue().owners().handOverTime().isZero()) {
            systems.transactions().handOver();
        }
        systems.sharedRegistry().ifPresent(ClusterRegistry::leave);
    }

    /** Hands over for good, because the node stops. */
    void close() {
        synchronized (this) {
            handOvers++;
        }
        handOver(true);
        List<String> staying = systems.queues().inTransit(Duration.ZERO);
        if (!staying.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "confirmed messages wait in {0} until this node starts again; keep its data folder",
                    staying);
        }
    }

    /* A hand-over that is still running would undo it. */
    private void returnIfWanted() {
        if (serverLeaves || isDraining() || handOvers > 0) {
            return;
        }
        systems.federation().ifPresent(links -> links.leaving(false));
        systems.sharedRegistry().ifPresent(ClusterRegistry::stay);
        systems.replicas().stay();
        systems.queues().ownership().stay();
        systems.rpc().moves().ifPresent(RequestMoves::stay);
        systems.exchange().stay();
        systems.locks().stay();
        sessions.resume();
    }
}
