package io.mpreg.engine.cache.member;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cache.cluster.protocol.PeerMessageCodec;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.VectorClock;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.form.Nothing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The transport of the cache over the links of a cluster. A member is a peer once it has announced
 * its cache.
 *
 * <p><b>Threads.</b> Thread-safe. Its lock comes after those of the cache, and orders the
 * broadcasts.
 */
public final class ClusterPeers implements CachePeers {
    private static final String KIND = "cache";
    private static final byte[] EMPTY = {};
    private static final MemberQuestion<Nothing, Nothing> BARRIER =
            question(FrameType.CACHE_BARRIER, BodyCodec.NOTHING, BodyCodec.NOTHING);
    private static final MemberQuestion<Nothing, Nothing> GREET =
            question(FrameType.CACHE_GREET, BodyCodec.NOTHING, BodyCodec.NOTHING);
    private static final Duration LAG_PAUSE = Duration.ofMillis(5);
    private static final Duration MAX_LAG = Duration.ofMillis(250);

    /** The events of the peers. */
    interface Listener {
        /** Sends a peer that is new or has missed messages the means to catch up. */
        void greet(String peer);

        /** Called after the greeting of a peer that may have missed messages. */
        void repair(String peer);

        /** Called after a peer's greeting was applied. */
        void greeted(String peer);

        void joined(String peer);

        /** Called before a peer that has left the view is forgotten. */
        void leaving();

        /** Called when requests of a peer were lost, or the peer itself. */
        void lost(String peer, boolean left);
    }

    private final Cluster cluster;
    private final Timers timers;
    private final String self;
    private final Electorate electorate;
    private final MemoryAccount memory;
    private final LongAdder dropped = new LongAdder();
    private final Map<String, Peer> peers = new ConcurrentHashMap<>();

    private volatile BiConsumer<String, Payload> receiver = (from, message) -> {};
    private long broadcasts;

    private final class Peer {
        final String id;
        final Listener listener;
        final PeerLink link;
        final RegionTransfers transfers;
        final DeliveryBarrier barrier;

        /** The number of its latest broadcast that this node has begun to apply. */
        volatile long begun;

        /** The number up to which its broadcasts are applied; -1 between a gap and a greeting. */
        volatile long applied = -1;

        /** Whether it has missed a turn of this node, and has not greeted yet. */
        volatile boolean yields;

        Peer(Member member, Listener listener) {
            this.id = member.toString();
            this.listener = listener;
            yields = cluster.witness().casts() || cluster.witness().isAheadOf(member.node());
            link = new PeerLink(cluster, member, memory, dropped, this::repair);
            transfers = new RegionTransfers(cluster, member, memory);
            barrier = new DeliveryBarrier(() -> ask(id, BARRIER, Nothing.VALUE), timers);
        }

        void greet() {
            listener.greet(id);
            synchronized (ClusterPeers.this) {
                link.send(new PeerPacket(PeerPacket.GREETED, broadcasts, "", EMPTY));
            }
        }

        void repair() {
            greet();
            listener.repair(id);
        }

        void receive(PeerPacket packet) {
            switch (packet.kind()) {
                case PeerPacket.DIRECT -> deliver(packet);
                case PeerPacket.BROADCAST -> {
                    begun = packet.number();
                    deliver(packet);
                    applied = applied + 1 == packet.number() ? packet.number() : -1;
                }
                case PeerPacket.GREETED -> {
                    begun = packet.number();
                    applied = packet.number();
                    if (yields) {
                        // The regions that it has yielded are empty now, and need the digest again.
                        yields = false;
                        greet();
                    }
                    listener.greeted(id);
                }
                default -> throw new IllegalArgumentException("kind " + packet.kind());
            }
        }

        private void deliver(PeerPacket packet) {
            Object before =
                    Correlation.enter(packet.correlation().isEmpty() ? null : packet.correlation());
            try {
                receiver.accept(id, new Payload(PeerMessageCodec.TYPE, packet.bytes()));
            } finally {
                Correlation.leave(before);
            }
        }
    }

    public ClusterPeers(Cluster cluster, Timers timers, MemoryBudget memory) {
        this.cluster = cluster;
        this.timers = timers;
        this.self = cluster.self().toString();
        this.electorate = new Electorate(cluster);
        this.memory = memory.account("cache.cluster");
    }

    /** Registers with the cluster, which must not have started. */
    void open(Listener listener) {
        cluster.onFrame(
                FrameType.CACHE_MESSAGES,
                (from, bytes, at, length) -> {
                    Peer peer = peer(from, listener);
                    BinaryReader in = new BinaryReader(bytes, at, at + length, null);
                    for (int kind = in.next(); kind >= 0; kind = in.next()) {
                        if (PeerPacket.isKnown(kind)) {
                            peer.receive(PeerPacket.read(kind, in));
                        }
                    }
                });
        answer(BARRIER, (from, nothing) -> CompletableFuture.completedFuture(nothing));
        answer(
                GREET,
                (from, nothing) -> {
                    peer(from, listener).greet();
                    return CompletableFuture.completedFuture(nothing);
                });
        cluster.catalog()
                .watch(
                        KIND,
                        (member, key, value) -> {
                            if (value != null) {
                                peer(member, listener);
                            }
                        });
        cluster.onLost(member -> lost(member, listener));
        cluster.catalog().put(KIND, "peer", EMPTY);
    }

    /* Calls for one member are serial, because its frames cause them. */
    private Peer peer(Member member, Listener listener) {
        Peer peer = peers.get(member.toString());
        if (peer == null) {
            peer = new Peer(member, listener);
            listener.joined(peer.id);
            peers.put(peer.id, peer);
            peer.repair();
        }
        return peer;
    }

