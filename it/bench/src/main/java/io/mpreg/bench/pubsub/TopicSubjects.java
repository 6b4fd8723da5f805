package io.mpreg.bench.pubsub;

import io.mpreg.bench.Options;
import io.mpreg.bench.Variant;
import io.mpreg.bench.peer.NatsServer;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerProcess;
import io.mpreg.bench.peer.RabbitServer;
import io.mpreg.bench.peer.RedisServer;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Servers;
import io.nats.client.Nats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The brokers of one measurement, each with a publisher and subscribers. */
final class TopicSubjects implements AutoCloseable {

    private static final int EMBEDDED_PORT = 15_618;

    private final Options options;
    private final Lines lines;
    private final int bytes;
    private final int connections;
    private final int each;
    private final List<TopicSubject> contenders = new ArrayList<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /**
     * Prepares for messages of {@code bytes} bytes and {@code each} subscriptions on each
     * connection.
     */
    TopicSubjects(Options options, Lines lines, int bytes, int connections, int each) {
        this.options = options;
        this.lines = lines;
        this.bytes = bytes;
        this.connections = connections;
        this.each = each;
    }

    List<TopicSubject> contenders() {
        return List.copyOf(contenders);
    }

    void mpreg(Variant way, NodeSpec node) throws Exception {
        String url = way.url(node);
        add(
                way.toString(),
                Map.of(),
                tally ->
                        new MpregCarrier(
                                url,
                                url,
                                "bench" + way.ordinal(),
                                way.isConfirmed(),
                                bytes,
                                connections,
                                each,
                                tally));
    }

    /** Adds MPREG with the publisher on one node and the subscribers on that or another. */
    void mpreg(String name, String from, String to, String root) throws Exception {
        add(
                name,
                Map.of(),
                tally -> new MpregCarrier(from, to, root, true, bytes, connections, each, tally));
    }

    /** Adds NATS twice: with a minimal client and with its official Java client. */
    void nats() throws Exception {
        Optional<Path> binary = NatsServer.binary();
        boolean raw = takesPart("nats", binary.isPresent(), "no nats-server on the PATH");
        boolean whole = takesPart("jnats", binary.isPresent(), "no nats-server on the PATH");
        if (!raw && !whole) {
            return;
        }
        NatsServer server = NatsServer.start(binary.orElseThrow());
        open.push(server);
        if (raw) {
            add(
                    "nats",
                    facts(binary).with(Map.of("client", "raw, large buffers")),
                    tally -> new NatsCarrier(server.url(), bytes, connections, each, tally));
        }
        if (whole) {
            add(
                    "jnats",
                    facts(binary).with(Map.of("client", "jnats " + Nats.CLIENT_VERSION)),
                    tally ->
                            new NatsClientCarrier(
                                    server.url(),
                                    server.url(),
                                    "bench",
                                    bytes,
                                    connections,
                                    each,
                                    tally));
        }
    }

    void redis() throws Exception {
        Optional<Path> binary = RedisServer.binary();
        if (takesPart("redis", binary.isPresent(), "no redis-server on the PATH")) {
            RedisServer server = RedisServer.start(binary.orElseThrow());
            open.push(server);
            add(
                    "redis",
                    facts(binary).with(Map.of("client", "raw, large buffers")),
                    tally -> new RedisCarrier(server.port(), bytes, connections, each, tally));
        }
    }

    void artemis(Path root) throws Exception {
        fromMaven("artemis", () -> TopicPeer.artemis(root));
    }

    /** Adds a broker whose jars come from Maven. */
    void fromMaven(String name, Callable<Optional<TopicPeer>> load) throws Exception {
        Optional<TopicPeer> found = options.measures(name) ? load.call() : Optional.empty();
        if (takesPart(name, found.isPresent(), "its jars cannot be fetched with Maven")) {
            TopicPeer peer = found.orElseThrow();
            peer.start(Servers.freePort(EMBEDDED_PORT));
            open.push(peer);
            add(
                    name,
                    peer.settings(),
                    tally -> peer.carrier(bytes, connections, each, tally::received));
        }
    }

