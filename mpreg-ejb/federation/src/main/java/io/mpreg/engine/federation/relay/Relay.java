package io.mpreg.engine.federation.relay;

import io.mpreg.api.MpregException;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.cluster.spi.CheckReturnValue;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.federation.core.DropCause;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.spi.LinkDialler;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A node's access to the other clusters, through its own links or those of the active gateway.
 * Envelopes may be lost; messages keep their order while the route stays the same.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Handlers run on the link loop.
 */
public final class Relay {

    /** The kind of the catalog entry of each gateway. */
    public static final String GATEWAYS = "federation-gateway";

    /**
     * The node in the references of the messages from replicated link queues. A target remembers
     * ids by node, so the name must outlast every leader.
     */
    public static final String REPLICAS = "_replicas_";

    private static final Duration FORGET_SENDER = Duration.ofMinutes(10);

    final Gateway gateway;
    final GatewayElection election;

    private final FederationHost host;
    private final Map<Envelope.Type, Consumer<Envelope>> handlers = new ConcurrentHashMap<>();

    /**
     * The bytes of unguaranteed messages that wait for the loop. All others are bounded by their
     * senders.
     */
    private final AtomicLong waiting = new AtomicLong();

    /**
     * The names under which leaders of replicated link queues have sent, with the last time. Used
     * by the loop.
     */
    private final Map<String, Long> borrowed = new HashMap<>();

    /** The other members that have sent under such a name, likewise. */
    private final Map<Member, Long> leaders = new LinkedHashMap<>();

    private volatile Runnable frameEnded = () -> {};

    public Relay(FederationHost host, ClusterDirectory directory) {
        this.host = host;
        gateway = new Gateway(host, directory, this::arrived, () -> frameEnded.run());
        election = new GatewayElection(host, directory, gateway);
        on(Envelope.Type.SUMMARY, gateway.survey::summarized);
        directory.onChange(gateway::graphChanged);
        host.node.cluster().ifPresent(this::join);
        host.linkLoop.every(
                host.settings.heartbeat(),
                () -> {
                    election.elect();
                    leaders.values().removeIf(at -> host.elapsed(at, FORGET_SENDER));
                    borrowed.values().removeIf(at -> host.elapsed(at, FORGET_SENDER));
                    gateway.heartbeat();
                });
    }

    private void join(Cluster cluster) {
        cluster.onFrame(
                FrameType.FEDERATION_OUTBOUND,
                (from, bytes, offset, length) -> {
                    BinaryReader in = BinaryReader.record(bytes, offset, length);
                    Envelope envelope = Envelope.read(in, () -> in.sized());
                    HopStrategy strategy = FederationCodec.constant(in, HopStrategy.values());
                    enqueue(
                            envelope,
                            () -> {
                                if (noteBorrowed(from.node(), envelope)) {
                                    leaders.put(from, host.clock.nanos());
                                }
                                gateway.send(envelope, strategy);
                            });
                });
        cluster.onFrame(
                FrameType.FEDERATION_ANSWER,
                (from, bytes, offset, length) -> {
                    BinaryReader in = BinaryReader.record(bytes, offset, length);
                    Envelope envelope = Envelope.read(in, () -> in.sized());
                    host.linkLoop.execute(() -> handle(envelope));
                });
    }

    /** Sets the handler of the envelopes of one type that end here. */
    public void on(Envelope.Type type, Consumer<Envelope> handler) {
        handlers.put(type, handler);
    }

    /** Sets the action that follows the handlers of the envelopes of each frame. */
    public void afterFrame(Runnable action) {
        frameEnded = action;
    }

    public void start(LinkDialler dialler) {
        if (host.settings.gateway()) {
            election.stand(dialler);
        }
    }

    public void leaving(boolean now) {
        election.leaving(now);
    }

    public LinkListener accept(Channel channel, String principal) {
        return gateway.links.accept(channel, principal);
    }

    /** Sets the context in which the frames of links are handled. */
    public void receiveIn(Executor context) {
        gateway.links.receiveIn(context);
    }

    /** Returns the nodes that are or may become the active gateway. */
    public List<Member> gateways() {
        return election.candidates();
    }

    /** Returns an object that is new each time this node becomes the active gateway. */
    public Optional<Object> term() {
        return Optional.ofNullable(election.term());
    }

    /** Returns the active gateway if it is another node. */
    public Optional<Member> otherGateway() {
        return Optional.ofNullable(election.other());
    }

    /** Sends a signal. */
    public void send(Envelope envelope) {
        send(envelope, HopStrategy.SHORTEST_PATH);
    }

