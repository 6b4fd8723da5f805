package io.mpreg.network.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.config.NodeConfiguration;
import io.mpreg.ejb.cluster.Dialler;
import io.mpreg.ejb.cluster.DiallerPolicy;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.executor.ServerPlatform;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** Fabrics in one JVM, configured by their keys and connected over loopback. */
final class FabricNodes implements AutoCloseable {
    final List<Thread> threads = Collections.synchronizedList(new ArrayList<>());
    private final List<Node> nodes = new ArrayList<>();
    private final List<LoopbackEndpoint> endpoints = new ArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Logger log = Logger.getLogger("io.mpreg.network.fabric");
    private final Handler handler =
            new Handler() {
                @Override
                public void publish(LogRecord line) {
                    if (line.getLevel().equals(Level.WARNING)) {
                        warnings.add(new SimpleFormatter().formatMessage(line));
                    }
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };

    // These apply to the nodes that start next.
    ServerSocketFactory sockets = ServerSocketFactory.getDefault();
    BiConsumer<Node, Platform> engine = (node, platform) -> node.fabric.group().start(node);
    Clock clock = Clock.system();
    volatile Object dataSource = "not bound yet";

    FabricNodes() {
        log.addHandler(handler);
    }

    LoopbackEndpoint endpoint() throws IOException {
        LoopbackEndpoint endpoint = new LoopbackEndpoint(sockets);
        endpoints.add(endpoint);
        return endpoint;
    }

    /**
     * Starts a node with settings such as {@code seeds=...}; short keys are below {@code
     * mpreg.cluster}.
     */
    Node start(String id, String... settings) throws IOException {
        return start(endpoint(), id, settings);
    }

    Node start(LoopbackEndpoint endpoint, String id, String... settings) {
        Map<String, String> values =
                new HashMap<>(Map.of("mpreg.node.id", id, "mpreg.cluster.url", endpoint.url()));
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            values.put(
                    pair[0].startsWith("mpreg.") ? pair[0] : "mpreg.cluster." + pair[0], pair[1]);
        }
        NodeConfiguration read =
                NodeConfiguration.read(key -> Optional.ofNullable(values.get(key)));
        ServerPlatform platform =
                new ServerPlatform(
                        read.workers(),
                        work -> {
                            Thread thread = new Thread(work, "managed-" + id);
                            thread.setDaemon(true);
                            threads.add(thread);
                            return thread;
                        });
        try {
            Node node =
                    new Node(
                            endpoint,
                            platform,
                            new Fabric(
                                    read.fabric(),
                                    read.node().identity(),
                                    read.socket().secured(),
                                    read.tcp().isOn(),
                                    platform.platform().with(clock),
                                    new DiallerPolicy(new Dialler()),
                                    name -> dataSource));
            nodes.add(node);
            engine.accept(node, platform.platform());
            endpoint.serve(node.fabric);
            return node;
        } catch (RuntimeException e) {
            platform.close();
            throw e;
        }
    }

    List<String> warnings(String part) {
        return warnings.stream().filter(line -> line.contains(part)).toList();
    }

    void awaitWarning(String part) {
        eventually(() -> assertThat(warnings).anyMatch(line -> line.contains(part)));
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(assertion);
    }

    /** Waits until these nodes, and no others, have one view. */
    static void awaitView(Node... members) {
        eventually(
                () -> {
                    List<Member> view = members[0].view;
                    assertThat(view)
                            .containsExactlyInAnyOrderElementsOf(
                                    Stream.of(members).map(Node::self).toList());
                    assertThat(members)
                            .allSatisfy(member -> assertThat(member.view).isEqualTo(view));
                });
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(Node::stop);
        for (LoopbackEndpoint endpoint : endpoints) {
            endpoint.close();
        }
        log.removeHandler(handler);
    }

    /** A node that records views and numbered messages. */
    static final class Node implements Group.Listener {
        final LoopbackEndpoint endpoint;
        final Fabric fabric;
        final List<List<Member>> views = new CopyOnWriteArrayList<>();
        final Collection<Integer> received = new java.util.concurrent.ConcurrentLinkedQueue<>();
        private final ServerPlatform platform;
        volatile List<Member> view = List.of();
        volatile boolean merged;

        Node(LoopbackEndpoint endpoint, ServerPlatform platform, Fabric fabric) {
            this.endpoint = endpoint;
            this.platform = platform;
            this.fabric = fabric;
        }

        Member self() {
            return fabric.group().self();
        }

        String asSeed() {
            return "seeds=" + endpoint.url();
        }

        long count(String name) {
            Map<String, LongSupplier> all = new HashMap<>();
            fabric.counters().register(all::put);
            return all.get("cluster.fabric." + name).getAsLong();
        }

        CompletableFuture<Void> send(Node to, int number, int bytes) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            fabric.group()
                    .send(
                            to.self(),
                            ByteBuffer.allocate(bytes + 1).putInt(number).array(),
                            bytes,
                            () -> done.complete(null));
            return done;
        }

        void sendAll(Node to, int from, int end, int bytes) throws Exception {
            for (int i = from; i < end; i++) {
                send(to, i, bytes).get(1, TimeUnit.MINUTES);
            }
        }

        void awaitReceived(int count) {
            eventually(
                    () ->
                            assertThat(List.copyOf(received))
                                    .isEqualTo(IntStream.range(0, count).boxed().toList()));
        }

        @Override
        public void view(List<Member> members, boolean isMerge) {
            merged |= isMerge;
            views.add(members);
            view = members;
        }

        @Override
        public void receive(Member from, byte[] bytes, int offset, int length) {
            received.add(ByteBuffer.wrap(bytes, offset, length).getInt());
        }

        /** Ends the node without a word to the others. */
        void kill() {
            endpoint.serve(null);
            endpoint.mute();
            stop();
            endpoint.dropConnections();
            endpoint.unmute();
        }

        void stop() {
            fabric.close();
            platform.close();
        }
    }
}
