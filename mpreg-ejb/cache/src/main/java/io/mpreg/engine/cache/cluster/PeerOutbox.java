package io.mpreg.engine.cache.cluster;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.engine.cache.cluster.protocol.PeerMessage;
import io.mpreg.engine.cache.cluster.protocol.PeerMessageCodec;
import io.mpreg.engine.cache.spi.CacheMessageClass;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cache.spi.Invalidation;
import io.mpreg.engine.event.EventSource;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.topic.Taxonomy;
import io.mpreg.engine.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Encodes peer messages and hands them to the transport.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #broadcast} and {@link #send} may be called with locks
 * held, {@link #publishLocally} may not.
 */
public final class PeerOutbox {

    private final NodeInfo node;
    private final Clock clock;
    private final Router router;
    private final CachePeers peers;
    private final AtomicLong initialSequence = new AtomicLong();
    private final EventSource source;
    private volatile boolean starting;

    public PeerOutbox(
            NodeInfo node, Clock clock, UlidSource ulids, Router router, CachePeers peers) {
        this.node = node;
        this.clock = clock;

        this.router = router;
        this.peers = peers;
        this.source = new EventSource(MpregSystem.CACHE, node, router, ulids, clock);
    }

    String self() {
        return peers.self();
    }

    /** Returns whether the node still fetches its first copy of the regions. */
    boolean isStarting() {
        return starting;
    }

    void starting(boolean now) {
        starting = now;
    }

    boolean alone() {
        return peers.others().isEmpty();
    }

    List<String> others() {
        return List.copyOf(peers.others());
    }

    Clock clock() {
        return clock;
    }

    long provisional() {
        return peers.provisional();
    }

    boolean yields(String peer) {
        return peers.yields(peer);
    }

    long time() {
        return peers.time();
    }

    /** Returns whether an id is that of this node or of a reachable peer. */
    boolean isMember(String id) {
        return id.equals(peers.self()) || peers.others().contains(id);
    }

    void broadcast(PeerMessage message) {
        peers.broadcast(encode(message));
    }

    void send(String peer, PeerMessage message) {
        peers.send(peer, encode(message));
    }

    void transfer(String peer, String region, List<PeerMessage> parts) {
        peers.transfer(
                peer,
                region,
                parts.stream().<Supplier<Payload>>map(part -> () -> encode(part)).toList());
    }

    private Payload encode(PeerMessage message) {
        return PeerMessageCodec.write(message, clock.nanos());
    }

    /** Broadcasts an invalidation for a region that this node does not have. */
    void invalidateElsewhere(String region, Invalidation invalidation) {
        if (!alone()) {
            broadcast(
                    new PeerMessage.Invalidate(
                            region, 0, 0, invalidation.by().name(), invalidation.value(), time()));
        }
    }

    /** Publishes a peer message to the subscribers on this node. */
    void publishLocally(TopicName topic, PeerMessage message) {
        if (router.reachesAnyone(topic, MessageKind.CACHE)) {
            CacheMessageClass kind = message.kind();
            source.publish(
                    topic,
                    MessageKind.CACHE,
                    kind.guarantee(),
                    kind.priority(),
                    encode(message),
                    Correlation.onto(new Headers(Map.of("peer", peers.self()))));
        }
    }

    /** Returns the topic of this node's digests. */
    TopicName gossip() {
        return Taxonomy.CACHE_GOSSIP.topic(node.node());
    }

    /**
     * Returns the number after which a new region starts its sequence, so that it reuses no number
     * of a removed region with the same name.
     */
    long initialSequence() {
        return initialSequence.get();
    }

    void retireSequence(long last) {
        initialSequence.accumulateAndGet(last, Math::max);
    }
}
