package io.mpreg.network.tcp;

import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.Timers;
import io.mpreg.wire.tcp.BufferPool;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * The listening socket, its threads, and the bounds of connections that are not admitted yet.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads.
 */
final class TcpListener implements SelectorLoop.Handler, AutoCloseable {

    private static final Logger LOG = System.getLogger(TcpListener.class.getName());
    private static final int BACKLOG = 4096;
    private static final int ACCEPTS_PER_ROUND = 16;
    private static final int BLOCKING_THREADS = 8;
    private static final Duration ACCEPT_PAUSE = Duration.ofSeconds(1);
    private static final int STOP_SECONDS = 1;

    private final TcpContext context;
    private final TcpAdmission admission;
    private final ServerSocketChannel server;
    private final InetSocketAddress address;
    private final SelectionKey key;
    private final ThreadPoolExecutor loopThreads;
    private final ThreadPoolExecutor blocking;
    private final List<SelectorLoop> loops = new ArrayList<>();
    private final CountDownLatch drained = new CountDownLatch(1);

    // Guarded by this.
    private final Set<LoopSocket> sockets = new HashSet<>();

    /** The sockets that are not admitted yet, the oldest first, with their timeouts. */
    private final Map<LoopSocket, Timers.Timer> handshakes = new LinkedHashMap<>();

    private int nextLoop;

    /** Binds the address and starts to accept. */
    TcpListener(
            TcpSettings settings, Duration sendTimeout, Platform platform, TcpAdmission admission)
            throws IOException {
        this.admission = admission;
        loopThreads = pool(settings.threads(), 1, platform);
        blocking = pool(BLOCKING_THREADS, settings.maxHandshakes() + BACKLOG, platform);
        context =
                new TcpContext(
                        settings,
                        sendTimeout,
                        platform.timers(),
                        blocking,
                        settings.isEncrypted() ? BufferPool.onHeap() : BufferPool.direct(),
                        new TcpCounters());
        server = ServerSocketChannel.open();
        try {
            ListenAddress wanted = settings.address().orElseThrow();
            server.bind(
                    new InetSocketAddress(InetAddress.getByName(wanted.host()), wanted.port()),
                    BACKLOG);
            address = (InetSocketAddress) server.getLocalAddress();
            for (int i = 1; i <= settings.threads(); i++) {
                loops.add(new SelectorLoop("mpreg-tcp-" + i));
            }
            key = loops.get(0).register(server);
            key.attach(this);
            key.interestOps(SelectionKey.OP_ACCEPT);
            loops.forEach(loopThreads::execute);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private static ThreadPoolExecutor pool(int threads, int waiting, Platform platform) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(
                        threads,
                        threads,
                        30,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(waiting),
                        platform.threads());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    InetSocketAddress address() {
        return address;
    }

    void register(BiConsumer<String, LongSupplier> gauges) {
        context.counters().register(gauges);
        gauges.accept("transport.tcp.handshakes", this::handshakeCount);
    }

    private synchronized int handshakeCount() {
        return handshakes.size();
    }

    @Override
    public void ready(int operations, ByteBuffer buffer) throws IOException {
        for (int i = 0; i < ACCEPTS_PER_ROUND; i++) {
            SocketChannel channel = server.accept();
            if (channel == null) {
                return;
            }
            context.counters().accepted.increment();
            try {
                greet(channel)
                        .ifPresent(oldest -> dismiss(oldest, context.counters().handshakesEvicted));
            } catch (IOException gone) {
                SelectorLoop.closeQuietly(channel);
            }
        }
    }

    /* Starts a handshake, and returns the socket that has to make room for it. */
    private synchronized Optional<LoopSocket> greet(SocketChannel channel) throws IOException {
        if (!server.isOpen()) {
            throw new IOException("the listener is closed");
        }
        nextLoop = (nextLoop + 1) % loops.size();
        LoopSocket socket = new LoopSocket(channel, loops.get(nextLoop), this::closed);
        socket.handleBy(new TcpGreeting(socket, context, admission, () -> endHandshake(socket)));
        sockets.add(socket);
        handshakes.put(
                socket,
                context.timers()
                        .schedule(
                                context.settings().handshakeTimeout(),
                                () -> dismiss(socket, context.counters().handshakeTimeouts)));
        socket.watch(SelectionKey.OP_READ);
        return handshakes.size() > context.settings().maxHandshakes()
                ? Optional.of(handshakes.keySet().iterator().next())
                : Optional.empty();
    }

    private void dismiss(LoopSocket socket, LongAdder count) {
        if (endHandshake(socket)) {
            count.increment();
            socket.abort("the handshake has taken too long");
        }
    }

    private synchronized boolean endHandshake(LoopSocket socket) {
        Timers.Timer timeout = handshakes.remove(socket);
        if (timeout != null) {
            timeout.cancel();
        }
        return timeout != null;
    }

    private synchronized void closed(LoopSocket socket) {
        endHandshake(socket);
        sockets.remove(socket);
        if (sockets.isEmpty() && !server.isOpen()) {
            drained.countDown();
        }
    }

    /**
     * Pauses, because without a free file descriptor the socket stays ready and the loop would
     * spin.
     */
    @Override
    public void failed(Throwable failure) {
        if (watch(0)) {
            context.timers().schedule(ACCEPT_PAUSE, () -> watch(SelectionKey.OP_ACCEPT));
            context.counters().acceptFailures.increment();
            LOG.log(Level.WARNING, "the TCP transport cannot accept a connection: " + failure);
        }
    }

    private synchronized boolean watch(int operations) {
        if (key.isValid()) {
            key.interestOps(operations).selector().wakeup();
        }
        return key.isValid();
    }

    private synchronized List<LoopSocket> copy(Set<LoopSocket> guarded) {
        return List.copyOf(guarded);
    }

    /**
     * Gives the peers a moment to read their close frames, and then releases the port, the sockets
     * and the threads.
     */
    @Override
    public void close() {
        synchronized (this) {
            SelectorLoop.closeQuietly(server);
        }
        copy(handshakes.keySet()).forEach(socket -> socket.abort("the node is stopping"));
        try {
            try {
                if (!copy(sockets).isEmpty()) {
                    drained.await(STOP_SECONDS, TimeUnit.SECONDS);
                }
            } finally {
                copy(sockets).forEach(socket -> socket.abort("the node has stopped"));
                loops.forEach(SelectorLoop::close);
                loopThreads.shutdown();
                blocking.shutdownNow();
            }
            loopThreads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
            blocking.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
