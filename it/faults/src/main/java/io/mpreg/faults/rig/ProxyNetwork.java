package io.mpreg.faults.rig;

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
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiPredicate;

/**
 * Loopback proxies between servers. A cut holds back bytes and the ends of connections without a
 * sign, as lost packets do.
 */
public final class ProxyNetwork implements Closeable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Proxy> proxies = new CopyOnWriteArrayList<>();
    private final Set<Socket> abandoned = new HashSet<>();
    private BiPredicate<String, String> cut = (from, to) -> false;

    private volatile Optional<Duration> delay = Optional.empty();

    /** A task that ends when its sockets close. */
    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Starts the proxy through which the other members reach a node. */
    Proxy member(String node, int port) throws IOException {
        return start(new Proxy(Optional.empty(), node, port));
    }

    /** Starts a proxy that has one caller, such as the gateway of another cluster. */
    public Proxy link(String caller, String callee, int port) throws IOException {
        return start(new Proxy(Optional.of(caller), callee, port));
    }

    private Proxy start(Proxy proxy) {
        proxies.add(proxy);
        run(proxy::accept);
        return proxy;
    }

    /** Cuts the directions for whose sender and receiver the test holds. */
    public synchronized void cut(BiPredicate<String, String> directions) {
        cut = directions;
        notifyAll();
    }

    /** Delays each direction. Connections from before the first call are never delayed. */
    public void delay(Duration oneWay) {
        delay = Optional.of(oneWay);
    }

    /** Ends all cuts. The bytes that were held back arrive now. */
    public void heal() {
        cut((from, to) -> false);
    }

    /** Keeps a proxy's present connections cut, whereas later ones may pass. */
    synchronized void abandon(Proxy proxy) {
        abandoned.addAll(proxy.open);
    }

    /** Ends the abandoned connections. The bytes that they hold back are lost. */
    synchronized void endAbandoned() throws IOException {
        for (Socket socket : abandoned) {
            socket.close();
        }
        abandoned.clear();
        notifyAll();
    }

    private synchronized void awaitPassage(String from, String to, Socket caller)
            throws InterruptedException {
        while (cut.test(from, to) || abandoned.contains(caller)) {
            wait();
        }
    }

    private void run(Work work) {
        threads.execute(
                () -> {
                    try {
                        work.run();
                    } catch (IOException | InterruptedException | RejectedExecutionException e) {
                        // Connections end all the time; the nodes have to cope.
                    }
                });
    }

    @Override
    public void close() throws IOException {
        for (Proxy proxy : proxies) {
            proxy.close();
        }
        heal();
        threads.shutdownNow();
    }

    /** The proxy in front of one port. */
    public final class Proxy implements Closeable {
        private final ServerSocket server =
                new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final Set<Socket> open = ConcurrentHashMap.newKeySet();
        private final LongAdder bytes = new LongAdder();
        private final Optional<String> onlyCaller;
        private final int target;
        private volatile String callee;

        private Proxy(Optional<String> onlyCaller, String callee, int target) throws IOException {
            this.onlyCaller = onlyCaller;
            this.callee = callee;
            this.target = target;
        }

        public int port() {
            return server.getLocalPort();
        }

        public boolean isUsed() {
            return !open.isEmpty();
        }

        /** Returns the bytes of both directions. */
        public long bytes() {
            return bytes.sum();
        }

        /** Ends the present connections, so that the bytes that a cut holds back are lost. */
        public void reset() throws IOException {
            for (Socket socket : open) {
                socket.close();
            }
        }

        /** Records that a node of another id has taken over the port. */
        void rename(String node) {
            callee = node;
        }

        private void accept() throws IOException {
            while (true) {
                Socket caller = server.accept();
                run(() -> relay(caller));
            }
        }

        private void relay(Socket in) throws IOException, InterruptedException {
            try (in;
                    Socket out = new Socket(InetAddress.getLoopbackAddress(), target)) {
                List<Socket> both = List.of(in, out);
                open.addAll(both);
                try {
                    connect(in, out);
                } finally {
                    both.forEach(open::remove);
                }
            }
        }

        private void connect(Socket in, Socket out) throws IOException, InterruptedException {
            in.setTcpNoDelay(true);
            out.setTcpNoDelay(true);
            CompletableFuture<String> caller = new CompletableFuture<>();
            onlyCaller.ifPresent(caller::complete);
            run(
                    () -> {
                        try (in) {
                            copy(out, in, () -> awaitPassage(callee, caller.getNow(""), in));
                        }
                    });
            Work passage = () -> awaitPassage(caller.getNow(""), callee, in);
            if (!caller.isDone()) {
                identify(
                        new DataInputStream(in.getInputStream()),
                        out.getOutputStream(),
                        caller,
                        passage);
            }
            copy(in, out, passage);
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
                proxies.stream()
                        .map(proxy -> proxy.callee)
                        .filter(new String(array, StandardCharsets.ISO_8859_1)::contains)
                        .max(Comparator.comparingInt(String::length))
                        .ifPresent(name::complete);
                ByteBuffer frame = new FrameMasker().encode(opcode, array, length);
                passage.run();
                out.write(array, frame.position(), frame.remaining());
            }
        }

        private void copy(Socket from, Socket to, Work passage)
                throws IOException, InterruptedException {
            if (delay.isEmpty()) {
                copy(from, to.getOutputStream(), passage);
                return;
            }
            DelayLine line = new DelayLine(() -> delay.orElseThrow());
            run(
                    () -> {
                        try (line) {
                            copy(from, line, passage);
                        }
                    });
            line.drain(to.getOutputStream());
        }

        private void copy(Socket from, OutputStream to, Work passage)
                throws IOException, InterruptedException {
            byte[] buffer = new byte[64 << 10];
            try {
                for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
                    passage.run();
                    bytes.add(read);
                    to.write(buffer, 0, read);
                }
            } finally {
                passage.run();
            }
        }

        @Override
        public void close() throws IOException {
            server.close();
            reset();
        }
    }
}