    /** Sends an envelope without blocking. The caller may hold any lock. */
    public void send(Envelope envelope, HopStrategy strategy) {
        enqueue(
                envelope,
                () -> {
                    Member other = election.other();
                    if (other == null) {
                        noteBorrowed(host.node.info().node(), envelope);
                        gateway.send(envelope, strategy);
                    } else {
                        SendResult result =
                                pass(other, FrameType.FEDERATION_OUTBOUND, envelope, strategy);
                        if (result != SendResult.QUEUED) {
                            gateway.stop(
                                    envelope.target(),
                                    envelope,
                                    result == SendResult.FULL
                                            ? DropCause.OVERFLOW
                                            : DropCause.NO_ROUTE);
                        }
                    }
                });
    }

    private void enqueue(Envelope envelope, Runnable routing) {
        long weight = envelope.type() == Envelope.Type.MESSAGE ? envelope.weight() : 0;
        if (weight > 0 && waiting.get() > host.settings.bufferBytes()) {
            host.events.dropped(envelope, DropCause.OVERFLOW);
            return;
        }
        waiting.addAndGet(weight);
        host.linkLoop.execute(
                () -> {
                    waiting.addAndGet(-weight);
                    routing.run();
                });
    }

    @CheckReturnValue
    private SendResult pass(Member to, FrameType type, Envelope envelope, HopStrategy strategy) {
        return host.node
                .cluster()
                .orElseThrow()
                .send(
                        to,
                        envelope.type().isBulk() ? Lane.MESSAGES : Lane.CALLS,
                        type,
                        BinaryWriter.record(
                                out ->
                                        FederationCodec.constant(
                                                envelope.writeHead(out).sized(envelope.body()),
                                                strategy)));
    }

    /** Notes and returns whether a node sends a stored message under another name than its own. */
    private boolean noteBorrowed(String sender, Envelope envelope) {
        boolean borrows =
                envelope.type() == Envelope.Type.STORED
                        && !envelope.reference().node().equals(sender);
        if (borrows) {
            borrowed.put(envelope.reference().node(), host.clock.nanos());
        }
        return borrows;
    }

    private void arrived(Envelope envelope) {
        String node = envelope.reference().node();
        boolean here = !envelope.type().isAnswer() || node.equals(host.node.info().node());
        Optional<Member> named =
                here
                        ? Optional.empty()
                        : host.node.cluster().flatMap(cluster -> cluster.member(node));
        if ((envelope.type() == Envelope.Type.ACK || envelope.type() == Envelope.Type.NACK)
                && borrowed.containsKey(node)) {
            // Only the sender knows the number of its epoch; the others ignore the answer.
            Stream.concat(audience(envelope).stream(), named.stream())
                    .distinct()
                    .forEach(member -> answer(member, envelope));
            handle(envelope);
        } else if (here) {
            handle(envelope);
        } else {
            named.ifPresent(member -> answer(member, envelope));
        }
    }

    /* An acknowledgement with a body reports a backlog, by which every node chooses targets. */
    private Collection<Member> audience(Envelope answer) {
        Cluster cluster = host.node.cluster().orElse(null);
        return cluster == null || answer.type() != Envelope.Type.ACK || answer.body().length == 0
                ? leaders.keySet()
                : cluster.members().stream().filter(one -> !one.equals(cluster.self())).toList();
    }

    /* A link queue repeats what is not acknowledged, and a caller probes for its result. */
    private void answer(Member to, Envelope envelope) {
        var unused = pass(to, FrameType.FEDERATION_ANSWER, envelope, HopStrategy.SHORTEST_PATH);
    }

    private void handle(Envelope envelope) {
        try {
            Objects.requireNonNull(handlers.get(envelope.type())).accept(envelope);
        } catch (RuntimeException e) {
            // The link stays, because the sender may be a cluster behind the neighbour.
            refuse(envelope, FederationHost.typed(e));
        }
    }

    /**
     * Counts the refusal of an envelope by this cluster's systems, and tells a sender that waits.
     */
    public void refuse(Envelope envelope, MpregException error) {
        host.events.dropped(envelope, DropCause.REFUSED);
        host.events.warn("a message of cluster '" + envelope.source() + "' was refused", error);
        envelope.refusal(
                        MpregException.of(
                                error.code(), "cluster '" + host.self + "': " + error.getMessage()))
                .ifPresent(this::send);
    }

    /** Ends the links and the link loop. */
    public void close() {
        host.linkLoop.executeHere(
                () -> {
                    gateway.links.close();
                    host.linkLoop.close();
                });
    }
}
