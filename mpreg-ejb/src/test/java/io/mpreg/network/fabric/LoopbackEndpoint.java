package io.mpreg.network.fabric;

import io.mpreg.api.MpregException;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.wire.tcp.TcpRedirect;
import io.mpreg.wire.ws.AcceptKey;
import io.mpreg.wire.ws.FrameHead;
import io.mpreg.wire.ws.Opcode;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

/** A minimal WebSocket server in the place of the container. */
public final class LoopbackEndpoint implements AutoCloseable {
    private final ServerSocket server;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<Void> open = CompletableFuture.completedFuture(null);
    private volatile Function<Channel, FrameReceiver> acceptor;
    private volatile int frames;
    private volatile String lastRequest = "";
    private volatile Supplier<TcpRedirect> offers;
    final AtomicInteger calls = new AtomicInteger();

    public LoopbackEndpoint(javax.net.ServerSocketFactory factory) throws IOException {
        server = factory.createServerSocket(0, 200, InetAddress.getLoopbackAddress());
        daemon(
                () -> {
                    while (true) {
                        Socket socket = server.accept();
                        calls.incrementAndGet();
                        sockets.add(socket);
                        daemon(
                                () -> {
                                    answer(socket);
                                    return null;
                                });
                    }
                });
    }

    private static void daemon(Callable<?> work) {
        Thread thread = new Thread(new java.util.concurrent.FutureTask<>(work));
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return server.getLocalPort();
    }

    public String url() {
        return (server instanceof javax.net.ssl.SSLServerSocket ? "wss" : "ws")
                + "://127.0.0.1:"
                + port()
                + "/mpreg/fabric";
    }

    void serve(Fabric to) {
        // The fabric reads only the handshake.
        serve(to == null ? null : channel -> to.accept("127.0.0.1", channel), 2);
    }

    /** Accepts connections, and reads so many frames of each. */
    public void serve(Function<Channel, FrameReceiver> to, int framesToRead) {
        frames = framesToRead;
        acceptor = to;
    }

    /** Answers the handshakes that ask for TCP. */
    public void offer(Supplier<TcpRedirect> from) {
        offers = from;
    }

    public String lastRequest() {
        return lastRequest;
    }

    /** Holds back everything that the node sends, as a cut in one direction does. */
    void mute() {
        open = new CompletableFuture<>();
    }

    void unmute() {
        open.complete(null);
    }

    void dropConnections() {
        sockets.forEach(this::drop);
    }

    private void drop(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void answer(Socket socket) {
        try {
            socket.setTcpNoDelay(true);
            DataInputStream in =
                    new DataInputStream(new java.io.BufferedInputStream(socket.getInputStream()));
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readByte());
            }
            lastRequest = head.toString();
            if (offers != null && lastRequest.contains(TcpRedirect.QUERY)) {
                socket.getOutputStream()
                        .write(
                                ("HTTP/1.1 204 No Content\r\nmpreg-tcp: "
                                                + offers.get().encode()
                                                + "\r\n\r\n")
                                        .getBytes(StandardCharsets.US_ASCII));
                drop(socket);
                return;
            }
            Function<Channel, FrameReceiver> to = acceptor;
            String key = head.toString().replaceFirst("(?s).*Key: (\\S+).*", "$1");
            String response =
                    to == null
                            ? "404 Not Found"
                            : "101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: "
                                    + AcceptKey.of(key);
            socket.getOutputStream()
                    .write(
                            ("HTTP/1.1 " + response + "\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            if (to == null) {
                drop(socket);
                return;
            }
            FrameReceiver receiver = to.apply(new Output(socket));
            for (int i = 0; i < frames; i++) {
                receiver.frame(read(in));
            }
        } catch (IOException | MpregException e) {
            drop(socket);
        }
    }

    private static byte[] read(DataInputStream in) throws IOException {
        int length = in.readShort() & 0x7F;
        byte[] payload = new byte[length < 126 ? length : in.readUnsignedShort()];
        byte[] mask = in.readNBytes(4);
        in.readFully(payload);
        for (int i = 0; i < payload.length; i++) {
            payload[i] ^= mask[i % 4];
        }
        return payload;
    }

    @Override
    public void close() throws IOException {
        server.close();
        dropConnections();
    }

    private final class Output implements Channel {
        private final Socket socket;

        Output(Socket socket) {
            this.socket = socket;
        }

        @Override
        public void send(byte[] frame, Sent sent) {
            var unused =
                    open.thenRun(
                            () -> {
                                byte[] head = FrameHead.of(Opcode.BINARY, frame.length);
                                try {
                                    socket.getOutputStream()
                                            .write(
                                                    ByteBuffer.allocate(head.length + frame.length)
                                                            .put(head)
                                                            .put(frame)
                                                            .array());
                                    sent.sent();
                                } catch (IOException e) {
                                    sent.failed(e.toString());
                                }
                            });
        }

        @Override
        public void close(int code, String reason) {
            var unused = open.thenRun(() -> drop(socket));
        }
    }
}
