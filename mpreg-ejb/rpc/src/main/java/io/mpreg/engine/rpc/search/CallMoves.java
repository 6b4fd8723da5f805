package io.mpreg.engine.rpc.search;

import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.memory.RecentMap;
import io.mpreg.engine.rpc.durable.QueuedCalls;
import io.mpreg.engine.rpc.spi.RequestMoves;
import io.mpreg.engine.rpc.workflow.OutgoingMoves;
import io.mpreg.engine.time.Clock;
import io.mpreg.wire.bin.BinaryReader;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides where the durable requests of this node go: to the replicated store with {@code
 * replicas=auto}, and to the other members while the node drains or stops.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class CallMoves implements RequestMoves {

    private static final Logger LOG = System.getLogger(CallMoves.class.getName());
    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(2);

    /** The time for which a stop waits for running calls. */
    private static final Duration CALL_WAIT = Duration.ofSeconds(4);

    /** The catalog entry with the time since which a member has kept all its requests. */
    private static final String KIND = "call-host";

    private static final BodyCodec<Long> SINCE =
            BodyCodec.binary((millis, out) -> out.fixed(millis), BinaryReader::fixed);
    private static final long LEAVING = Long.MAX_VALUE;

    /** The catalog entry in which a member says whether it has open requests. */
    private static final String OPEN = "open-calls";

    private static final int REMEMBERED_NODES = 256;

    private final Cluster cluster;
    private volatile Supplier<CompletableFuture<?>> lastStep =
            () -> CompletableFuture.completedFuture(true);
    private volatile Consumer<Boolean> roundEnds = leaves -> {};
    private final OtherStores stores;
    private final QueuedCalls own;
    private final Clock clock;
    private final Map<String, Boolean> lastOpen =
            Collections.synchronizedMap(RecentMap.lastAdded(REMEMBERED_NODES));
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicBoolean handedOver = new AtomicBoolean();
    private volatile boolean leaving;
    private volatile CompletableFuture<?> firstRound = CompletableFuture.completedFuture(true);

    // Guarded by this.
    private @Nullable Boolean announcedOpen;
    private CompletableFuture<?> rounds = CompletableFuture.completedFuture(true);

    CallMoves(OtherStores stores, QueuedCalls own, Clock clock) {
        this.cluster = stores.cluster();
        this.stores = stores;
        this.own = own;
        this.clock = clock;
        own.followTo(stores);
        announceOpen();
        cluster.catalog()
                .watch(
                        OPEN,
                        (member, key, value) -> {
                            if (value != null) {
                                lastOpen.put(member.node(), value[0] != 0);
                            }
                        });
        announce();
        cluster.questions()
                .answerLater(
                        OtherStores.MOVE,
                        cluster.workers().loop(),
                        (from, step) -> own.take(step, from.node(), !leaving));
        cluster.workers().repeat(BETWEEN_ROUNDS, this::tick);
    }

    private void announce() {
        cluster.catalog().put(KIND, "", SINCE.write(leaving ? LEAVING : clock.millis()));
    }

    private synchronized void announceOpen() {
        Boolean open = hasOpen();
        if (!open.equals(announcedOpen)) {
            announcedOpen = open;
            cluster.catalog().put(OPEN, "", new byte[] {(byte) (open ? 1 : 0)});
            if (leaving) {
                // Sends it at once, because the node may stop next.
                var unused = cluster.catalog().propagated();
            }
        }
    }

    @Override
    public Optional<Boolean> hadOpenRequests(String node) {
        return Optional.ofNullable(lastOpen.get(node));
    }

    /** A member whose catalog has not arrived counts as leaving. */
    private long keepsSince(Member member) {
        return Optional.ofNullable(cluster.catalog().entries(member, KIND).get(""))
                .map(SINCE::read)
                .orElse(LEAVING);
    }

    /**
     * Returns whether a request that a node has accepted at a time cannot have moved to another
     * node.
     */
    boolean hasStayedAt(String node, long millis) {
        return cluster.member(node).filter(member -> keepsSince(member) < millis).isPresent();
    }

    @Override
    public synchronized void leave() {
        if (!leaving) {
            leaving = true;
            announce();
            rounds = CompletableFuture.allOf(rounds, cluster.catalog().propagated());
            firstRound = addRound();
        }
    }

    @Override
    public synchronized void stay() {
        if (leaving) {
            leaving = false;
            handedOver.set(false);
            announce();
        }
    }

    @Override
    public long remaining(Duration age) {
        return own.outgoing().map(moves -> moves.remaining(age)).orElse(0L);
    }

    @Override
    public synchronized boolean hasOfferedAll() {
        return firstRound.isDone() && (hasOpen() || Boolean.FALSE.equals(announcedOpen));
    }

    private boolean hasOpen() {
        return own.outgoing().filter(OutgoingMoves::hasOpen).isPresent();
    }

    @Override
    public CompletableFuture<?> handOver(Duration limit) {
        if (limit.isZero() || handedOver.getAndSet(true)) {
            return CompletableFuture.completedFuture(true);
        }
        leave();
        OutgoingMoves moves = own.outgoing().orElse(null);
        if (moves == null || target().isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<?> done =
                firstRound
                        .thenCompose(
                                any -> cluster.workers().until(() -> !moves.isMoving(), CALL_WAIT))
                        .thenCompose(any -> addRound())
                        .thenCompose(any -> lastStep.get());
        return cluster.workers()
                .until(done::isDone, limit)
                .thenRun(
                        () -> {
                            long left = remaining(Duration.ZERO);
                            if (left > 0) {
                                LOG.log(
                                        Logger.Level.WARNING,
                                        "{0} workflows have not moved, and wait for this node''s return. Drain a node with many workflows or long calls, or give them replicas",
                                        left);
                            }
                        });
    }

    void afterHandOver(Supplier<CompletableFuture<?>> step) {
        lastStep = step;
    }

    /** Sets an action for the end of each round, which gets whether this node leaves. */
    void afterRound(Consumer<Boolean> action) {
        roundEnds = action;
    }

    private synchronized void tick() {
        if (rounds.isDone() && own.outgoing().isPresent()) {
            var unused = addRound();
        }
    }

    private synchronized CompletableFuture<?> addRound() {
        rounds =
                rounds.thenComposeAsync(any -> round(), cluster.workers())
                        .whenCompleteAsync(
                                (done, failure) -> roundEnds.accept(leaving), cluster.workers())
                        .handle((done, failure) -> true)
                        .thenRun(this::announceOpen);
        return rounds;
    }

    private CompletableFuture<?> round() {
        OutgoingMoves moves = own.outgoing().orElse(null);
        if (moves == null || !cluster.standing().isCurrent()) {
            return CompletableFuture.completedFuture(true);
        }
        return moves.finish(stores)
                .thenCompose(
                        any ->
                                target().isEmpty()
                                        ? CompletableFuture.completedFuture(true)
                                        : moves.moveAll(stores, this::target)
                                                .thenApply(moved -> true));
    }

    private Optional<String> target() {
        if (stores.replicated().takesAll()) {
            return Optional.of(OtherStores.REPLICATED);
        }
        List<Member> takers =
                leaving
                        ? cluster.members().stream()
                                .filter(
                                        member ->
                                                !member.equals(cluster.self())
                                                        && keepsSince(member) != LEAVING)
                                .toList()
                        : List.of();
        return takers.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        takers.get(Math.floorMod(turn.getAndIncrement(), takers.size())).node());
    }
}