    void rabbitMq(Path root, Path folder) throws Exception {
        Optional<Path> binary = RabbitServer.binary();
        if (!takesPart("rabbitmq", binary.isPresent(), "no rabbitmq-server on the PATH")) {
            return;
        }
        Optional<TopicPeer> found = TopicPeer.rabbitMq(root);
        if (takesPart("rabbitmq", found.isPresent(), "its client cannot be fetched with Maven")) {
            RabbitServer server = RabbitServer.start(binary.orElseThrow(), folder);
            open.push(server);
            TopicPeer rabbit = found.orElseThrow();
            rabbit.start(server.port());
            add(
                    "rabbitmq",
                    PeerFacts.server(server.version()).with(rabbit.settings()),
                    tally -> rabbit.carrier(bytes, connections, each, tally::received));
        }
    }

    /** Adds NATS with its subscriber on a leaf node, and then on the publisher's server. */
    void natsLeaf(Path folder) throws Exception {
        Optional<Path> binary = NatsServer.binary();
        if (!takesPart("nats", binary.isPresent(), "no nats-server on the PATH")) {
            return;
        }
        String address = "127.0.0.1:" + Servers.freePort(EMBEDDED_PORT);
        NatsServer hub =
                NatsServer.configured(
                        binary.orElseThrow(),
                        Files.writeString(
                                folder.resolve("hub.conf"),
                                "leafnodes { listen: '" + address + "' }"));
        open.push(hub);
        NatsServer leaf =
                NatsServer.configured(
                        binary.orElseThrow(),
                        Files.writeString(
                                folder.resolve("leaf.conf"),
                                "leafnodes { remotes: [{url: 'nats://" + address + "'}] }"));
        open.push(leaf);
        Map<String, Object> settings =
                facts(binary)
                        .with(
                                Map.of(
                                        "link",
                                        "leaf node",
                                        "client",
                                        "jnats " + Nats.CLIENT_VERSION));
        add(
                "nats",
                settings,
                tally -> new NatsClientCarrier(hub.url(), leaf.url(), "far", bytes, 1, 1, tally));
        add(
                "nats",
                settings,
                tally -> new NatsClientCarrier(hub.url(), hub.url(), "near", bytes, 1, 1, tally));
    }

    /** Adds RabbitMQ with its subscriber behind a shovel, and then on the publisher's server. */
    void rabbitShovel(Path root, Path folder) throws Exception {
        Optional<Path> binary = RabbitServer.binary();
        if (!takesPart("rabbitmq", binary.isPresent(), "no rabbitmq-server on the PATH")) {
            return;
        }
        Optional<TopicPeer> found = TopicPeer.rabbitMq(root);
        if (takesPart("rabbitmq", found.isPresent(), "its client cannot be fetched with Maven")) {
            RabbitServer far =
                    RabbitServer.start(
                            binary.orElseThrow(), Files.createDirectories(folder.resolve("far")));
            open.push(far);
            RabbitServer near =
                    RabbitServer.withShovel(
                            binary.orElseThrow(),
                            Files.createDirectories(folder.resolve("near")),
                            far);
            open.push(near);
            TopicPeer rabbit = found.orElseThrow();
            rabbit.start(near.port());
            Map<String, Object> settings = PeerFacts.server(near.version()).with(rabbit.settings());
            settings.put("link", "shovel, no-ack");
            add(
                    "rabbitmq",
                    settings,
                    tally -> rabbit.carrierTo(far.port(), bytes, tally::received));
            add("rabbitmq", settings, tally -> rabbit.carrier(bytes, 1, 1, tally::received));
        }
    }

    private static PeerFacts facts(Optional<Path> binary) throws IOException {
        return PeerFacts.server(PeerProcess.version(binary.orElseThrow()));
    }

    private boolean takesPart(String peer, boolean isThere, String otherwise) {
        boolean wanted = options.measures(peer);
        if (wanted && !isThere) {
            lines.skipped(peer, otherwise);
        }
        return wanted && isThere;
    }

    private void add(String name, Map<String, Object> settings, Making making) throws Exception {
        DeliveryCounts tally = new DeliveryCounts(connections * each);
        Carrier carrier = making.with(tally);
        open.push(carrier);
        int window = options.number("window", 2048);
        contenders.add(
                new TopicSubject(name, new Flow(carrier, tally, window), settings, new Series()));
    }

    @Override
    public void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    /** A factory of carriers that count their deliveries. */
    private interface Making {
        Carrier with(DeliveryCounts tally) throws Exception;
    }
}
