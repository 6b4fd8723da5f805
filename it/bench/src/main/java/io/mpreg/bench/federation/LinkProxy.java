package io.mpreg.bench.federation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;

/**
 * A loopback proxy in front of one port, which counts the bytes of both directions and can be cut.
 */
final class LinkProxy implements AutoCloseable {

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final LongAdder bytes = new LongAdder();
    private volatile boolean cut;

    /** A task that ends when its sockets close. */
    private interface Work {
        void run() throws IOException;
    }

    LinkProxy(int target) throws IOException {
        run(
                () -> {
                    while (true) {
                        Socket caller = server.accept();
                        run(() -> relay(caller, target));
                    }
                });
    }

    int port() {
        return server.getLocalPort();
    }

    boolean isUsed() {
        return !open.isEmpty();
    }

    long bytes() {
        return bytes.sum();
    }

    /**
     * Discards all bytes from now on without a sign, so that messages and acknowledgements are
     * lost.
     */
    void cut() {
        cut = true;
    }

    /** Ends the present connections, and lets new ones through. */
    void restore() throws IOException {
        for (Socket socket : open) {
            socket.close();
        }
        cut = false;
    }

    private void relay(Socket caller, int target) throws IOException {
        open.add(caller);
        try (caller;
                Socket callee = new Socket(InetAddress.getLoopbackAddress(), target)) {
            if (!cut) {
                run(() -> copy(callee, caller));
                copy(caller, callee);
            }
        } finally {
            open.remove(caller);
        }
    }

    private void copy(Socket from, Socket to) throws IOException {
        try (to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[64 << 10];
            for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
                if (!cut) {
                    bytes.add(read);
                    to.getOutputStream().write(buffer, 0, read);
                }
            }
        }
    }

    private void run(Work work) {
        threads.execute(
                () -> {
                    try {
                        work.run();
                    } catch (IOException e) {
                        // Connections end all the time; the gateways have to cope.
                    }
                });
    }

    @Override
    public void close() throws IOException {
        server.close();
        restore();
        threads.shutdownNow();
    }
}
