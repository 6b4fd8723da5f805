package io.mpreg.network.fabric.mesh;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.network.fabric.seed.SeedSource;
import io.mpreg.wire.text.LogText;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The links from this node to all others. Each node dials every other and reads from that
 * connection on a thread of its own; it writes to the connections that it has accepted. A message
 * thus changes threads only once, and passes no queue that peers share.
 *
 * <p>The mesh may drop messages; JGroups repeats them.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
public final class Mesh {
    /** The WebSocket subprotocol. The version is negotiated inside it. */
    public static final String SUBPROTOCOL = "mpreg.fabric";

    /** The interval of all periodic work. */
    public static final Duration TICK = Duration.ofMillis(500);

    /** The limit of connections that carry no link yet; the oldest makes room. */
    static final int MAX_HANDSHAKES = 256;

    private static final int HANDSHAKE_TICKS = 20;
    private static final int SEARCH_TICKS = 10;

    private final MeshContext context;
    private final MeshLog log;
    private final PeerTable peers;
    private final AddressBook book;
    private final SeedSurvey survey;
    private final MeshDialler dialler;
    private final Inbound inbound = new Inbound();
    private final AtomicLong ticks = new AtomicLong();

    /**
     * The accepted connections that carry no link, with the tick of their arrival. Guarded by
     * itself.
     */
    private final Map<AcceptedLink, Long> handshakes = new LinkedHashMap<>();

    private volatile @Nullable Listener listener;
    private volatile boolean active;

    /** The layer above the mesh. */
    public interface Listener {
        /**
         * Receives a message without its kind, on the sender's reading thread. The array is reused.
         *
         * @throws IOException if the message is malformed, which ends the link
         */
        void message(Member from, byte[] array, int start, int end) throws IOException;

        /** Reports that a peer has said goodbye. */
        void left(Member member);
    }

    public Mesh(MeshContext context, List<SeedSource> sources, Duration redialDelay) {
        this.context = context;

        peers = new PeerTable(context.self());
        book = new AddressBook(context.platform().clock(), context.self(), redialDelay);
        survey = new SeedSurvey(context, book, sources);
        log = new MeshLog(context.platform().clock(), context.failureTimeout(), survey::refused);
        dialler = new MeshDialler(context, log, peers, book, survey, sources, inbound);
    }

    /** Starts to dial and to accept, or resumes after a {@link #goodbye}. */
    public void start(Listener to) {
        listener = to;
        active = true;
        dialler.enable(true);
        dialler.search();
    }

    /**
     * Takes a connection from the endpoint.
     *
     * @throws MpregException if the mesh is not running
     */
    public FrameReceiver accept(String host, Channel channel) {
        AcceptedLink link = new AcceptedLink(context, log, channel, host, this::admit);
        synchronized (handshakes) {
            if (!active) {
                throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is starting or stopping");
            }
            handshakes.keySet().removeIf(other -> !other.isOpen());
            if (handshakes.size() >= MAX_HANDSHAKES) {
                context.counters().refused.increment();
                handshakes.keySet().iterator().next().close();
            }
            handshakes.put(link, ticks.get());
        }
        return link;
    }

    private void admit(AcceptedLink link, MeshHandshake.Proven proven, byte[] answer)
            throws PeerRefusedException {
        boolean isNew = peers.find(proven.peer().member()) == null;
        MeshPeer peer = peers.admit(proven.peer());
        List<URI> urls = new ArrayList<>(List.of(context.self().url()));
        peers.all().forEach(other -> urls.add(other.identity().url()));
        link.writer().send(answer);
        link.writer().send(MeshCodec.peers(urls));
        if (peer == null) {
            return;
        }
        boolean carries = proven.dialled().equals(context.self().url().toString());
        if (carries) {
            link.onGoodbye(() -> inbound.goodbye(peer));
            synchronized (handshakes) {
                handshakes.remove(link);
                peer.attach(link);
            }
        }
        if ((isNew || carries) && !peer.canRead()) {
            book.hasCalled(proven.peer().url());
            dialler.dialDue();
        }
    }

    /**
     * Sends a frame that begins with {@link MeshCodec#MESSAGE}, without blocking. A peer that this
     * node cannot hear gets none, so that both sides exclude each other.
     */
    public void send(Member to, byte[] frame) {
        MeshPeer peer = peers.find(to);
        if (peer == null || !peer.wasReached() || !peer.send(frame)) {
            context.counters().drop();
        }
    }

