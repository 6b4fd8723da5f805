package io.mpreg.client.link;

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
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A blocking WebSocket client, with or without TLS. Nodes of a cluster and gateways reach each
 * other through it; it is no API for applications.
 *
 * <p><b>Threads.</b> One thread connects and reads; any may write afterwards. {@link #close} may be
 * called by any thread, and never blocks.
 */
public final class ReadingSocket implements AutoCloseable {
    private final SocketChannel channel;
    private final Optional<String> authorization;
    private final FrameMasker masker = new FrameMasker();
    private final Input input = new Input();
    private final FrameReader reader = new FrameReader(input);
    private volatile Socket socket;
    private Receiver receiver = (array, from, to) -> {};

    /** The receiver of binary messages. */
    public interface Receiver {
        /** Receives a message. The array is reused after the call. */
        void message(byte[] array, int from, int to) throws IOException;
    }

    /** Creates an unconnected socket. */
    public ReadingSocket() throws IOException {
        this(Optional.empty());
    }

    /** Creates an unconnected socket that will send this {@code Authorization} header. */
    public ReadingSocket(Optional<String> authorization) throws IOException {
        this.authorization = authorization;
        channel = SocketChannel.open();
        socket = channel.socket();
    }

    /**
     * Connects and upgrades to a WebSocket.
     *
     * @param address the address to connect to; TLS verifies the host of the URL
     * @param tls the context for {@code wss}
     * @param limit the longest wait for each step and each read, until {@link #readToEnd}
     * @throws io.mpreg.api.MpregException if the server answers with an HTTP status other than 101
     */
    public void connect(
            URI url,
            InetAddress address,
            Supplier<SSLContext> tls,
            String subprotocol,
            Duration limit,
            Receiver messages)
            throws IOException {
        boolean secure = "wss".equals(url.getScheme());
        Address to = Address.of(url).orElseThrow();
        int standard = secure ? 443 : 80;
        int port = to.port() < 0 ? standard : to.port();
        receiver = messages;
        socket.connect(new InetSocketAddress(address, port), (int) limit.toMillis());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) limit.toMillis());
        if (secure) {
            SSLSocket layer =
                    (SSLSocket)
                            tls.get()
                                    .getSocketFactory()
                                    .createSocket(socket, to.bare(), port, true);
            SSLParameters parameters = layer.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            layer.setSSLParameters(parameters);
            socket = layer;
        }
        reader.begin(Handshake.of(socket, url, authorization, List.of(subprotocol)).early());
    }

    /** Writes a binary message. */
    public void write(byte[] message) throws IOException {
        write(Opcode.BINARY, message);
    }

    private synchronized void write(int opcode, byte[] payload) throws IOException {
        byte[] array = new byte[FrameHead.MAX_BYTES + payload.length];
        System.arraycopy(payload, 0, array, FrameHead.MAX_BYTES, payload.length);
        ByteBuffer frame = masker.encode(opcode, array, payload.length);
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
        try {
            channel.close();
        } catch (IOException e) {
            System.getLogger(ReadingSocket.class.getName())
                    .log(Level.DEBUG, "closing the socket failed", e);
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
