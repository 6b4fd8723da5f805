package io.mpreg.client.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.tcp.Preface;
import io.mpreg.wire.tcp.Purpose;
import io.mpreg.wire.tcp.TcpRedirect;
import io.mpreg.wire.ws.FrameEncoder;
import io.mpreg.wire.ws.FrameHead;
import io.mpreg.wire.ws.FrameMasker;
import io.mpreg.wire.ws.Opcode;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A blocking client of a WebSocket endpoint, or of the TCP port that the endpoint offers, with or
 * without TLS. Nodes of a cluster and gateways reach each other through it; it is no API for
 * applications.
 *
 * <p><b>Threads.</b> One thread connects and reads; any may write afterwards. {@link #close} may be
 * called by any thread, and never blocks.
 */
public final class ReadingSocket implements AutoCloseable {
    /** Leaves time for the WebSocket if a firewall drops the packets to the offered port. */
    private static final Duration OFFER_LIMIT = Duration.ofMillis(1_500);

    private final Optional<Purpose> tcp;
    private final Optional<String> authorization;

    private final Input input = new Input();
    private final FrameReader reader = new FrameReader(input);
    private volatile SocketChannel channel;
    private volatile Socket socket;
    private volatile boolean closed;
    private volatile FrameEncoder encoder = new FrameMasker();
    private Optional<String> detour = Optional.empty();
    private Receiver receiver = (array, from, to) -> {};

    /** The receiver of binary messages. */
    public interface Receiver {
        /** Receives a message. The array is reused after the call. */
        void message(byte[] array, int from, int to) throws IOException;
    }

    /**
     * Creates an unconnected socket.
     *
     * @param authorization the {@code Authorization} header for the endpoint
     * @param tcp the purpose with which to ask for TCP; empty to stay on the WebSocket
     */
    public ReadingSocket(Optional<String> authorization, Optional<Purpose> tcp) throws IOException {
        this.tcp = tcp;
        this.authorization = authorization;
        channel = SocketChannel.open();
        socket = channel.socket();
    }

    /**
     * Connects to the offered TCP port, or else upgrades to a WebSocket.
     *
     * @param address the address to connect to; TLS verifies the host of the URL
     * @param tls the context for {@code wss}
     * @param limit the longest wait for each step and each read, until {@link #readToEnd}
     * @throws io.mpreg.api.MpregException if the server answers with an HTTP status other than 101,
     *     or the node refuses the preface
     */
    public void connect(
            URI url,
            InetAddress address,
            Supplier<SSLContext> tls,
            String subprotocol,
            Duration limit,
            Receiver messages)
            throws IOException {
        receiver = messages;
        Dial dial = new Dial(address, tls, subprotocol, limit);
        Handshake answer =
                dial.endpoint(tcp.isPresent() ? URI.create(url + "?" + TcpRedirect.QUERY) : url);
        reader.begin(
                answer.offer().isPresent()
                        ? dial.follow(url, answer.offer().get())
                        : answer.early());
    }

    /** Returns the warning that the caller must log if an offered TCP port could not be used. */
    public Optional<String> detour() {
        return detour;
    }

    /** Writes a binary message. */
    public void write(byte[] message) throws IOException {
        write(Opcode.BINARY, message);
    }

    private synchronized void write(int opcode, byte[] payload) throws IOException {
        byte[] array = new byte[FrameHead.MAX_BYTES + payload.length];
        System.arraycopy(payload, 0, array, FrameHead.MAX_BYTES, payload.length);
        ByteBuffer frame = encoder.encode(opcode, array, payload.length);
        socket.getOutputStream().write(array, frame.position(), frame.remaining());
    }

    /**
     * Waits for input and passes on the messages that it completes.
     *
     * @throws EOFException if the server has closed the connection
     */
    public void read() throws IOException {
        try {
            if (reader.closing() != null || !reader.read(input)) {
                throw new EOFException(reader.endReason());
            }
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** Reads without a time limit, until the end of the connection throws. */
    public void readToEnd() throws IOException {
        socket.setSoTimeout(0);
        while (true) {
            read();
        }
    }

    /** Explains a failure to connect, with a hint at the remedy. */
    public static String explain(URI url, Throwable failure) {
        return ConnectFailures.reason(url, failure);
    }

    @Override
    public void close() {
        closed = true;
        try {
            channel.close();
        } catch (IOException e) {
            System.getLogger(ReadingSocket.class.getName())
                    .log(Level.DEBUG, "closing the socket failed", e);
        }
    }

    /** The connections of one attempt, which all go to the same address. */
    private final class Dial {
        private final InetAddress address;
        private final Supplier<SSLContext> tls;
        private final String subprotocol;
        private final Duration limit;

        Dial(InetAddress address, Supplier<SSLContext> tls, String subprotocol, Duration limit) {
            this.address = address;
            this.tls = tls;
            this.subprotocol = subprotocol;
            this.limit = limit;
        }

        Handshake endpoint(URI url) throws IOException {
            open(url, limit);
            return Handshake.of(socket, url, authorization, List.of(subprotocol));
        }

        /** Continues on the offered port, or returns to the endpoint; returns the early bytes. */
        byte[] follow(URI endpoint, TcpRedirect offer) throws IOException {
            URI target;
            try {
                target = TcpHandshake.target(endpoint, offer);
            } catch (MpregException unencrypted) {
                return back(endpoint, unencrypted.getMessage());
            }
            try {
                renew();
                open(target, OFFER_LIMIT);
                byte[] early =
                        TcpHandshake.perform(
                                target,
                                new Preface(tcp.orElseThrow(), offer.ticket()),
                                socket.getInputStream(),
                                socket.getOutputStream());
                encoder = FrameEncoder.UNMASKED;
                return early;
            } catch (IOException e) {
                return back(endpoint, target + ": " + explain(target, e));
            } catch (MpregException e) {
                if (e.code() != ErrorCode.NOT_AUTHENTICATED) {
                    throw e;
                }
                return back(endpoint, e.getMessage() + "; does the port lead to another node?");
            }
        }

        private byte[] back(URI endpoint, @Nullable String cause) throws IOException {
            detour = Optional.of("stays on its WebSocket: " + cause);
            renew();
            return endpoint(endpoint).early();
        }

        private void renew() throws IOException {
            channel.close();
            channel = SocketChannel.open();
            socket = channel.socket();
            if (closed) {
                channel.close();
            }
        }

        private void open(URI url, Duration connectLimit) throws IOException {
            socket.connect(
                    new InetSocketAddress(address, Address.portOf(url)),
                    (int) connectLimit.toMillis());
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) limit.toMillis());
            if (Address.isSecure(url)) {
                socket = ClientTls.over(socket, url, tls.get());
            }
        }
    }

    /** The source and the sink of the frame reader. */
    private final class Input implements ReadableByteChannel, FrameReader.Sink {
        @Override
        public int read(ByteBuffer into) throws IOException {
            int read =
                    socket.getInputStream()
                            .read(
                                    into.array(),
                                    into.arrayOffset() + into.position(),
                                    into.remaining());
            into.position(into.position() + Math.max(0, read));
            return read;
        }

        @Override
        public void binary(byte[] array, int from, int to) {
            try {
                receiver.message(array, from, to);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void text(byte[] utf8) {
            throw new UncheckedIOException(new ProtocolException("it sends text"));
        }

        @Override
        public void ping(byte[] payload) {
            try {
                write(Opcode.PONG, payload);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public boolean isOpen() {
            return channel.isOpen();
        }

        @Override
        public void close() {
            ReadingSocket.this.close();
        }
    }
}
