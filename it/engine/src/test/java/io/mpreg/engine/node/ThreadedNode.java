package io.mpreg.engine.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A whole node on real threads and files, with direct clients, bridged clients and wire peers. */
public final class ThreadedNode implements AutoCloseable {

    public final LocalNode node;
    final Platform platform;

    /** The time of a {@link #secured} node; the others run on the system's clock. */
    final VirtualTime time = new VirtualTime();

    // The clients of a node from withClients.
    public MpregClient direct;
    public RemoteMpregClient bridged;

    private final ServerPlatform threads =
            new ServerPlatform(WorkerSettings.defaults(), Thread::new);
    private final List<RemoteMpregClient> clients = new ArrayList<>();
    private final List<WirePeer> peers = new ArrayList<>();

    public ThreadedNode(Path data) {
        this(data, settings -> settings);
    }

    ThreadedNode(Path data, UnaryOperator<NodeSettings> change) {
        this(change.apply(NodeSettings.defaults(new NodeIdentity("wire", "lab"), data)), false);
    }

    private ThreadedNode(NodeSettings settings, boolean virtualTime) {
        platform =
                virtualTime
                        ? new Platform(time, time, threads.platform().workers(), Thread::new)
                        : threads.platform();
        node = LocalNode.start(settings, platform);
    }

    public static ThreadedNode withClients(Path data) {
        return withClients(data, settings -> settings);
    }

    /** Starts a node with the two kinds of Java clients that a server has: direct and bridged. */
    public static ThreadedNode withClients(Path data, UnaryOperator<NodeSettings> change) {
        ThreadedNode started =
                new ThreadedNode(
                        change.apply(NodeSettings.defaults(new NodeIdentity("n", "c"), data)),
                        false);
        started.direct = started.application("direct");
        started.bridged =
                started.bridge(
                        "bridged", new ApplicationCodec.Unbound(Codecs.plain()), started.node);
        return started;
    }

    /**
     * Starts a secured node from rules, and from {@code key=value} lines without {@code mpreg.}.
     */
    static ThreadedNode secured(Path data, String... lines) {
        Map<String, String> keys = new HashMap<>();
        keys.put("mpreg.node.data-dir", data.toString());
        keys.put("mpreg.transport.secured", "true");
        // Tests of rights restart often, and each start reads the journal files to their end.
        keys.put("mpreg.journal.segment-size", "2MiB");
        for (int i = 0; i < lines.length; i++) {
            String[] parts = lines[i].split("=", 2);
            keys.put(
                    "mpreg." + (parts.length == 2 ? parts[0] : "security.rule.r" + i),
                    parts[parts.length - 1]);
        }
        return new ThreadedNode(ConfigKeys.read(keys).node(), true);
    }

    MpregClient application(String name) {
        return node.client(name, Codecs.plain());
    }

    /** Returns a new client that speaks the protocol through the bridge. */
    public RemoteMpregClient client() {
        return client(frame -> frame);
    }

    /** Returns a bridged client whose frames are rewritten before the node reads them. */
    public RemoteMpregClient client(UnaryOperator<String> rewrite) {
        return client(
                "test",
                new ApplicationCodec.Unbound(Codecs.plain()),
                inbound -> {
                    Consumer<byte[]> session = node.connect("test", inbound);
                    return frame ->
                            session.accept(rewrite.apply(new String(frame, UTF_8)).getBytes(UTF_8));
                });
    }

    /**
     * Returns a bridged client whose session a function opens, as {@link MpregNode#connect} does.
     */
    RemoteMpregClient client(
            String application, ApplicationCodec codec, UnaryOperator<Consumer<byte[]>> sessions) {
        return bridge(application, codec, new Intercepted(node, sessions));
    }

    private RemoteMpregClient bridge(String application, ApplicationCodec codec, MpregNode target) {
        try (BridgePublication bridge = BridgePublication.publish(target)) {
            RemoteMpregClient client = MpregClients.bridge(application, codec, ClientThreads.own());
            clients.add(client);
            // Connected, so that the bridge is needed no more.
            client.node();
            return client;
        }
    }

    static Caller user(String name, String... roles) {
        return new Caller("ws 127.0.0.1:1", name, Set.of(roles), Caller.Origin.REMOTE);
    }

    /** Opens a connection of an anonymous remote client. */
    WirePeer peer() {
        return connect(new Caller("peer", "", Set.of(), Caller.Origin.REMOTE));
    }

    WirePeer connect(String name, String... roles) {
        return connect(user(name, roles));
    }

    private WirePeer connect(Caller caller) {
        WirePeer peer = new WirePeer();
        peer.open(node.sessions().open(caller, peer));
        peers.add(peer);
        return peer;
    }

    /** Ends the connections of a test, and checks that each request of them had its one reply. */
    void rest() {
        peers.forEach(WirePeer::finish);
        peers.clear();
    }

    Object metric(String name) {
        return node.monitor().client().metrics().get(name);
    }

    /** Runs lines of the form {@code ok|<code> <operation> [<fields>]}. */
    static void expect(WirePeer peer, String script) {
        script.lines()
                .forEach(
                        line -> {
                            String[] parts = (line + " ").split(" ", 3);
                            Map<String, Object> reply =
                                    peer.reply(peer.ask(parts[1], parts[2].strip()));
                            assertThat(reply.getOrDefault("code", "MPREG-ok"))
                                    .as("%s: %s", line, reply)
                                    .isEqualTo("MPREG-" + parts[0]);
                        });
    }

    @Override
    public void close() {
        clients.forEach(RemoteMpregClient::close);
        node.close();
        threads.close();
    }

    private record Intercepted(LocalNode node, UnaryOperator<Consumer<byte[]>> sessions)
            implements MpregNode {

        @Override
        public NodeInfo info() {
            return node.info();
        }

        @Override
        public MpregClient client(String application, ValueCodec codec) {
            return node.client(application, codec);
        }

        @Override
        public MpregClient client(String application, ValueCodec codec, Executor context) {
            return node.client(application, codec, context);
        }

        @Override
        public Consumer<byte[]> connect(String application, Consumer<byte[]> inbound) {
            return sessions.apply(inbound);
        }
    }
}
