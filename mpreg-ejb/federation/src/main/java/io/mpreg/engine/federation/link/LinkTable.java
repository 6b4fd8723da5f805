package io.mpreg.engine.federation.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.federation.core.DropCause;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.graph.ClusterGraph;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.spi.LinkDialler;
import io.mpreg.engine.federation.spi.LinkListener;
import io.mpreg.engine.metric.Metric;
import io.mpreg.engine.metric.MetricSink;
import io.mpreg.engine.transport.spi.Channel;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The links of a gateway: it dials, decides handshakes, and keeps one connection for each
 * neighbour.
 *
 * <p><b>Threads.</b> Confined to the link loop, except {@link #accept}, {@link #status}, {@link
 * #report}, {@link #breaker} and {@link #receiveIn}.
 */
public final class LinkTable {

    private static final Logger LOG = System.getLogger(LinkTable.class.getName());

    /** The limit of sockets, and of neighbours that are not configured. */
    private static final int MAX_LINKS = 256;

    /** The silent heartbeats after which a new connection may replace the old one. */
    private static final int STALE_HEARTBEATS = 3;

    /** The user of the links. */
    public interface Owner {
        /** Handles an envelope of a neighbour. An exception ends the connection. */
        void receive(String neighbour, Envelope envelope);

        /** Reports that all envelopes of a frame have been received. */
        void frameEnded();

        /** Handles an envelope that has not left, because its connection has ended. */
        void unsent(String neighbour, Envelope envelope);

        /** Reports that the graph has had input. */
        void graphChanged();
    }

    /** The state of one link across its connections. */
    private static final class Slot {
        final LinkMeter meter = new LinkMeter();
        volatile @Nullable LinkConnection connection;
        volatile String node = "";
        volatile String lastError = "";

        /** Whether a dial is scheduled or under way. */
        boolean dialling;

        int dials;

        /**
         * Returns whether it has a connection that no other gateway of the neighbour may replace.
         */
        boolean isSettled() {
            LinkConnection present = connection;
            return present != null && !present.yields();
        }
    }

    final ClusterGraph graph;
    final Owner owner;

    private final FederationHost host;
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();
    private final Set<LinkConnection> sockets = new LinkedHashSet<>();

    /** The neighbours whose breaker an operator has opened. */
    private final Set<String> heldOpen = ConcurrentHashMap.newKeySet();

    private volatile Executor receiving = Runnable::run;

    /** Null while this node is not the active gateway. */
    private volatile @Nullable LinkDialler dialler;

    public LinkTable(FederationHost host, ClusterGraph graph, Owner owner) {
        this.host = host;
        this.graph = graph;
        this.owner = owner;
        host.settings.links().keySet().forEach(cluster -> slots.put(cluster, new Slot()));
    }

    /** Sets the context in which a frame is handled, on the calling thread. */
    public void receiveIn(Executor context) {
        receiving = context;
    }

    void receiving(Runnable frame) {
        receiving.execute(frame);
    }

    /** Begins to dial and to accept. */
    public void open(LinkDialler port) {
        dialler = port;
        slots.forEach((cluster, slot) -> dialAfter(Duration.ZERO, cluster, slot));
    }

    /** Ends all connections, and refuses new ones. */
    public void close() {
        dialler = null;
        List.copyOf(sockets).forEach(socket -> socket.end(standby(), false));
    }

    public void heartbeat() {
        List.copyOf(sockets).forEach(LinkConnection::heartbeat);
        slots.forEach(
                (cluster, slot) -> {
                    if (slot.connection != null && !slot.isSettled()) {
                        dialAfter(host.settings.heartbeat(), cluster, slot);
                    }
                });
    }

    public LinkListener accept(Channel channel, String principal) {
        LinkConnection socket = new LinkConnection(host, this, principal, "");
        host.linkLoop.execute(
                () -> {
                    socket.attach(channel);
                    sockets.add(socket);
                    if (sockets.size() > MAX_LINKS + host.settings.links().size()) {
                        socket.end(tooMany(), true);
                    }
                });
        return socket;
    }

    /** Ends a link and keeps it down, or lets it connect again. */
    public void breaker(String cluster, boolean open) {
        if (open) {
            heldOpen.add(cluster);
        } else {
            heldOpen.remove(cluster);
        }
        host.linkLoop.execute(
                () -> {
                    LinkConnection socket = connection(cluster);
                    LinkDialler port = dialler;
                    if (open && socket != null) {
                        socket.end(breakerOpen(), true);
                    } else if (!open && port != null) {
                        port.reset(cluster);
                        open(port);
                    }
                });
    }

    private MpregException breakerOpen() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "an operator of cluster '"
                        + host.self
                        + "' has opened the link's breaker; reset it with federation.breaker");
    }

    private void dialAfter(Duration delay, String cluster, Slot slot) {
        if (!slot.dialling
                && host.settings.mode() != FederationMode.STRICT_ISOLATION
                && !host.settings.terms(cluster).urls().isEmpty()) {
            slot.dialling = true;
            host.linkLoop.after(delay, () -> dial(cluster, slot));
        }
    }

    private void dial(String cluster, Slot slot) {
        LinkDialler port = dialler;
        if (port == null || heldOpen.contains(cluster) || slot.isSettled()) {
            slot.dialling = false;
            return;
        }
        List<URI> urls = host.settings.terms(cluster).urls();
        LinkConnection socket = new LinkConnection(host, this, "", cluster);
        CompletableFuture.completedFuture(urls.get(Math.floorMod(slot.dials++, urls.size())))
                .thenCompose(url -> port.dial(cluster, url, socket))
                .whenCompleteAsync(
                        (channel, failure) -> {
                            if (failure != null) {
                                socket.end(
                                        Futures.unwrap(failure) instanceof MpregException known
                                                ? known
                                                : MpregException.of(
                                                        ErrorCode.UNAVAILABLE,
                                                        "dialling has failed: "
                                                                + Futures.unwrap(failure)),
                                        false);
                                return;
                            }
                            socket.attach(channel);
                            if (dialler == null || slot.isSettled()) {
                                socket.end(linkedAlready(cluster), true);
                            } else if (!socket.isEnded()) {
                                sockets.add(socket);
                                socket.greet();
                            }
                        },
                        host.linkLoop);
    }

    /** Completes a handshake, or throws the reason for its refusal. */
    void greeted(LinkConnection socket, String cluster, String node) {
        new LinkAdmission(host).check(socket, cluster);
        if (dialler == null) {
            throw standby();
        }
        if (heldOpen.contains(cluster)) {
            throw breakerOpen();
        }
        Slot slot = slot(cluster);
        LinkConnection old = slot.connection;
        Duration stale = host.settings.heartbeat().multipliedBy(STALE_HEARTBEATS);
        // If both sides dial at once, the socket of the cluster with the lower name stays.
        boolean crossed =
                socket.dialled.isEmpty()
                        && host.self.compareTo(cluster) < 0
                        && sockets.stream()
                                .anyMatch(
                                        own ->
                                                own.dialled.equals(cluster)
                                                        && !own.yields()
                                                        && !own.isSilentFor(stale));
        boolean outvoted = !slot.isSettled() && !socket.yields();
        if (crossed || (old != null && !old.isSilentFor(stale) && !outvoted)) {
            throw linkedAlready(cluster);
        }
        if (old != null) {
            old.end(
                    MpregException.of(
                            ErrorCode.UNAVAILABLE, "node '" + node + "' has taken the link over"),
                    false);
        }
        if (socket.dialled.isEmpty()) {
            socket.greet();
        } else {
            slot.dialling = false;
        }
        slot.node = node;
        slot.connection = socket;
        slot.meter.connects.increment();
        graph.linkUp(cluster);
        host.events.link(cluster, true);
        socket.establish(cluster, slot.meter);
        LOG.log(
                graph.isDamped(cluster) ? Level.DEBUG : Level.INFO,
                "federation: the link to cluster ''{0}'' is up, at its node ''{1}''",
                cluster,
                node);
        owner.graphChanged();
    }

    private Slot slot(String cluster) {
        if (!slots.containsKey(cluster)) {
            if (slots.size() >= MAX_LINKS + host.settings.links().size()) {
                slots.entrySet()
                        .removeIf(
                                one ->
                                        one.getValue().connection == null
                                                && !host.settings
                                                        .links()
                                                        .containsKey(one.getKey()));
            }
            LOG.log(
                    Level.WARNING,
                    "federation: cluster ''{0}'' is not configured, and is accepted because mpreg.federation.mode is PERMISSIVE",
                    cluster);
        }
        return slots.computeIfAbsent(cluster, name -> new Slot());
    }

    private MpregException standby() {
        return MpregException.of(
                ErrorCode.UNAVAILABLE,
                "node '"
                        + host.node.info().node()
                        + "' is not the active gateway of cluster '"
                        + host.self
                        + "'; list the URLs of all its gateways");
    }

    private MpregException linkedAlready(String cluster) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "cluster '"
                        + host.self
                        + "' has a link to a cluster named '"
                        + cluster
                        + "' already");
    }

    private MpregException tooMany() {
        return MpregLimitException.of(
                "cluster '" + host.self + "' accepts no more links", MAX_LINKS);
    }

    void ended(LinkConnection socket, MpregException reason, List<Envelope> unsent) {
        sockets.remove(socket);
        boolean wasUp = !socket.peer().isEmpty();
        String cluster = wasUp ? socket.peer() : socket.dialled;
        boolean refused =
                reason.code() == ErrorCode.FORBIDDEN || reason.code() == ErrorCode.PROTOCOL;
        Slot slot = slots.get(cluster);
        if (slot == null) {
            if (refused) {
                host.events.warn("a link was refused", reason);
            }
            return;
        }
        if (wasUp) {
            slot.connection = null;
            graph.linkDown(cluster);
            host.events.link(cluster, false);
            unsent.forEach(envelope -> owner.unsent(cluster, envelope));
            owner.graphChanged();
        } else {
            slot.dialling = false;
        }
        if (slot.connection == null && dialler != null) {
            slot.lastError = reason.code().id() + ": " + reason.getMessage();
            host.events.warn("the link to cluster '" + cluster + "' is down", reason);
            // The two sides wait differently, so that their dials do not cross again.
            dialAfter(
                    refused
                            ? host.settings.heartbeat().multipliedBy(STALE_HEARTBEATS)
                            : host.settings
                                    .heartbeat()
                                    .dividedBy(host.self.compareTo(cluster) < 0 ? 3 : 2),
                    cluster,
                    slot);
        }
    }

    void announced(String neighbour, byte[] update) {
        try {
            graph.receive(neighbour, update);
        } catch (MpregException e) {
            host.events.count(neighbour, DropCause.FORGED_PATH);
            throw e;
        }
        owner.graphChanged();
    }

    private @Nullable LinkConnection connection(String neighbour) {
        Slot slot = slots.get(neighbour);
        return slot == null ? null : slot.connection;
    }

    public boolean isUp(String neighbour) {
        return connection(neighbour) != null;
    }

    /** Sends the graph's pending announcements. */
    public void announce() {
        graph.poll()
                .forEach(
                        (neighbour, update) -> {
                            LinkConnection socket = connection(neighbour);
                            if (socket != null) {
                                socket.output.paths(update);
                                socket.flushLater();
                            }
                        });
    }

    /** Sends an envelope to a neighbour; returns the reason if that is impossible. */
    public Optional<DropCause> send(String neighbour, Envelope envelope) {
        LinkConnection socket = connection(neighbour);
        if (socket == null) {
            return Optional.of(DropCause.NO_ROUTE);
        }
        socket.flushLater();
        return socket.output.offer(envelope) ? Optional.empty() : Optional.of(DropCause.OVERFLOW);
    }

    public List<LinkStatus> status() {
        return new TreeMap<>(slots)
                .entrySet().stream().map(one -> status(one.getKey(), one.getValue())).toList();
    }

    private LinkStatus status(String cluster, Slot slot) {
        LinkMeter meter = slot.meter;
        LinkDialler port = dialler;
        boolean open = heldOpen.contains(cluster);
        boolean up = slot.connection != null && !open;
        String breaker = port == null || up ? "CLOSED" : port.breaker(cluster);
        LinkStatus.State connected =
                graph.isDamped(cluster) ? LinkStatus.State.DAMPED : LinkStatus.State.UP;
        return new LinkStatus(
                cluster,
                up ? connected : LinkStatus.State.DOWN,
                up ? slot.node : "",
                open ? "OPEN" : breaker,
                slot.lastError,
                meter.connects.sum(),
                meter.forwarded.sum(),
                meter.received.sum(),
                meter.framesSent.sum(),
                meter.bytesSent.sum(),
                meter.bytesReceived.sum(),
                host.events.drops(cluster),
                meter.percentileMs(0.5),
                meter.percentileMs(0.99));
    }

    public void report(MetricSink out) {
        slots.forEach(
                (cluster, slot) -> {
                    out.histogram(Metric.LINK_SECONDS, slot.meter.roundTrips, cluster, cluster);
                    out.value(Metric.CONNECTIONS, slot.connection == null ? 0 : 1, "federation");
                    out.value(
                            Metric.CONNECTION_BYTES,
                            slot.meter.bytesReceived.sum(),
                            "federation",
                            "in");
                    out.value(
                            Metric.CONNECTION_BYTES,
                            slot.meter.bytesSent.sum(),
                            "federation",
                            "out");
                });
    }
}
