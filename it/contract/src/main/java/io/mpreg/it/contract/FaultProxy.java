package io.mpreg.it.contract;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy that injects faults between a client and the server under test. */
public final class FaultProxy implements AutoCloseable {

    private static final int BUFFER = 8192;

    private final ServerSocket listener;
    private final Set<Tunnel> tunnels = ConcurrentHashMap.newKeySet();
    private final AtomicInteger made = new AtomicInteger();
    private volatile int chunk = BUFFER;
    private volatile long pauseMs;
    private volatile boolean silent;
    private volatile boolean refusing;

    private FaultProxy(ServerSocket listener) {
        this.listener = listener;
    }

    public static FaultProxy open() throws IOException {
        FaultProxy proxy =
                new FaultProxy(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        start("fault-proxy", proxy::accept);
        return proxy;
    }

    public String webSocket() {
        return "ws://127.0.0.1:" + listener.getLocalPort() + "/mpreg/ws";
    }

    /** Returns the number of connections so far. */
    public int made() {
        return made.get();
    }

    /** Forwards in chunks of the given size, with a pause after each. */
    public void slow(int bytes, long pause) {
        chunk = bytes;
        pauseMs = pause;
    }

    /** Starts or stops dropping all traffic, including the close of either end. */
    public void silent(boolean now) {
        silent = now;
    }

    /** Starts or stops closing new connections at once. */
    public void refusing(boolean now) {
        refusing = now;
    }

    /** Cuts every connection now. */
    public void cut() {
        tunnels.forEach(Tunnel::cut);
    }

    /** Cuts every connection after that many more bytes from the server, usually within a frame. */
    public void cutAfter(int bytes) {
        tunnels.forEach(tunnel -> tunnel.allowance.set(bytes));
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                if (refusing) {
                    client.close();
                    continue;
                }
                Socket server = new Socket();
                server.connect(
                        new InetSocketAddress(
                                InetAddress.getLoopbackAddress(),
                                Integer.getInteger("mpreg.test.port")));
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                made.incrementAndGet();
                new Tunnel(client, server).begin();
            } catch (IOException e) {
                // the proxy is closed, or one connection failed and the client retries
            }
        }
    }

    private static void start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }

    /** One connection in both directions. */
    private final class Tunnel {

        private final Socket client;
        private final Socket server;
        private final AtomicInteger allowance = new AtomicInteger(Integer.MAX_VALUE);

        Tunnel(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void begin() {
            tunnels.add(this);
            start("fault-proxy-up", () -> pump(client, server, false));
            start("fault-proxy-down", () -> pump(server, client, true));
        }

        private void pump(Socket from, Socket to, boolean down) {
            byte[] buffer = new byte[BUFFER];
            try {
                InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream();
                while (true) {
                    int n = in.read(buffer, 0, chunk);
                    if (silent) {
                        if (n < 0) {
                            return;
                        }
                        continue;
                    }
                    if (n < 0) {
                        break;
                    }
                    if (down && allowance.get() != Integer.MAX_VALUE) {
                        n = Math.min(n, allowance.get());
                        out.write(buffer, 0, n);
                        if (allowance.addAndGet(-n) <= 0) {
                            break;
                        }
                    } else {
                        out.write(buffer, 0, n);
                    }
                    if (pauseMs > 0) {
                        TimeUnit.MILLISECONDS.sleep(pauseMs);
                    }
                }
            } catch (IOException | InterruptedException e) {
                cut();
                return;
            }
            cut();
        }

        void cut() {
            tunnels.remove(this);
            quietly(client);
            quietly(server);
        }

        private void quietly(Socket socket) {
            try {
                socket.close();
            } catch (IOException e) {
                return; // already closed
            }
        }
    }
}
