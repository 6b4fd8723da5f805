package io.mpreg.bench.stream;

import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.bench.peer.KafkaServer;
import io.mpreg.bench.peer.NatsServer;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.peer.PeerProcess;
import io.mpreg.bench.peer.RabbitServer;
import io.mpreg.bench.queue.MpregBroker;
import io.mpreg.bench.queue.SendLoop;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.bench.stream.MeasuredStream.Sizes;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Starts the servers of one measurement; stops them in reverse order, and removes their data. */
final class StreamSubjects implements AutoCloseable {
    /** The choices of the setting {@code ways}. The subjects of the first always take part. */
    static final List<String> WAYS = List.of("websocket", "unforced", "tcp", "keyed", "share");

    private static final String FORCED = "forced before it is confirmed";
    private static final String WRITTEN = "written, and left to the operating system";
    private static final String RABBIT_ADAPTERS = "io.mpreg.bench.stream.rabbitmq";
    private static final int RABBIT_PORT = 15_552;

    private final Path root;
    private final Servers servers;
    private final Lines lines;
    private final Sizes sizes;
    private final int inFlight;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<StreamSubject> subjects = new ArrayList<>();

    private final List<String> ways;

    /** Prepares the subjects of some {@link #WAYS}, beside the plain ones. */
    StreamSubjects(Path root, Lines lines, Sizes sizes, int inFlight, List<String> ways) {
        this.ways = ways;
        this.root = root;
        this.servers = new Servers(root);
        this.lines = lines;
        this.sizes = sizes;
        this.inFlight = inFlight;
    }

    List<StreamSubject> all() {
        return List.copyOf(subjects);
    }

    /** Adds the streams of MPREG, all on one server. */
    void mpreg(NodeSpec spec) throws Exception {
        lines.progress("starting " + spec.product().label());
        open.push(() -> servers.wipe(spec));
        RunningNode node = servers.start(spec);
        open.push(() -> servers.stop(node));
        add(
                StreamSubject.MPREG,
                Map.of("durability", FORCED),
                new NodeStream(spec.webSocket(), sizes));
        for (String way : List.of("unforced", "tcp", "keyed")) {
            if (ways.contains(way)) {
                boolean forced = !way.equals("unforced");
                add(
                        StreamSubject.MPREG + "-" + way,
                        Map.of("durability", forced ? FORCED : WRITTEN),
                        new NodeStream(
                                way.equals("tcp") ? spec.tcp().orElseThrow() : spec.webSocket(),
                                QueueSpec.builder(way)
                                        .durability(forced ? Durability.DISK : Durability.OS),
                                sizes,
                                way.equals("keyed")));
            }
        }
    }

    /** Returns the traffic of the workload {@code queue}, at a node that runs. */
    SendLoop ordinaryQueue(NodeSpec spec) {
        RemoteMpregClient sender = keep(MpregClients.connect(RemoteOptions.to(spec.webSocket())));
        RemoteMpregClient receiver = keep(MpregClients.connect(RemoteOptions.to(spec.webSocket())));
        AtomicLong acknowledged = new AtomicLong();
        return new SendLoop(
                new MpregBroker(sender.queues(), receiver.queues(), sizes.bytes(), acknowledged),
                acknowledged,
                inFlight);
    }

    /** Adds the topics of one broker. */
    void kafka() throws Exception {
        PeerLibrary library = new PeerLibrary(root, "kafka");
        Optional<ClassLoader> jars = library.load();
        if (jars.isEmpty()) {
            lines.skipped("kafka", "it cannot be fetched with Maven");
            return;
        }
        lines.progress("starting kafka");
        KafkaServer server = keep(KafkaServer.start(jars.get(), folder("kafka")));
        KafkaClasses kafka = new KafkaClasses(jars.get(), server.address());
        for (KafkaTopic.Kind kind : KafkaTopic.Kind.values()) {
            String way = kind.name().toLowerCase(Locale.ROOT);
            boolean forced = kind == KafkaTopic.Kind.FORCED;
            if (kind == KafkaTopic.Kind.PLAIN || forced || ways.contains(way)) {
                String name = kind == KafkaTopic.Kind.PLAIN ? "kafka" : "kafka-" + way;
                addPeer(
                        name,
                        library.version(),
                        forced ? FORCED : WRITTEN,
                        new KafkaTopic(kafka, name, kind, sizes));
            }
        }
    }

    /** Adds JetStream twice, with and without a force for every message. */
    void jetStream() throws Exception {
        Optional<Path> binary = NatsServer.binary();
        if (binary.isEmpty()) {
            lines.skipped("nats", "not installed");
            return;
        }
        lines.progress("starting nats");
        for (boolean forced : List.of(false, true)) {
            String name = forced ? "nats-forced" : "nats";
            NatsServer server;
            try {
                server = keep(NatsServer.withStreams(binary.get(), folder(name), forced));
            } catch (IOException e) {
                lines.skipped(name, "this version of nats-server does not start that way");
                continue;
            }
            addPeer(
                    name,
                    PeerProcess.version(binary.get()),
                    forced ? FORCED : "written, forced every two minutes",
                    new NatsStream(server.url(), sizes));
        }
    }

    /** Adds a stream of RabbitMQ, which has no forced form. */
    void rabbitMq() throws Exception {
        Optional<Path> binary = RabbitServer.binary();
        if (binary.isEmpty()) {
            lines.skipped("rabbitmq", "no rabbitmq-server on the PATH");
            return;
        }
        Optional<ClassLoader> client =
                new PeerLibrary(root, "rabbitmq-stream").load(RABBIT_ADAPTERS);
        if (client.isEmpty()) {
            lines.skipped("rabbitmq", "its client cannot be fetched with Maven");
            return;
        }
        lines.progress("starting rabbitmq");
        int port = Servers.freePort(RABBIT_PORT);
        RabbitServer server =
                keep(RabbitServer.withStreams(binary.get(), folder("rabbitmq"), port));
        addPeer(
                "rabbitmq",
                server.version(),
                WRITTEN,
                client.get()
                        .loadClass(RABBIT_ADAPTERS + ".RabbitStream")
                        .asSubclass(MeasuredStream.class)
                        .getConstructor(int.class, Sizes.class)
                        .newInstance(port, sizes));
    }

    private Path folder(String peer) throws IOException {
        open.push(() -> servers.fresh("stream-" + peer));
        return servers.fresh("stream-" + peer);
    }

    private void addPeer(String name, String version, String durability, MeasuredStream stream)
            throws Exception {
        add(name, new PeerFacts(version, durability, true).with(Map.of()), stream);
    }

    private void add(String name, Map<String, Object> facts, MeasuredStream stream)
            throws Exception {
        subjects.add(keep(new StreamSubject(name, facts, stream, inFlight)));
    }

    private <T extends AutoCloseable> T keep(T resource) {
        open.push(resource);
        return resource;
    }

    /* Gigabytes of data must go even if a client fails to close. */
    @Override
    public void close() throws Exception {
        if (!open.isEmpty()) {
            try (AutoCloseable others = this) {
                open.pop().close();
            }
        }
    }
}