    /** Runs an action once the frames for a member are written or lost. */
    public void whenIdle(Member member, Runnable action) {
        MeshPeer peer = peers.find(member);
        if (peer == null) {
            action.run();
        } else {
            peer.whenIdle(action);
        }
    }

    /** Returns whether the links in both directions are open. */
    public boolean isLinked(Member member) {
        return peers.isLinked(member);
    }

    /** Returns the peers whose links are open in both directions. */
    public List<Member> linked() {
        return peers.all().stream()
                .filter(MeshPeer::isLinked)
                .map(peer -> peer.identity().member())
                .toList();
    }

    /** Returns whether every address has been tried and every peer is linked. */
    public boolean isSettled() {
        return dialler.hasTriedAll() && peers.all().stream().allMatch(MeshPeer::isLinked);
    }

    /**
     * Returns how far the nodes that the sources name are in a view, which is empty until this node
     * has joined.
     */
    public Discovery discovery(Set<Member> view) {
        return survey.of(view, !view.isEmpty() && isSettled() && view.containsAll(linked()));
    }

    /** Does the work that is due every {@link #TICK}, without blocking. */
    public void tick() {
        long now = ticks.incrementAndGet();
        synchronized (handshakes) {
            handshakes.forEach(
                    (link, since) -> {
                        if (now - since > HANDSHAKE_TICKS) {
                            link.close();
                        }
                    });
            handshakes.keySet().removeIf(link -> !link.isOpen());
        }
        int limit = (int) (context.failureTimeout().toMillis() / TICK.toMillis());
        for (MeshPeer peer : peers.all()) {
            if (context.releases().refusal(peer.identity().member()).isPresent()) {
                // The next dial of either side logs the reason.
                peers.remove(peer);
            } else if (peer.isSilentAfterTick(limit)) {
                dropSilent(peer);
            } else if (peer.isUnusedAfterTick(limit / 2)) {
                context.threads().execute(() -> peer.send(new byte[] {MeshCodec.KEEPALIVE}));
            }
        }
        if (active && now % SEARCH_TICKS == 0) {
            dialler.search();
        }
        dialler.dialDue();
    }

    /* Closes both links, so that a cut in one direction looks the same from both sides. */
    private void dropSilent(MeshPeer peer) {
        peers.remove(peer);
        if (!peer.wasReached()) {
            String text =
                    "node "
                            + peer.identity().member().node()
                            + " is not reached at "
                            + peer.identity().url()
                            + "; unless it is still starting, check that its mpreg.cluster.url leads to it alone";
            log.warn(text, text);
        }
    }

    /**
     * Stops dialling and accepting, and asks the peers to close their links once they have read
     * everything.
     */
    public void goodbye() {
        dialler.enable(false);
        synchronized (handshakes) {
            active = false;
            handshakes.keySet().forEach(AcceptedLink::close);
        }
        peers.all().forEach(MeshPeer::goodbye);
    }

    /** Returns whether all peers have acted on the {@link #goodbye}. */
    public boolean hasLeft() {
        return peers.all().stream().noneMatch(MeshPeer::canRead);
    }

    /** Closes the links that are left after a {@link #goodbye}, and leaves the registries. */
    public void close() {
        dialler.closeLinks();
        peers.all().forEach(peers::remove);
        dialler.unregister(context.self().url());
    }

    /** The receiver for all dialled links. */
    private final class Inbound implements DialledLink.Events {
        @Override
        public void learnt(List<URI> urls) {
            urls.forEach(url -> book.add(Seed.of(url)));
            dialler.dialDue();
        }

        @Override
        public void message(Member from, byte[] array, int start, int end) throws IOException {
            try {
                Objects.requireNonNull(listener).message(from, array, start, end);
            } catch (IOException | RuntimeException e) {
                log.warn(
                        from.node(),
                        "a message of node "
                                + from.node()
                                + " cannot be handled; its link is dialled anew: "
                                + LogText.of(e.toString()));
                throw e;
            }
        }

        @Override
        public void goodbye(MeshPeer peer) {
            book.hasLeft(peer.identity().member());
            peers.remove(peer);
            Objects.requireNonNull(listener).left(peer.identity().member());
        }
    }
}
