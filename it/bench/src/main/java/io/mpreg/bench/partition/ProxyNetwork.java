package io.mpreg.bench.partition;

import io.mpreg.bench.server.NodeSpec;
import io.mpreg.wire.ws.FrameHead;
import io.mpreg.wire.ws.FrameMasker;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiPredicate;

/**
 * Loopback proxies between the nodes, one in front of each. A cut holds back bytes and the ends of
 * connections without a sign, as lost packets do.
 */
final class ProxyNetwork implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final Set<String> nodes = ConcurrentHashMap.newKeySet();
    private BiPredicate<String, String> cut = (from, to) -> false;

    /** A task that ends when its sockets close. */
    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Starts the proxy of a node and returns its port. */
    int add(NodeSpec node) throws IOException {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        open.add(server);
        nodes.add(node.node());
        run(
                () -> {
                    while (true) {
                        Socket caller = server.accept();
                        run(() -> relay(caller, node));
                    }
                });
        return server.getLocalPort();
    }

    /** Cuts the directions for whose sender and receiver the test holds. */
    synchronized void cut(BiPredicate<String, String> directions) {
        cut = directions;
        notifyAll();
    }

    void heal() {
        cut((from, to) -> false);
    }

    private synchronized void awaitPassage(String from, String to) throws InterruptedException {
        while (cut.test(from, to)) {
            wait();
        }
    }

    private void run(Work work) {
        threads.execute(
                () -> {
                    try {
                        work.run();
                    } catch (IOException | InterruptedException e) {
                        // Connections end all the time; the nodes have to cope.
                    }
                });
    }

    private void relay(Socket caller, NodeSpec node) throws IOException, InterruptedException {
        open.add(caller);
        try (caller;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), node.port())) {
            caller.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            CompletableFuture<String> name = new CompletableFuture<>();
            run(
                    () -> {
                        try (caller) {
                            copy(server, caller, () -> awaitPassage(node.node(), name.getNow("")));
                        }
                    });
            Work passage = () -> awaitPassage(name.getNow(""), node.node());
            identify(
                    new DataInputStream(caller.getInputStream()),
                    server.getOutputStream(),
                    name,
                    passage);
            copy(caller, server, passage);
        } finally {
            open.remove(caller);
        }
    }

    /* All callers have the same address, so only the handshake tells which node calls. */
    private void identify(
            DataInputStream in, OutputStream out, CompletableFuture<String> name, Work passage)
            throws IOException, InterruptedException {
        StringBuilder request = new StringBuilder();
        while (request.indexOf("\r\n\r\n") < 0) {
            request.append((char) in.readUnsignedByte());
        }
        passage.run();
        out.write(request.toString().getBytes(StandardCharsets.ISO_8859_1));
        while (!name.isDone()) {
            int opcode = in.readByte() & 0x0F;
            int shortLength = in.readByte() & 0x7F;
            int length = shortLength < 126 ? shortLength : in.readUnsignedShort();
            byte[] mask = new byte[Integer.BYTES];
            in.readFully(mask);
            byte[] array = new byte[FrameHead.MAX_BYTES + length];
            in.readFully(array, FrameHead.MAX_BYTES, length);
            for (int i = 0; i < length; i++) {
                array[FrameHead.MAX_BYTES + i] ^= mask[i % mask.length];
            }
            nodes.stream()
                    .filter(new String(array, StandardCharsets.ISO_8859_1)::contains)
                    .max(Comparator.comparingInt(String::length))
                    .ifPresent(name::complete);
            ByteBuffer frame = new FrameMasker().encode(opcode, array, length);
            passage.run();
            out.write(array, frame.position(), frame.remaining());
        }
    }

    private static void copy(Socket from, Socket to, Work passage)
            throws IOException, InterruptedException {
        byte[] buffer = new byte[64 << 10];
        try {
            for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
                passage.run();
                to.getOutputStream().write(buffer, 0, read);
            }
        } finally {
            passage.run();
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable each : open) {
            each.close();
        }
        heal();
        threads.shutdownNow();
    }
}
