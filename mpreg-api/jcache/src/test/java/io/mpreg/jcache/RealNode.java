package io.mpreg.jcache;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.engine.transport.spi.FrameReceiver;
import io.mpreg.network.Peer;
import io.mpreg.network.SessionPort;
import io.mpreg.network.SocketSettings;
import io.mpreg.network.User;
import io.mpreg.network.tcp.TcpServer;
import io.mpreg.wire.tcp.Purpose;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A node on real threads and the real clock, with a TCP port on the loopback address. */
final class RealNode implements AutoCloseable {
    /** Makes all threads, as a server does, so that none inherits an application's class loader. */
    private static final ExecutorService MAKER =
            Executors.newSingleThreadExecutor(
                    task -> {
                        Thread thread = new Thread(task);
                        thread.setDaemon(true);
                        return thread;
                    });

    private final ExecutorService workers = Executors.newCachedThreadPool(RealNode::daemon);
    private final ThreadTimers timers = new ThreadTimers(RealNode::daemon);
    private final Platform platform =
            new Platform(Clock.system(), timers, workers, RealNode::daemon);
    private final NodeConfiguration configuration;
    private final LocalNode node;
    private TcpServer server;

    /** Starts a node that is alone. */
    RealNode(String... keys) {
        this(null, Map.of("mpreg.node.id", "test"), keys);
    }

    /** Starts a node with keys and values in turn. */
    RealNode(Group group, Map<String, String> given, String... keys) {
        Map<String, String> all = new HashMap<>(given);
        all.put("mpreg.transport.tcp", "127.0.0.1:0");
        for (int i = 0; i < keys.length; i += 2) {
            all.put(keys[i], keys[i + 1]);
        }
        configuration =
                NodeConfiguration.read(key -> Optional.ofNullable(all.get(key)), all.keySet());
        node =
                group == null
                        ? LocalNode.start(
                                configuration.node(), platform, new NodeStores(new MemoryStore()))
                        : LocalNode.start(configuration.node(), platform, group);
    }

    static Thread daemon(Runnable task) {
        Thread thread = CompletableFuture.supplyAsync(() -> new Thread(task), MAKER).join();
        thread.setDaemon(true);
        return thread;
    }

    /** Makes it the node of this JVM. */
    RealNode publish() {
        NodeRegistry.publish(node);
        return this;
    }

    /** Offers it to applications with their own API classes. */
    BridgePublication bridge() {
        return BridgePublication.publish(node);
    }

    /** Returns another application's client. */
    MpregClient client() {
        return node.client("other", Codecs.plain());
    }

    URI url() {
        if (server == null) {
            server =
                    new TcpServer(
                            configuration.tcp(),
                            platform,
                            new TcpServer.Ports(
                                    new Sessions(), null, null, null, chain -> User.ANONYMOUS));
        }
        return URI.create(
                "tcp://127.0.0.1:" + server.redirect(Purpose.CLIENT, User.ANONYMOUS).port());
    }

    @Override
    public void close() {
        NodeRegistry.withdraw(node);
        if (server != null) {
            server.close();
        }
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    private final class Sessions implements SessionPort {
        @Override
        public SocketSettings settings() {
            return configuration.socket();
        }

        @Override
        public FrameReceiver open(Peer peer, Channel channel) {
            return node.sessions()
                    .open(
                            new Caller("tcp", "", Set.of(), Caller.Origin.REMOTE),
                            channel,
                            Dialect.BINARY);
        }

        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public Set<String> listedRoles() {
            return Set.of();
        }

        @Override
        public void refused(String address, User user, String cause) {}
    }
}
