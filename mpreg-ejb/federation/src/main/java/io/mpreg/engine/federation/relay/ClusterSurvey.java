package io.mpreg.engine.federation.relay;

import io.mpreg.api.federation.FederationPlan;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.graph.ClusterGraph;
import io.mpreg.engine.federation.protocol.Envelope;
import io.mpreg.engine.federation.protocol.FederationCodec;
import io.mpreg.engine.federation.protocol.InterestSummary;
import io.mpreg.engine.federation.protocol.Question;
import io.mpreg.engine.federation.protocol.RemoteCluster;
import io.mpreg.engine.federation.rule.ClusterDirectory;
import io.mpreg.engine.federation.rule.ExportTable;
import io.mpreg.wire.bin.BinaryReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The active gateway's knowledge of the other clusters. It takes their paths from the graph, asks
 * them for their summaries, and passes both to all nodes.
 *
 * <p><b>Threads.</b> Confined to the link loop.
 */
final class ClusterSurvey {

    /** The kind of the catalog entries that describe the reachable clusters. */
    static final String KIND = "federation-cluster";

    private final FederationHost host;
    private final ClusterGraph graph;
    private final ClusterDirectory directory;
    private final Consumer<Envelope> sender;
    private final Map<String, Question> asked = new HashMap<>();
    private final Map<String, Long> summaryDigests = new HashMap<>();
    private final Set<String> joined = new HashSet<>();
    private final Map<List<String>, FederationPlan.Edge> edges = new HashMap<>();
    private long edgesVersion = -1;
    private boolean active;

    ClusterSurvey(
            FederationHost host,
            ClusterGraph graph,
            ClusterDirectory directory,
            Consumer<Envelope> sender) {
        this.host = host;
        this.graph = graph;
        this.directory = directory;
        this.sender = sender;
    }

    void activate(boolean now) {
        active = now;
        asked.clear();
        joined.clear();
        host.node
                .cluster()
                .ifPresent(
                        cluster ->
                                cluster.catalog()
                                        .entries(cluster.self(), KIND)
                                        .keySet()
                                        .forEach(name -> cluster.catalog().remove(KIND, name)));
    }

    boolean areLinked(String from, String to) {
        return edge(from, to) != null;
    }

    private FederationPlan.@Nullable Edge edge(String from, String to) {
        if (edgesVersion != graph.version()) {
            edgesVersion = graph.version();
            edges.clear();
            graph.edges().forEach(edge -> edges.put(List.of(edge.from(), edge.to()), edge));
        }
        return edges.get(List.of(from, to));
    }

    /** Makes the next refresh repeat all questions, which repairs lost summaries. */
    void askAgain() {
        asked.clear();
    }

    void refresh() {
        if (!active) {
            return;
        }
        ExportTable before = directory.table();
        Set<String> names = new TreeSet<>(graph.reachable());
        before.clusters().forEach(cluster -> names.add(cluster.name()));
        publish(
                names.stream()
                        .map(name -> measure(before.cluster(name)))
                        .filter(now -> !now.equals(before.cluster(now.name())))
                        .toList());
        ExportTable table = directory.table();
        for (RemoteCluster cluster : table.clusters()) {
            String name = cluster.name();
            if (cluster.isReachable()) {
                ask(name, table);
                if (table.isCurrent(name) && joined.add(name)) {
                    announce("join", cluster);
                }
            } else {
                asked.remove(name);
                summaryDigests.remove(name);
                if (joined.remove(name)) {
                    announce("leave", cluster);
                }
            }
        }
    }

    private RemoteCluster measure(RemoteCluster known) {
        List<List<String>> paths = graph.paths(known.name(), HopStrategy.SHORTEST_PATH);
        if (paths.isEmpty()) {
            return known.lost();
        }
        double latency = 0;
        double reliability = 1;
        String from = host.self;
        for (String to : paths.get(0)) {
            FederationPlan.Edge edge = Objects.requireNonNull(edge(from, to));
            latency += edge.latencyMs();
            reliability *= edge.reliability();
            from = to;
        }
        return new RemoteCluster(known.name(), paths.get(0), latency, reliability, known.summary());
    }

    private void ask(String cluster, ExportTable table) {
        Question question = table.question(cluster);
        if (!question.equals(asked.put(cluster, question)) && !question.items().isEmpty()) {
            long held = table.isCurrent(cluster) ? summaryDigests.getOrDefault(cluster, 0L) : 0;
            sender.accept(host.signal(Envelope.Type.QUESTION, cluster, held, question.toBytes()));
        }
    }

    void summarized(Envelope envelope) {
        RemoteCluster known = directory.table().cluster(envelope.source());
        if (active && known.isReachable()) {
            publish(
                    List.of(
                            known.with(
                                    InterestSummary.read(BinaryReader.record(envelope.body())))));
            summaryDigests.put(known.name(), FederationCodec.digest(envelope.body()));
            announce("sync", known);
            host.node
                    .router()
                    .announced()
                    .thenRunAsync(
                            () ->
                                    sender.accept(
                                            envelope.answer(
                                                    Envelope.Type.ADOPTED, FederationCodec.EMPTY)),
                            host.linkLoop);
        }
    }

    private void publish(List<RemoteCluster> changed) {
        directory.update(changed);
        host.node
                .cluster()
                .map(Cluster::catalog)
                .ifPresent(
                        catalog ->
                                changed.forEach(
                                        cluster -> {
                                            if (cluster.isReachable()) {
                                                catalog.put(
                                                        KIND, cluster.name(), cluster.toBytes());
                                            } else {
                                                catalog.remove(KIND, cluster.name());
                                            }
                                        }));
    }

    /* A command that waits for the event on any node then finds the cluster's functions. */
    private void announce(String change, RemoteCluster cluster) {
        host.node
                .router()
                .announced()
                .thenRunAsync(
                        () ->
                                host.events.announce(
                                        cluster.name(),
                                        change,
                                        Map.of("cluster", cluster.name(), "path", cluster.path())),
                        host.linkLoop);
    }
}
