package io.mpreg.network.fabric.mesh;

import io.mpreg.client.link.ReadingSocket;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.wire.tcp.Purpose;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A connection that this node dials, and from which it reads one peer's messages. If the address is
 * not the one that the peer advertises, the connection only introduces the nodes to each other and
 * ends.
 *
 * <p><b>Threads.</b> One thread runs it from dial to end; {@link #close} is safe for any thread.
 */
final class DialledLink {
    private static final Duration STEP_LIMIT = Duration.ofSeconds(3);

    /** WildFly and most proxies close a connection on which the client has long been silent. */
    private static final long KEEPALIVE = Duration.ofSeconds(15).toNanos();

    private final MeshContext context;
    private final Seed seed;
    private final PeerTable peers;
    private final Events events;
    private volatile @Nullable ReadingSocket socket;
    private volatile boolean closed;
    private @Nullable PeerIdentity identity;
    private @Nullable MeshPeer peer;
    private boolean introduced;
    private long lastWrite;

    /** The receiver of everything that a proven peer sends. */
    interface Events {
        void learnt(List<URI> urls);

        void message(Member from, byte[] array, int start, int end) throws IOException;

        void goodbye(MeshPeer peer);
    }

    DialledLink(MeshContext context, Seed seed, PeerTable peers, Events events) {
        this.context = context;
        this.seed = seed;
        this.peers = peers;
        this.events = events;
    }

    /** Connects, shakes hands and returns the node that has answered. */
    PeerIdentity open() throws IOException {
        context.policy().dial(this::attempt);
        return Objects.requireNonNull(identity);
    }

    private void attempt() throws IOException {
        if (identity != null) {
            throw new IOException("the connection ended right after the handshake");
        }
        MeshHandshake handshake = context.handshake(true);
        ReadingSocket connected = connect(handshake);
        write(handshake.challenge());
        while (!introduced) {
            connected.read();
        }
    }

    private ReadingSocket connect(MeshHandshake handshake) throws IOException {
        IOException failure = new IOException("the node is stopping");
        for (InetAddress address : seed.resolve()) {
            closeSocket();
            ReadingSocket made =
                    new ReadingSocket(
                            Optional.empty(),
                            context.tcp() ? Optional.of(Purpose.MEMBER) : Optional.empty());
            socket = made;
            if (closed) {
                break;
            }
            try {
                made.connect(
                        seed.url(),
                        address,
                        context.credentials()::context,
                        Mesh.SUBPROTOCOL,
                        STEP_LIMIT,
                        (array, from, to) -> frame(handshake, array, from, to));
                return made;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    /** Returns the warning about an offered TCP port that the link does not use. */
    Optional<String> detour() {
        return peer == null ? Optional.empty() : Objects.requireNonNull(socket).detour();
    }

    /** Reads until the link ends; returns at once after a mere introduction. */
    void read() throws IOException {
        if (peer != null) {
            Objects.requireNonNull(socket).readToEnd();
        }
    }

    private void frame(MeshHandshake handshake, byte[] array, int from, int to) throws IOException {
        byte kind = from < to ? array[from] : 0;
        MeshPeer sender = peer;
        if (identity == null) {
            shakeHands(handshake, kind, Arrays.copyOfRange(array, from, to));
        } else if (kind == MeshCodec.PEERS) {
            events.learnt(MeshCodec.readPeers(Arrays.copyOfRange(array, from, to)));
            introduced = true;
        } else if (sender != null && !closed) {
            sender.heard();
            if (kind == MeshCodec.MESSAGE) {
                events.message(sender.identity().member(), array, from + 1, to);
            } else if (kind == MeshCodec.GOODBYE) {
                events.goodbye(sender);
            }
            if (context.platform().clock().nanos() - lastWrite > KEEPALIVE) {
                write(new byte[] {MeshCodec.KEEPALIVE});
            }
        }
    }

    private void shakeHands(MeshHandshake handshake, byte kind, byte[] frame) throws IOException {
        if (kind == MeshCodec.REFUSAL) {
            throw PeerRefusedException.read(frame);
        }
        if (!handshake.isChallenged()) {
            handshake.readChallenge(frame);
            write(handshake.identity(seed.address().isPresent() ? "" : seed.url().toString()));
            return;
        }
        PeerIdentity proven = handshake.readIdentity(frame).peer();
        MeshPeer admitted = peers.admit(proven);
        identity = proven;
        if (admitted != null && seed.equals(Seed.of(proven.url()))) {
            peer = admitted;
            admitted.attach(this);
        }
    }

    private void write(byte[] frame) throws IOException {
        lastWrite = context.platform().clock().nanos();
        Objects.requireNonNull(socket).write(frame);
    }

    /** Says goodbye against the usual direction, on another thread. */
    void goodbye() {
        context.threads()
                .execute(
                        () -> {
                            try {
                                Objects.requireNonNull(socket)
                                        .write(new byte[] {MeshCodec.GOODBYE});
                            } catch (IOException e) {
                                close();
                            }
                        });
    }

    boolean isOpen() {
        return !closed;
    }

    void close() {
        closed = true;
        closeSocket();
    }

    private void closeSocket() {
        ReadingSocket open = socket;
        if (open != null) {
            open.close();
        }
    }
}
