package io.mpreg.bench.beans;

import io.mpreg.bench.Options;
import io.mpreg.bench.WebArchive;
import io.mpreg.bench.beans.app.ArrivedOrders;
import io.mpreg.bench.beans.app.Part;
import io.mpreg.bench.peer.PeerLibrary;
import io.mpreg.bench.peer.PeerNetwork;
import io.mpreg.bench.queue.RawForce;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.ClusterSpecs;
import io.mpreg.bench.server.Diagnostics;
import io.mpreg.bench.server.NodeProbe;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.RunningNode;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Servers with the application, in which all subjects form their clusters. */
final class BeanServers implements AutoCloseable {

    private static final String PACKAGE = Part.class.getPackageName();
    private static final int PORT = 9470;
    private static final int BROKER_OFFSET = 400;

    private final Path root;
    private final Servers servers;
    private final List<Subject> subjects;
    private final List<NodeSpec> specs;
    private final List<RunningNode> running = new ArrayList<>();

    BeanServers(Path root, Options options, List<Subject> subjects) throws IOException {
        this.root = root;
        this.servers = new Servers(root);
        this.subjects = subjects;
        Map<String, String> keys = new HashMap<>(options.settings());
        keys.keySet().removeIf(key -> !key.startsWith("mpreg."));
        this.specs =
                ClusterSpecs.of(
                        servers,
                        "beans",
                        options.choice("on", "liberty", "wildfly"),
                        2,
                        options.number("port", PORT),
                        keys,
                        Set.of(Application.MPREG));
    }

    NodeSpec sender() {
        return specs.get(0);
    }

    NodeSpec receiver() {
        return specs.get(1);
    }

    void start() throws IOException, InterruptedException {
        Path folder = servers.fresh("beans");
        BrokerConfiguration broker =
                new BrokerConfiguration(
                        sender().product(),
                        Servers.freePort(sender().port() + BROKER_OFFSET),
                        RawForce.nanos(folder));
        for (NodeSpec spec : specs) {
            boolean receiver = spec.equals(receiver());
            Path war = archive(receiver, broker).writeTo(folder.resolve(BeanProbe.WAR));
            servers.install(
                    spec,
                    new ServerSetup(Optional.empty(), List.of(war), ServerSetup.Profile.STANDARD));
            if (subjects.contains(Subject.BROKER)) {
                servers.configure(spec, broker.write(receiver, folder));
            }
        }
        PeerNetwork peers = new PeerNetwork(root, specs);
        List<String> common =
                List.of(
                        "-Xms512m",
                        "-D" + ArrivedOrders.FILE + "=" + folder.resolve("arrivals"),
                        "-Dbench.broker.factory=" + broker.factory(),
                        "-Dbench.infinispan.config="
                                + PeerNetwork.configuration(root, "infinispan"));
        running.addAll(
                servers.run(
                        specs,
                        spec ->
                                Stream.concat(common.stream(), peers.jvmOptions(spec).stream())
                                        .toList()));
        NodeProbe.awaitCluster(specs);
    }

    /** Packs the application. All nodes get the same classes, and only one has the receivers on. */
    private WebArchive archive(boolean receiver, BrokerConfiguration broker)
            throws IOException, InterruptedException {
        WebArchive war = BeanProbe.archive(root);
        for (Subject subject : subjects) {
            war.typesOf(root, PACKAGE + "." + subject.label());
            if (subject.isLibrary()) {
                war.libraries(jars(subject));
            }
        }
        if (receiver && subjects.contains(Subject.BROKER)) {
            war.text("ejb-jar.xml", broker.descriptor(PACKAGE + ".broker.OrderListener"));
        }
        return war.text(
                "beans.xml",
                """
                        <beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">%s</beans>
                        """
                        .formatted(
                                receiver
                                        ? ""
                                        : "<scan><exclude name=\""
                                                + PACKAGE
                                                + ".mpreg.Receivers\"/></scan>"));
    }

    /*
     * CDI would fail on the interceptors in Infinispan's provider of JCache. Vert.x brings an older
     * Hazelcast than the one that is measured.
     */
    private List<Path> jars(Subject subject) throws IOException, InterruptedException {
        String unwanted =
                subject == Subject.VERTX && subjects.contains(Subject.HAZELCAST)
                        ? "hazelcast-.*"
                        : ".*(jcache|cdi|cache-api|jakarta).*";
        return new PeerLibrary(root, subject.label())
                .files().orElseThrow().stream()
                        .filter(jar -> !jar.getFileName().toString().matches(unwanted))
                        .toList();
    }

    /** Returns the processor time of all servers. */
    long processorNanos() {
        return running.stream()
                .mapToLong(node -> new Diagnostics(node.pid()).processorNanos())
                .sum();
    }

    /** Kills the servers, whose data is of no further use. */
    @Override
    public void close() throws IOException {
        servers.discard(running);
    }
}
