package io.mpreg.client;

import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.node.SimulatedFederation;
import io.mpreg.engine.node.SimulatedNodes;
import io.mpreg.engine.queue.MemoryStore;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.system.NodeStores;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.engine.transport.spi.Channel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The nodes behind a recording, on virtual time and without threads. Clients connect to node {@code
 * a}.
 *
 * @param step the time that passes after each request
 * @param cluster the members, if the node is in a cluster
 */
record RecordedNodes(
        LocalNode node,
        VirtualTime time,
        Duration step,
        Optional<SimulatedNodes> cluster,
        Runnable stop)
        implements AutoCloseable {

    /** Starts a node without a cluster, from settings of the form {@code key=value}. */
    static RecordedNodes alone(List<String> settings) {
        Map<String, String> keys = new HashMap<>();
        keys.put("mpreg.node.id", "a");
        keys.put("mpreg.node.cluster", "lab");
        keys.put("mpreg.node.data-dir", "unused");
        settings.forEach(line -> keys.put(line.split("=", 2)[0], line.split("=", 2)[1]));
        VirtualTime time = new VirtualTime();
        LocalNode node =
                LocalNode.start(
                        ConfigKeys.read(keys).node(),
                        new Platform(
                                time,
                                time,
                                task -> time.schedule(Duration.ZERO, task),
                                Thread::new),
                        new NodeStores(new MemoryStore(), Optional.empty(), Optional.empty()));
        return new RecordedNodes(node, time, Duration.ofMillis(10), Optional.empty(), node::close);
    }

    /** Starts the members a, b and c. */
    static RecordedNodes clustered() {
        SimulatedNodes nodes =
                new SimulatedNodes(1, Path.of("unused")).inMemory().start("a", "b", "c");
        return new RecordedNodes(
                nodes.node("a"),
                nodes.network().time(),
                Duration.ofMillis(500),
                Optional.of(nodes),
                nodes::close);
    }

    /** Starts the clusters a, b and c in a row. The link of a to cluster d never connects. */
    static RecordedNodes federated() {
        SimulatedFederation nodes = new SimulatedFederation(1);
        nodes.start("c", SimulatedFederation.linked("b"));
        nodes.start("b", SimulatedFederation.linked("a c"));
        nodes.start("a", SimulatedFederation.linked("b d"));
        nodes.advance(10_000);
        return new RecordedNodes(
                nodes.node("a"),
                nodes.time(),
                Duration.ofMillis(100),
                Optional.empty(),
                nodes::close);
    }

    /** Opens a JSON session whose frames go to a receiver. */
    Session connect(String user, Set<String> roles, Consumer<byte[]> receiver) {
        AtomicReference<Session> session = new AtomicReference<>();
        Channel channel =
                new Channel() {
                    @Override
                    public void send(byte[] frame, Sent sent) {
                        receiver.accept(frame);
                        sent.sent();
                    }

                    @Override
                    public void ping() {
                        time.schedule(Duration.ZERO, () -> session.get().pong());
                    }

                    @Override
                    public void close(int code, String reason) {}
                };
        session.set(
                node.sessions()
                        .open(new Caller("test", user, roles, Caller.Origin.REMOTE), channel));
        return session.get();
    }

    /** Lets the nodes work on what they have got. */
    void settle() {
        time.advance(step);
    }

    @Override
    public void close() {
        stop.run();
    }
}
