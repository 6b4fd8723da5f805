package io.mpreg.bench.queue;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.bench.peer.NatsServer;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerProcess;
import io.mpreg.bench.peer.RabbitServer;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.local.EngineNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Starts the brokers of one measurement and stops them in reverse order. */
final class QueueSubjects implements AutoCloseable {

    private static final int PORT = 9480;
    private static final int NATS_ROUTE_PORT = 9590;
    private static final String FORCED = "forced before it is confirmed";

    private final Path root;
    private final Servers servers;

    private final Lines lines;
    private final int bytes;
    private final int inFlight;
    private final Path folder;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<QueueSubject> contenders = new ArrayList<>();

    QueueSubjects(Path root, Lines lines, int bytes, int inFlight) throws Exception {
        this.root = root;
        this.servers = new Servers(root);

        this.lines = lines;
        this.bytes = bytes;
        this.inFlight = inFlight;
        this.folder = servers.fresh("queue");
    }

    List<QueueSubject> contenders() {
        return contenders;
    }

    /** A node in this process. */
    void node() {
        EngineNode node = new EngineNode(folder.resolve("node"));
        open.push(node);
        addMpreg(
                QueueSubject.IN_VM,
                FORCED,
                acknowledged ->
                        new MpregBroker(
                                node.queues("sender"),
                                node.queues("receiver"),
                                bytes,
                                acknowledged));
    }

    /** A node on a server, with or without the way {@code http}. */
    void server(Product product, boolean http) throws Exception {
        lines.progress("starting " + product.label());
        Path place = servers.folder("queue-server");
        RunningNode node =
                servers.start(
                        new NodeSpec(
                                product,
                                "queue",
                                "a",
                                Servers.freePort(PORT),
                                place,
                                place.resolve("data"),
                                Map.of(),
                                Set.of(Application.MPREG)));
        open.push(() -> servers.stop(node));
        RemoteMpregClient sender = connect(node, "sender");
        RemoteMpregClient receiver = connect(node, "receiver");
        addMpreg(
                QueueSubject.SOCKET,
                FORCED,
                acknowledged ->
                        new MpregBroker(sender.queues(), receiver.queues(), bytes, acknowledged));
        addMpreg(
                QueueSubject.DEFAULTS,
                FORCED,
                n ->
                        new MpregBroker(
                                ConsumerSpec.of(QueueSubject.DEFAULTS),
                                sender.queues(),
                                receiver.queues(),
                                bytes,
                                n));
        if (http) {
            addMpreg(
                    QueueSubject.HTTP,
                    FORCED,
                    n -> new HttpWorkers(sender.queues(), node.spec().http(), bytes, n));
        }
    }

    /**
     * Adds a replicated queue for each way. The clients of {@code follower} know only such a node;
     * the others know it first, and must find the leader. Only {@code socket} raises the prefetch.
     */
    void cluster(String on, int size, int port, List<String> ways) throws Exception {
        List<RunningNode> nodes =
                servers.startCluster(
                        ClusterSpecs.of(
                                servers,
                                "queue",
                                on,
                                size,
                                port,
                                Map.of(),
                                Set.of(Application.MPREG)));
        addReplicated(nodes, size, ways);
    }

    /** Adds the way {@code pair}: a queue on two more servers, with a witness in this process. */
    void pair(String on, int port) throws Exception {
        DatabaseServer witness = DatabaseServer.start("h2", root, Servers.freePort(port));
        open.push(witness);
        List<NodeSpec> specs =
                ClusterSpecs.of(servers, "pair", on, 2, port, Map.of(), Set.of(Application.MPREG));
        addReplicated(servers.startPair(specs, witness.database()), 3, List.of(QueueSubject.PAIR));
    }

    /** Returns the rates of one of MPREG's ways. */
    Series rates(String way) {
        return contenders.stream()
                .filter(one -> one.isMpreg() && one.way().equals(way))
                .findAny()
                .orElseThrow()
                .rates();
    }

    private void addReplicated(List<RunningNode> nodes, int size, List<String> ways) {
        open.push(() -> servers.discard(nodes));
        RemoteMpregClient setup = connect(nodes.get(0), "setup");
        for (String way : ways) {
            setup.queues().create(QueueSpec.builder(way).replicas(size).build());
            String leader =
                    setup.replicas().groups().stream()
                            .filter(group -> group.queues().contains(way))
                            .findAny()
                            .orElseThrow()
                            .leader()
                            .orElseThrow();
            String[] urls =
                    nodes.stream()
                            .map(RunningNode::spec)
                            .sorted(Comparator.comparing(spec -> spec.node().equals(leader)))
                            .map(NodeSpec::webSocket)
                            .toArray(String[]::new);
            boolean near = !way.equals("follower");
            RemoteOptions options =
                    near ? RemoteOptions.to(urls).nearQueue(way) : RemoteOptions.to(urls[0]);
            RemoteMpregClient sender = connect(options.application("sender"));
            RemoteMpregClient receiver = connect(options.application("receiver"));
            for (RemoteMpregClient client : List.of(sender, receiver)) {
                if (client.node().node().equals(leader) != near) {
                    throw new IllegalStateException(
                            "a client of the way "
                                    + way
                                    + " is at "
                                    + client.node().node()
                                    + ", and the leader is "
                                    + leader);
                }
            }
            addMpreg(
                    way,
                    FORCED + ", on a majority",
                    n ->
                            way.equals(QueueSubject.SOCKET)
                                    ? new MpregBroker(
                                            way, sender.queues(), receiver.queues(), bytes, n)
                                    : new MpregBroker(
                                            ConsumerSpec.of(way),
                                            sender.queues(),
                                            receiver.queues(),
                                            bytes,
                                            n));
        }
    }

