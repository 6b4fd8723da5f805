package io.mpreg.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.ejb.session.TicketIssuer;
import io.mpreg.engine.gate.TicketSettings;
import io.mpreg.engine.gate.Tickets;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.ClusterTickets;
import io.mpreg.network.Peer;
import io.mpreg.network.PeerPort;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.User;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.tcp.TcpRedirect;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/**
 * A listener with one loop and the node's admission, whose services return every frame. Its timers
 * fire on demand.
 */
final class EchoNode implements SessionPort, PeerPort, AutoCloseable {
    static final int MAX_FRAME = 8 << 20;
    static final byte FAIL = 99;

    final BlockingQueue<Echo> connections = new LinkedBlockingQueue<>();
    final List<String> events = new CopyOnWriteArrayList<>();
    final List<Thread> threads = new CopyOnWriteArrayList<>();
    final Tickets<User> tickets =
            new Tickets<>(TicketSettings.defaults(), new VirtualTime(), new Random(1));
    final NodeAdmission admission;
    final TcpListener listener;
    final Platform platform =
            new Platform(new VirtualTime(), this::schedule, Runnable::run, this::thread);
    volatile boolean secured;
    volatile Supplier<User> owner = () -> User.ANONYMOUS;

    private final TcpSettings tcp;
    private final Set<Runnable> timers = ConcurrentHashMap.newKeySet();
    private final List<Socket> clients = new ArrayList<>();

    /** Starts with room for two clients and two handshakes. */
    EchoNode(boolean tls) throws IOException {
        tcp =
                new TcpSettings(
                        Optional.of(ListenAddress.parse("127.0.0.1:0")),
                        tls ? "keys" : "",
                        1,
                        2,
                        2,
                        Duration.ofSeconds(10));
        TicketIssuer issuer = new TicketIssuer();
        issuer.open(new ClusterTickets(tickets, Optional.empty(), 1));
        admission =
                new NodeAdmission(
                        new TcpServer.Ports(this, issuer, this, this, chain -> owner.get()),
                        tcp.scheme(),
                        LoopbackKeys::serverEngine);
        listener = new TcpListener(tcp, Duration.ofSeconds(10), platform, admission);
    }

    private Thread thread(Runnable work) {
        Thread thread = new Thread(work);
        threads.add(thread);
        return thread;
    }

    private Timers.Timer schedule(Duration delay, Runnable task) {
        assertThat(delay).isPositive();
        timers.add(task);
        return () -> timers.remove(task);
    }

    void fireTimers() {
        List.copyOf(timers).stream().filter(timers::remove).forEach(Runnable::run);
    }

    int port() {
        return listener.address().getPort();
    }

    String url() {
        return tcp.scheme() + "://127.0.0.1:" + port();
    }

    TcpRedirect offer(Purpose purpose, User user) {
        return new TcpRedirect(tcp.isEncrypted(), port(), admission.ticket(purpose, user));
    }

    long count(String name) {
        Map<String, LongSupplier> all = new HashMap<>();
        listener.register(all::put);
        return all.get("transport.tcp." + name).getAsLong();
    }

    void awaitCount(String name, long expected) {
        eventually(() -> assertThat(count(name)).as(name).isEqualTo(expected));
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(2))
                .untilAsserted(assertion);
    }

    /** Connects and sends a text. */
    Socket dial(boolean tls, String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port());
        clients.add(socket);
        socket.setSoTimeout(30_000);
        socket.setTcpNoDelay(true);
        if (tls) {
            socket =
                    LoopbackKeys.CONTEXT
                            .getSocketFactory()
                            .createSocket(socket, "127.0.0.1", port(), true);
        }
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    /** Returns the answer to a preface with these words. */
    String greet(String words) throws IOException {
        try (Socket socket = dial(tcp.isEncrypted(), "MPREG/1 " + words + "\r\n\r\n")) {
            return answer(socket);
        }
    }

    Socket admitted() throws IOException {
        Socket socket = dial(tcp.isEncrypted(), "MPREG/1 client\r\n\r\n");
        assertThat(answer(socket)).isEqualTo("MPREG/1 OK");
        return socket;
    }

    static String answer(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        StringBuilder text = new StringBuilder();
        while (text.indexOf("\r\n\r\n") < 0) {
            text.append((char) in.readByte());
        }
        return text.toString().strip();
    }

    @Override
    public SocketSettings settings() {
        return new SocketSettings(
                MAX_FRAME, Duration.ofSeconds(10), Set.of(), secured, false, true, true);
    }

    @Override
    public FrameReceiver open(Peer peer, Channel channel) {
        return accept(peer.transport(), peer.user(), channel);
    }

    @Override
    public FrameReceiver accept(String host, User user, Channel channel) {
        Echo echo = new Echo(user, channel, events);
        connections.add(echo);
        return echo;
    }

    @Override
    public Instant now() {
        return Instant.EPOCH;
    }

    @Override
    public Set<String> listedRoles() {
        return Set.of();
    }

    @Override
    public void refused(String address, User user, String cause) {
        events.add("refused: " + cause);
    }

    @Override
    public String subprotocol() {
        return "echo";
    }

    @Override
    public int maxFrame() {
        return MAX_FRAME;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        listener.close();
    }

    /** The node's end of a connection. */
    record Echo(User user, Channel channel, List<String> events)
            implements FrameReceiver, Channel.Sent {
        @Override
        public void frame(byte[] frame) {
            if (frame.length == 1 && frame[0] == FAIL) {
                throw new StackOverflowError("as the test wants");
            }
            channel.send(frame, this);
        }

        @Override
        public void together(Runnable frames) {
            frames.run();
        }

        @Override
        public boolean reserve(long bytes) {
            return true;
        }

        @Override
        public void skipped(byte[] prefix, long bytes) {
            events.add("skipped " + bytes);
        }

        @Override
        public void pong() {}

        @Override
        public void failed(Throwable failure) {
            events.add("ended: " + failure.getMessage());
        }

        @Override
        public void failed(String reason) {
            events.add("not sent");
        }

        @Override
        public void closed(String reason) {
            events.add(reason);
        }

        @Override
        public void sent() {
            events.add("sent");
        }
    }
}
