package io.mpreg.jms;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.client.ConnectorClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.link.BatchFraming;
import io.mpreg.client.link.Connector;
import io.mpreg.client.link.Link;
import io.mpreg.config.NodeConfiguration;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import io.mpreg.engine.transport.spi.Channel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A node in this process, on real threads and the real clock, which the blocking calls and the time
 * stamps of Jakarta Messaging need.
 */
public final class RunningNode implements AutoCloseable {

    private static final String DATA_DIR = "mpreg.node.data-dir";

    private final ExecutorService workers = Executors.newCachedThreadPool(RunningNode::daemon);
    private final ThreadTimers timers = new ThreadTimers(RunningNode::daemon);
    private final Map<String, String> keys = new HashMap<>(Map.of("mpreg.node.id", "test"));
    private final Set<Wire> wires = ConcurrentHashMap.newKeySet();
    private volatile LocalNode node;

    private RunningNode(Map<String, String> configuration) {
        keys.putAll(configuration);
        node = open();
    }

    /** Starts a node with the test kit's store, which has no files. */
    public static RunningNode start() {
        return start(Map.of());
    }

    /** Starts a node that keeps its data in a folder. */
    public static RunningNode start(Path folder) {
        return start(Map.of(DATA_DIR, folder.toString()));
    }

    /** Starts a node with some keys of the configuration. */
    public static RunningNode start(Map<String, String> configuration) {
        return new RunningNode(configuration);
    }

    /** Returns the node, until it restarts. */
    public LocalNode node() {
        return node;
    }

    /** Returns the threads and the clock of the node. */
    public Platform platform() {
        return new Platform(Clock.system(), timers, workers, RunningNode::daemon);
    }

    private LocalNode open() {
        Platform platform = platform();
        var settings =
                NodeConfiguration.read(key -> Optional.ofNullable(keys.get(key)), keys.keySet())
                        .node();
        return keys.containsKey(DATA_DIR)
                ? LocalNode.start(settings, platform)
                : LocalNode.start(settings, platform, new NodeStores(new MemoryStore()));
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    /** Returns a client that calls the node directly, until the node restarts. */
    public MpregClient client(String application) {
        return node.client(application, Codecs.plain());
    }

    /** Returns a client that speaks the binary protocol, and reconnects. */
    public RemoteMpregClient remote(String application) {
        return ConnectorClients.over(new WireConnector(application), application);
    }

    /** Ends the connections of all remote clients. */
    public void breakLinks() {
        Set.copyOf(wires).forEach(Wire::close);
    }

    /** Stops the node in order, and starts it again. */
    public void restart() {
        node.close();
        breakLinks();
        node = open();
    }

    @Override
    public void close() {
        node.close();
        timers.close();
        workers.shutdownNow();
    }

    private final class WireConnector implements Connector {
        private final String application;

        WireConnector(String application) {
            this.application = application;
        }

        @Override
        public CompletionStage<Link> open(Link.Inbound inbound) {
            try {
                Wire wire = new Wire(application, inbound);
                wires.add(wire);
                return CompletableFuture.completedFuture(wire);
            } catch (RuntimeException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public Attachment attachment() {
            return Attachment.REMOTE;
        }

        @Override
        public String target() {
            return "the test's node";
        }
    }

    /** A connection without a network. */
    private final class Wire implements Link {
        private final Link.Inbound inbound;
        private final Session session;

        Wire(String application, Link.Inbound inbound) {
            this.inbound = inbound;
            Channel channel =
                    new Channel() {
                        @Override
                        public void send(byte[] frame, Sent sent) {
                            inbound.binary(frame);
                            sent.sent();
                        }

                        @Override
                        public void close(int code, String reason) {
                            inbound.closed(reason);
                        }
                    };
            Caller caller = new Caller(application, "", Set.of(), Caller.Origin.REMOTE);
            session = node.sessions().open(caller, channel, Dialect.BINARY);
        }

        @Override
        public boolean isBinary() {
            return true;
        }

        @Override
        public void send(byte[] message) {
            session.frame(BatchFraming.BINARY.lone(message));
        }

        @Override
        public void close() {
            if (wires.remove(this)) {
                session.closed("closed");
                inbound.closed("closed");
            }
        }
    }
}