    /** Adds a stream of JetStream with a replica on each node of a cluster. */
    void jetStreamCluster(int size) throws Exception {
        Optional<Path> binary = NatsServer.binary();
        if (binary.isEmpty()) {
            lines.skipped("nats", "not installed");
            return;
        }
        lines.progress("starting nats");
        List<Integer> routes = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            routes.add(Servers.freePort(i == 0 ? NATS_ROUTE_PORT : routes.get(i - 1) + 1));
        }
        Map<String, String> urls = new HashMap<>();
        for (int i = 0; i < size; i++) {
            NatsServer server =
                    NatsServer.clustered(binary.get(), folder.resolve("nats" + i), routes, i);
            open.push(server);
            urls.put("nats" + i, server.url());
        }
        addPeer(
                "nats",
                QueueSubject.SOCKET,
                new PeerFacts(
                        PeerProcess.version(binary.get()),
                        "written on a majority, forced every two minutes",
                        true),
                n -> new JetStreamBroker(JetStreamBroker.leaderOfNewStream(urls), size, bytes, n));
    }

    private RemoteMpregClient connect(RunningNode node, String application) {
        return connect(RemoteOptions.to(node.spec().webSocket()).application(application));
    }

    private RemoteMpregClient connect(RemoteOptions options) {
        RemoteMpregClient client = MpregClients.connect(options);
        open.push(client);
        return client;
    }

    /** Artemis in this process, in one of its own over TCP, or both. */
    void artemis(boolean inVm, boolean socket) throws Exception {
        Optional<QueuePeer> found = QueuePeer.artemis(root);
        if (found.isEmpty()) {
            lines.skipped("artemis", "not installed");
            return;
        }
        lines.progress("starting artemis");
        QueuePeer artemis = found.get();

        open.push(artemis);

        if (inVm) {
            addPeer(
                    "artemis",
                    QueueSubject.IN_VM,
                    artemis.facts(false),
                    n -> artemis.inProcess(folder.resolve("artemis-vm"), bytes, n));
        }
        if (socket) {
            addPeer(
                    "artemis",
                    QueueSubject.SOCKET,
                    artemis.facts(true),
                    n -> artemis.overTcp(folder.resolve("artemis"), bytes, n));
        }
    }

    /**
     * Adds JetStream twice: with its default of a force every two minutes, and with a force for
     * every message.
     */
    void jetStream() throws Exception {
        Optional<Path> binary = NatsServer.binary();
        if (binary.isEmpty()) {
            lines.skipped("nats", "not installed");
            return;
        }
        jetStream(binary.get(), "nats", false, "written, forced every two minutes");
        jetStream(binary.get(), "nats-forced", true, FORCED);
    }

    private void jetStream(Path binary, String name, boolean forced, String guarantee)
            throws Exception {
        NatsServer server;
        try {
            server = NatsServer.withStreams(binary, folder.resolve(name), forced);
        } catch (IOException e) {
            lines.skipped(name, "this version of nats-server does not start that way");
            return;
        }
        open.push(server);
        addPeer(
                name,
                QueueSubject.SOCKET,
                new PeerFacts(PeerProcess.version(binary), guarantee, true),
                n -> new JetStreamBroker(server.url(), 1, bytes, n));
    }

    /** RabbitMQ with a quorum queue. */
    void rabbitMq(int nodes) throws Exception {
        Optional<Path> binary = RabbitServer.binary();
        if (binary.isEmpty()) {
            lines.skipped("rabbitmq", "no rabbitmq-server on the PATH");
            return;
        }
        Optional<RabbitQueues> client = RabbitQueues.load(root);
        if (client.isEmpty()) {
            lines.skipped("rabbitmq", "its client cannot be fetched with Maven");
            return;
        }
        lines.progress("starting rabbitmq");
        RabbitServer server = RabbitServer.start(binary.get(), servers.fresh("rabbitmq"));
        open.push(server);
        List<RabbitServer> others = new ArrayList<>();
        for (int i = 1; i < nodes; i++) {
            others.add(server.startPeer(binary.get(), servers.fresh("rabbitmq" + i)));
            open.push(others.get(i - 1));
        }
        RabbitQueues rabbit = client.get();
        addPeer(
                "rabbitmq",
                QueueSubject.SOCKET,
                new PeerFacts(
                        server.version(),
                        FORCED
                                + "; quorum queue of "
                                + (nodes == 1 ? "one node" : nodes + " nodes"),
                        true),
                n -> rabbit.quorumQueue(server.port(), bytes, n));
        for (RabbitServer other : others) {
            other.checkHasReplica();
        }
    }

    private void addMpreg(String way, String guarantee, Making making) {
        add(QueueSubject.MPREG, way, guarantee, Map.of(), making);
    }

    private void addPeer(String name, String way, PeerFacts facts, Making making) {
        add(name, way, facts.durability(), facts.with(Map.of()), making);
    }

    private void add(
            String name,
            String way,
            String guarantee,
            Map<String, Object> settings,
            Making making) {
        try {
            AtomicLong acknowledged = new AtomicLong();
            Broker broker = making.with(acknowledged);
            open.push(broker);
            SendLoop stream = new SendLoop(broker, acknowledged, inFlight);
            contenders.add(new QueueSubject(name, way, guarantee, settings, stream, new Series()));
        } catch (Exception e) {
            throw new IllegalStateException("cannot use " + name, e);
        }
    }

    @Override
    public void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    /** Makes a broker that counts what its consumer acknowledges. */
    private interface Making {
        Broker with(AtomicLong acknowledged) throws Exception;
    }
}
