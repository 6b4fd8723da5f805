package io.mpreg.bench.sessions;

import static io.mpreg.bench.sessions.JCacheProvider.MPREG;
import static java.util.Objects.requireNonNull;

import io.mpreg.bench.Await;
import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.WebArchive;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.BuildTree;
import io.mpreg.bench.server.NodeSpec;
import io.mpreg.bench.server.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cost of a request that changes its HTTP session, with each provider behind Open Liberty's
 * {@code sessionCache-1.0}. A server has one such provider, so each has a cluster of its own. The
 * clusters take turns.
 */
public final class SessionsWorkload implements Workload {

    private static final String DROP_IN =
            "liberty-config/src/main/liberty/sessions/mpreg-sessions.xml";
    private static final int PORT = 9470;
    private static final int WARM_UP_ROUNDS = 8;
    private static final int MAX_NODES = 7;
    private static final int MAX_CONNECTIONS = 256;
    private static final double TARGET = 1;

    private final Path root;

    public SessionsWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        Plan plan = Plan.of(options);
        Path folder = new Servers(root).fresh("sessions");
        Path war = pack(folder);
        Map<JCacheProvider, ProviderCluster> clusters = new EnumMap<>(JCacheProvider.class);
        try {
            for (JCacheProvider provider : JCacheProvider.chosen(root, options, lines)) {
                lines.progress("starting the servers of " + provider.label());
                String name = "sessions-" + provider.label();
                ProviderCluster cluster =
                        new ProviderCluster(
                                root, options, name, plan.nodes(), plan.port(), provider == MPREG);
                clusters.put(provider, cluster);
                cluster.install(war);
                if (provider != MPREG) {
                    configure(provider, cluster, folder);
                }
                cluster.start();
                Await.cleared(() -> Shoppers.obstacle(cluster));
            }
            warmUp(clusters, plan, lines);
            print(takeTurns(clusters, plan, lines), plan, lines);
        } finally {
            for (ProviderCluster cluster : clusters.values()) {
                cluster.close();
            }
        }
    }

    private Path pack(Path folder) throws IOException {
        String shop = SessionsWorkload.class.getPackageName() + ".shop";
        String descriptor =
                """
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                  <distributable/>
                  <servlet>
                    <servlet-name>cart</servlet-name><servlet-class>%s.CartServlet</servlet-class>
                  </servlet>
                  <servlet-mapping>
                    <servlet-name>cart</servlet-name><url-pattern>/cart</url-pattern>
                  </servlet-mapping>
                </web-app>
                """;
        return new WebArchive()
                .typesOf(root, shop)
                .text("web.xml", descriptor.formatted(shop))
                .writeTo(folder.resolve(CartConnection.APPLICATION + ".war"));
    }

    /** Gives the servers of a peer the shipped drop-in, with only the provider replaced. */
    private void configure(JCacheProvider peer, ProviderCluster cluster, Path folder)
            throws IOException, InterruptedException {
        BuildTree tree = new BuildTree(root);
        String library =
                Stream.concat(peer.jars(root).stream(), Stream.of(tree.sessionFilter(), tree.api()))
                        .map("<file name=\"%s\"/>"::formatted)
                        .collect(Collectors.joining("", "<library id=\"peer\">", "</library>"));
        String dropIn =
                Files.readString(root.resolve(DROP_IN))
                        .replaceFirst("(?s)<properties .*?/>", "")
                        .replace("libraryRef=\"mpreg\"", "libraryRef=\"peer\"")
                        .replace("</server>", library + "</server>");
        Path file = Files.writeString(folder.resolve("peer-sessions.xml"), dropIn);
        for (NodeSpec spec : cluster.specs()) {
            new Servers(root).configure(spec, file);
        }
    }

    private static void warmUp(
            Map<JCacheProvider, ProviderCluster> clusters, Plan plan, Lines lines)
            throws Exception {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            // Under the full load the JIT compiler gets only a small share of a processor.
            int connections = round < WARM_UP_ROUNDS - 2 ? plan.nodes() : plan.connections();
            StringBuilder said = new StringBuilder("warming up");
            for (Map.Entry<JCacheProvider, ProviderCluster> cluster : clusters.entrySet()) {
                Shoppers.Turn turn =
                        Shoppers.turn(
                                cluster.getValue(), connections, plan.warmUpMs() / WARM_UP_ROUNDS);
                said.append(
                        ", %s %.0f/s"
                                .formatted(cluster.getKey().label(), turn.requestsPerSecond()));
            }
            lines.progress(said.toString());
        }
    }

    private static Map<String, Map<JCacheProvider, Series>> takeTurns(
            Map<JCacheProvider, ProviderCluster> clusters, Plan plan, Lines lines)
            throws Exception {
        Map<String, Map<JCacheProvider, Series>> metrics = new LinkedHashMap<>();
        List<JCacheProvider> order = new ArrayList<>(clusters.keySet());
        for (int round = 1; round <= plan.rounds(); round++) {
            lines.progress("round " + round + " of " + plan.rounds());
            for (JCacheProvider provider : order) {
                ProviderCluster cluster = requireNonNull(clusters.get(provider));
                Shoppers.Turn busy = Shoppers.turn(cluster, plan.connections(), plan.ms());
                Shoppers.Turn alone = Shoppers.turn(cluster, 1, plan.ms() / 2);
                series(metrics, "requests_per_s", provider).add(busy.requestsPerSecond());
                series(metrics, "request_cpu_us", provider).add(busy.processorMicros());
                series(metrics, "latency_p50_us", provider).add(alone.medianMicros());
            }
            Collections.reverse(order);
        }
        Map<JCacheProvider, Shoppers> crowds = new EnumMap<>(JCacheProvider.class);
        for (JCacheProvider provider : order) {
            lines.progress("opening " + plan.sessions() + " sessions of " + provider.label());
            crowds.put(
                    provider,
                    Shoppers.crowd(
                            requireNonNull(clusters.get(provider)),
                            plan.connections(),
                            plan.sessions()));
        }
        for (int round = -2; round < plan.rounds(); round++) {
            for (JCacheProvider provider : order) {
                double rate =
                        requireNonNull(crowds.get(provider))
                                .nextTurn(plan.ms())
                                .requestsPerSecond();
                if (round >= 0) {
                    series(metrics, "crowd_requests_per_s", provider).add(rate);
                }
            }
            Collections.reverse(order);
        }
        return metrics;
    }

    private static Series series(
            Map<String, Map<JCacheProvider, Series>> metrics,
            String metric,
            JCacheProvider provider) {
        return metrics.computeIfAbsent(metric, first -> new EnumMap<>(JCacheProvider.class))
                .computeIfAbsent(provider, first -> new Series());
    }

    private void print(Map<String, Map<JCacheProvider, Series>> metrics, Plan plan, Lines lines)
            throws IOException {
        Map<String, ?> settings = Map.of("nodes", plan.nodes(), "connections", plan.connections());
        for (String metric : metrics.keySet()) {
            for (JCacheProvider provider : requireNonNull(metrics.get(metric)).keySet()) {
                Series series = series(metrics, metric, provider);
                provider.print(root, lines, metric, series, settings);
                if (provider != MPREG) {
                    Series own = series(metrics, metric, MPREG);
                    lines.ratio(metric, provider.label(), own, series, TARGET, settings);
                }
            }
        }
    }

    /**
     * The settings of a run.
     *
     * @param warmUpMs the warm-up for each provider
     */
    private record Plan(
            int rounds,
            long ms,
            long warmUpMs,
            int nodes,
            int connections,
            int sessions,
            int port) {

        static Plan of(Options options) {
            boolean quick = options.quick();
            int nodes = options.number("nodes", 2, MAX_NODES);
            if (nodes == 1) {
                throw new UsageException("--set nodes takes 2 or more: one server shares nothing");
            }
            return new Plan(
                    options.number("rounds", quick ? 2 : 5, 1000),
                    Math.round(1e3 * options.seconds("seconds", quick ? 0.4 : 1.6)),
                    Math.round(1e3 * options.seconds("warm-up", quick ? 3 : 40)),
                    nodes,
                    options.number("connections", 16, MAX_CONNECTIONS),
                    options.number("sessions", quick ? 100 : 10_000),
                    options.number("port", PORT));
        }
    }
}
