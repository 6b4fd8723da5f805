package io.mpreg.jcache;

import static org.awaitility.Awaitility.await;

import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Member;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** A cluster whose members pass their messages in memory. The first is the node of this JVM. */
final class ThreeNodes implements AutoCloseable {
    private final List<RealNode> nodes = new ArrayList<>();
    private final List<Port> ports = new CopyOnWriteArrayList<>();

    private final List<Port> started = new ArrayList<>();
    private final Path data;

    /** The deliveries that wait while round trips are counted; guarded by the ports. */
    private List<Runnable> delayed;

    ThreeNodes(Path data) {
        this.data = data;
        IntStream.range(0, 3).forEach(index -> nodes.add(start(index)));
        nodes.get(0).publish();
        connect();
    }

    private RealNode start(int index, String... keys) {
        String id = "n" + index;
        Port port = new Port(new Member(id, started.size() + 1));
        started.add(port);
        return new RealNode(
                port,
                Map.of("mpreg.node.id", id, "mpreg.node.data-dir", data.resolve(id).toString()),
                keys);
    }

    /** Starts the first node anew; it meets the others only at {@link #connect}. */
    void restartApart(String... keys) {
        nodes.get(0).close();
        nodes.set(0, start(0, keys).publish());
    }

    void connect() {
        synchronized (ports) {
            started.stream()
                    .filter(port -> !port.inbox.isShutdown() && !ports.contains(port))
                    .forEach(ports::add);
            announce();
        }
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(
                        () ->
                                nodes.stream()
                                        .noneMatch(
                                                node -> node.client().transactions().isJoining()));
    }

    private void announce() {
        List<Member> view = ports.stream().map(Port::self).toList();
        for (Port port : ports) {
            port.inbox.execute(
                    () -> {
                        port.joined = true;
                        port.listener.view(view, false);
                    });
        }
    }

    /** Returns the URI of a manager: in the node's JVM for the first node, and else by TCP. */
    URI uri(int index) {
        return index == 0 ? URI.create("mpreg:local") : nodes.get(index).url();
    }

    /**
     * Runs an action while the members' messages travel in waves, and returns half the number of
     * waves.
     */
    int roundTrips(Runnable action) {
        deliver(new ArrayList<>());
        AtomicInteger waves = new AtomicInteger();
        CompletableFuture<Void> running =
                CompletableFuture.runAsync(action, task -> RealNode.daemon(task).start());
        try {
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(50))
                    .until(
                            () -> {
                                waves.addAndGet(deliver(new ArrayList<>()) ? 1 : 0);
                                return running.isDone();
                            });
        } finally {
            deliver(null);
        }
        running.join();
        return waves.get() / 2;
    }

    private boolean deliver(List<Runnable> next) {
        synchronized (ports) {
            List<Runnable> due = delayed == null ? List.of() : delayed;
            delayed = next;
            due.forEach(Runnable::run);
            return !due.isEmpty();
        }
    }

    RealNode node(int index) {
        return nodes.get(index);
    }

    @Override
    public void close() {
        nodes.parallelStream().forEach(RealNode::close);
    }

    private final class Port implements Group {
        private final Member self;
        private final ExecutorService inbox = Executors.newSingleThreadExecutor(RealNode::daemon);
        private final ExecutorService workers = Executors.newCachedThreadPool(RealNode::daemon);
        private volatile Listener listener;
        private volatile boolean joined;

        Port(Member self) {
            this.self = self;
        }

        @Override
        public Member self() {
            return self;
        }

        @Override
        public String url() {
            return "ws://127.0.0.1/" + self.node();
        }

        @Override
        public Executor workers() {
            return workers;
        }

        @Override
        public Discovery discovery() {
            return new Discovery(joined, joined, 3, List.of(), false, false);
        }

        @Override
        public void start(Listener given) {
            listener = given;
        }

        @Override
        public void send(Member to, byte[] message, int length, Runnable done) {
            synchronized (ports) {
                ports.stream()
                        .filter(port -> port.self.equals(to))
                        .<Runnable>map(
                                port ->
                                        () ->
                                                port.inbox.execute(
                                                        () ->
                                                                port.listener.receive(
                                                                        self, message, 0, length)))
                        .forEach(delayed == null ? Runnable::run : delayed::add);
            }
            done.run();
        }

        @Override
        public void close() {
            synchronized (ports) {
                ports.remove(this);
                announce();
            }
            inbox.shutdown();
        }
    }
}