    private void lost(Member member, Listener listener) {
        boolean left = !cluster.members().contains(member);
        if (left) {
            listener.leaving();
        }
        Peer peer = left ? peers.remove(member.toString()) : peers.get(member.toString());
        if (peer != null) {
            listener.lost(peer.id, left);
            if (!left) {
                peer.repair();
            }
        }
    }

    Cluster cluster() {
        return cluster;
    }

    Electorate electorate() {
        return electorate;
    }

    /** Returns the number of messages and transfers that found no room. */
    public long dropped() {
        return dropped.sum();
    }

    @Override
    public String self() {
        return self;
    }

    @Override
    public Set<String> others() {
        return peers.keySet();
    }

    /** Returns this node and its peers. */
    List<String> all() {
        List<String> all = new ArrayList<>(peers.keySet());
        all.add(self);
        return all;
    }

    @Override
    public long time() {
        return cluster.clock().next();
    }

    @Override
    public long provisional() {
        // A minority is not current for long, so only a node without peers needs to count.
        boolean inTouch =
                cluster.standing().isCurrent()
                        && (!peers.isEmpty() || electorate.isMajority(List.of(self)));
        return inTouch ? 0 : electorate.rank();
    }

    @Override
    public boolean yields(String id) {
        Peer peer = peers.get(id);
        return peer != null && peer.yields;
    }

    @Override
    public void send(String id, Payload message) {
        Peer peer = peers.get(id);
        if (peer != null) {
            peer.link.send(PeerPacket.of(PeerPacket.DIRECT, 0, message));
        }
    }

    @Override
    public synchronized void broadcast(Payload message) {
        PeerPacket packet = PeerPacket.of(PeerPacket.BROADCAST, ++broadcasts, message);
        peers.values().forEach(peer -> peer.link.send(packet));
    }

    @Override
    public void transfer(String id, String region, List<Supplier<Payload>> parts) {
        Peer peer = peers.get(id);
        if (peer != null && !peer.transfers.add(region, parts)) {
            dropped.increment();
        }
    }

    @Override
    public void deliverTo(BiConsumer<String, Payload> receiver) {
        this.receiver = receiver;
    }

    /** Declares a question in the lane of the messages, with a minute for its answer. */
    static <Q, A> MemberQuestion<Q, A> question(
            FrameType type, BodyCodec<Q> request, BodyCodec<A> answer) {
        return new MemberQuestion<>(
                type, request, answer, Lane.INVALIDATION, Duration.ofMinutes(1));
    }

    /** Answers a question in order with the messages of its sender. */
    <Q, A> void answer(MemberQuestion<Q, A> question, Questions.Handler<Q, A> handler) {
        cluster.questions().answerLater(question, handler);
    }

    /** Asks this node, or a peer, which gets the question after all earlier messages. */
    <Q, A> CompletableFuture<A> ask(String id, MemberQuestion<Q, A> question, Q request) {
        if (id.equals(self)) {
            return cluster.questions().ask(cluster.self(), question, request);
        }
        Peer peer = peers.get(id);
        if (peer == null) {
            return CompletableFuture.failedFuture(error(ErrorCode.UNAVAILABLE, id, "has left"));
        }
        CompletableFuture<A> reply = new CompletableFuture<>();
        // The time in the outbox counts too.
        Timers.Timer timer =
                timers.schedule(
                        question.timeout(),
                        () ->
                                reply.completeExceptionally(
                                        error(ErrorCode.TIMED_OUT, id, "did not answer in time")));
        var unused = reply.whenComplete((answer, failure) -> timer.cancel());
        peer.link.ask(question, request, reply);
        return reply;
    }

    private static MpregException error(ErrorCode code, String id, String reason) {
        return MpregException.of(code, "node '" + CachePeers.node(id) + "' " + reason);
    }

    /** Completes when all peers have applied the messages so far, or are silent. */
    CompletableFuture<Void> delivered() {
        return Futures.forAll(peers.values(), peer -> peer.barrier.await());
    }

    /** Asks all peers for a greeting. A peer that has excluded this node greets at its return. */
    void askForGreetings() {
        for (String id : peers.keySet()) {
            var unused = ask(id, GREET, Nothing.VALUE);
        }
    }

    /** Returns whether every other member has greeted, and no message of it is missing since. */
    boolean haveAllGreeted() {
        return peers.size() + 1 >= cluster.members().size()
                && peers.values().stream().allMatch(peer -> peer.applied >= 0);
    }

    /** Returns the number of this node's broadcasts. */
    synchronized long broadcasts() {
        return broadcasts;
    }

    /** Returns the broadcasts of each node that may have had an effect here. */
    synchronized VectorClock begun() {
        Map<String, Long> counts = new HashMap<>();
        peers.forEach((id, peer) -> counts.put(id, peer.begun));
        counts.put(self, broadcasts);
        return new VectorClock(counts);
    }

    /**
     * Waits briefly until this node has applied broadcasts of each node, and yields whether it has.
     */
    CompletableFuture<Boolean> whenApplied(VectorClock counts) {
        return cluster.workers().until(() -> hasApplied(counts), MAX_LAG, LAG_PAUSE);
    }

    private boolean hasApplied(VectorClock counts) {
        return counts.counts().keySet().stream()
                .allMatch(id -> id.equals(self) || hasApplied(id, counts.of(id)));
    }

    /** Returns whether this node has applied a peer's broadcasts up to a number. */
    boolean hasApplied(String id, long broadcast) {
        Peer peer = peers.get(id);
        return peer != null && peer.applied >= broadcast;
    }
}
