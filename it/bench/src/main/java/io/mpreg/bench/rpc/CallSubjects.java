package io.mpreg.bench.rpc;

import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.bench.Options;
import io.mpreg.bench.Variant;
import io.mpreg.bench.peer.NatsServer;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerProcess;
import io.mpreg.bench.peer.RabbitServer;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import io.nats.client.Nats;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The systems of one measurement, each with a provider and a caller. */
final class CallSubjects implements AutoCloseable {

    private static final String FUNCTION = "bench.echo";
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Options options;
    private final Lines lines;
    private final int bytes;
    private final List<CallSubject> subjects = new ArrayList<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /** Prepares for arguments and results of the given length. */
    CallSubjects(Options options, Lines lines, int bytes) {
        this.options = options;
        this.lines = lines;
        this.bytes = bytes;
    }

    List<CallSubject> subjects() {
        return List.copyOf(subjects);
    }

    void mpreg(Variant way, NodeSpec node) {
        mpreg(way.toString(), FUNCTION + way.ordinal(), way.url(node), way.url(node));
    }

    void mpreg(String name, String function, String callerUrl, String providerUrl) {
        // A text in JSON has two quotes around it.
        String text = "x".repeat(Math.max(0, bytes - 2));
        RemoteMpregClient provider = connect(providerUrl, "provider");
        RemoteMpregClient caller = connect(callerUrl, "caller");
        provider.rpc()
                .register(
                        FunctionSpec.named(function).concurrency(1000), call -> call.args().get(0));
        subjects.add(new CallSubject(name, Map.of(), () -> caller.rpc().callAsync(function, text)));
    }

    private RemoteMpregClient connect(String url, String application) {
        RemoteMpregClient client =
                MpregClients.connect(RemoteOptions.to(url).application(application));
        open.push(client);
        return client;
    }

    void nats() throws Exception {
        Optional<Path> binary = NatsServer.binary();
        if (!takesPart("nats", binary.isPresent(), "no nats-server on the PATH")) {
            return;
        }
        NatsServer server = NatsServer.start(binary.orElseThrow());
        open.push(server);
        Connection answering = Nats.connect(server.url());
        open.push(answering);
        Connection asking = Nats.connect(server.url());
        open.push(asking);
        Dispatcher echo =
                answering.createDispatcher(m -> answering.publish(m.getReplyTo(), m.getData()));
        echo.subscribe(FUNCTION);
        answering.flush(PATIENCE);
        byte[] raw = "x".repeat(bytes).getBytes(StandardCharsets.US_ASCII);
        subjects.add(
                new CallSubject(
                        "nats",
                        PeerFacts.server(PeerProcess.version(binary.orElseThrow()))
                                .with(Map.of("client", "jnats, request/reply")),
                        () -> asking.request(FUNCTION, raw)));
    }

    void vertx(Path root) throws Exception {
        embedded("vertx", options.measures("vertx") ? CallPeer.vertx(root) : Optional.empty());
    }

    private void embedded(String name, Optional<CallPeer> found) throws Exception {
        if (takesPart(name, found.isPresent(), "its jars cannot be fetched with Maven")) {
            CallPeer peer = found.orElseThrow();
            peer.start(bytes);
            open.push(peer);
            subjects.add(new CallSubject(name, peer.settings(), peer::call));
        }
    }

    void rabbitMq(Path root, Path folder) throws Exception {
        Optional<Path> binary = RabbitServer.binary();
        if (!takesPart("rabbitmq", binary.isPresent(), "no rabbitmq-server on the PATH")) {
            return;
        }
        RabbitServer server = RabbitServer.start(binary.orElseThrow(), folder);
        open.push(server);
        Optional<CallPeer> found = CallPeer.rabbitMq(root, server.port());
        if (takesPart("rabbitmq", found.isPresent(), "its client cannot be fetched with Maven")) {
            CallPeer rabbit = found.orElseThrow();
            rabbit.start(bytes);
            open.push(rabbit);
            subjects.add(
                    new CallSubject(
                            "rabbitmq",
                            PeerFacts.server(server.version()).with(rabbit.settings()),
                            rabbit::call));
        }
    }

    private boolean takesPart(String peer, boolean isThere, String otherwise) {
        boolean wanted = options.measures(peer);
        if (wanted && !isThere) {
            lines.skipped(peer, otherwise);
        }
        return wanted && isThere;
    }

    @Override
    public void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }
}
