package io.mpreg.bench.jms;

import static java.util.Objects.requireNonNull;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.queue.RawForce;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Application;
import io.mpreg.bench.server.BuildTree;
import io.mpreg.bench.server.Product;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.faults.transactions.Polling;
import io.mpreg.faults.transactions.Testbed;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rates of one application on MPREG's resource adapter and on the server's own broker. Both
 * providers run in one server, and take turns.
 */
public final class JmsWorkload implements Workload {

    private static final int WARM_UP_ROUNDS = 6;

    private final Path root;

    public JmsWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        Plan plan = Plan.of(options);
        Map<String, String> keys = Map.of("mpreg.queue.max-depth", "" + plan.maxDepth());
        try (Testbed bed =
                new Testbed(root, options, Product.LIBERTY, keys, Set.of(Application.MPREG))) {
            List<JmsProbe> probes = start(bed, plan, providers(bed, options, lines));
            if (!plan.parts().isEmpty()) {
                toBeans(bed, probes, plan, lines);
            }
            // Last, so that its waiting messages burden no other part.
            if (plan.selector()) {
                besideSelector(bed, probes, plan, lines);
            }
        }
    }

    private static List<JmsProvider> providers(Testbed bed, Options options, Lines lines) {
        List<JmsProvider> providers = new ArrayList<>(List.of(JmsProvider.MPREG));
        for (Product product : Product.values()) {
            JmsProvider peer = JmsProvider.builtInto(product);
            if (!options.measures(peer.label())) {
                continue;
            }
            if (product == bed.spec().product()) {
                providers.add(peer);
            } else {
                lines.skipped(peer.label(), "it needs --set on=" + product.label());
            }
        }
        return providers;
    }

    private List<JmsProbe> start(Testbed bed, Plan plan, List<JmsProvider> providers)
            throws Exception {
        Servers servers = new Servers(root);
        Product product = bed.spec().product();
        Path folder = servers.fresh("jms");
        List<Path> wars = new ArrayList<>();
        for (JmsProvider provider : providers) {
            wars.add(new ProbeArchive(provider, product, plan.concurrency()).pack(root, folder));
        }
        try (Connection connection = bed.database().connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE handled (n BIGINT)");
        }
        servers.install(
                bed.spec(),
                new ServerSetup(Optional.empty(), wars, ServerSetup.Profile.STANDARD)
                        .withJms(List.of())
                        .withDefaultDatabase(bed.database()));
        servers.configure(
                bed.spec(),
                new ProviderConfiguration(
                                plan.concurrency(), plan.maxDepth(), RawForce.nanos(folder))
                        .write(product, folder));
        // The 512 MiB of other workloads, for each of two brokers.
        bed.start(List.of("-Xms1g", "-Xmx1g"));
        List<JmsProbe> probes =
                providers.stream().map(provider -> new JmsProbe(provider, bed.spec())).toList();
        for (JmsProbe probe : probes) {
            Polling.until(probe.provider().application() + ".war", probe::isDeployed);
        }
        return probes;
    }

    private void toBeans(Testbed bed, List<JmsProbe> probes, Plan plan, Lines lines)
            throws Exception {
        lines.progress("warming up");
        int turns = WARM_UP_ROUNDS * plan.parts().size() * probes.size();
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            // Under the full load the JIT compiler gets only a small share of a processor.
            int senders = round < WARM_UP_ROUNDS / 2 ? 1 : plan.senders();
            Turn turn = new Turn(senders, plan.bytes(), plan.warmUpMs() / turns);
            for (JmsPart part : plan.parts()) {
                takeTurns(bed, probes, part, turn, 1);
            }
        }
        for (JmsPart part : plan.parts()) {
            lines.progress(part.label());
            Map<JmsProvider, Series> rates =
                    takeTurns(
                            bed,
                            probes,
                            part,
                            new Turn(plan.senders(), plan.bytes(), plan.ms()),
                            plan.rounds());
            Map<String, Object> settings = bed.settings();
            settings.put("senders", plan.senders());
            settings.put("concurrency", plan.concurrency());
            settings.put("bytes", plan.bytes());
            Series own = requireNonNull(rates.get(JmsProvider.MPREG));
            for (JmsProvider provider : rates.keySet()) {
                Series series = requireNonNull(rates.get(provider));
                print(lines, provider, part.metric(), series, settings);
                if (provider != JmsProvider.MPREG) {
                    lines.ratio(
                            part.metric(), provider.label(), own, series, part.target(), settings);
                }
            }
        }
    }

    private static Map<JmsProvider, Series> takeTurns(
            Testbed bed, List<JmsProbe> probes, JmsPart part, Turn turn, int rounds)
            throws IOException, InterruptedException, SQLException {
        int receivers = part.beans().size();
        String request =
                "traffic?to=%s&receivers=%s&persistent=%s&senders=%s&bytes=%s&ms=%s"
                        .formatted(
                                part.label(),
                                receivers,
                                part.isReliable(),
                                turn.senders(),
                                turn.bytes(),
                                turn.ms());
        Map<JmsProvider, Series> rates = new EnumMap<>(JmsProvider.class);
        List<JmsProbe> order = new ArrayList<>(probes);
        for (int round = 0; round < rounds; round++) {
            for (JmsProbe probe : order) {
                double[] answer = probe.ask(request);
                if (part == JmsPart.XA) {
                    takeRows(bed, probe.provider(), (long) answer[0]);
                }
                rates.computeIfAbsent(probe.provider(), first -> new Series())
                        .add(answer[0] * receivers / answer[1]);
            }
            Collections.reverse(order);
        }
        return rates;
    }

    /** Empties the table, which must have one row for each message. */
    private static void takeRows(Testbed bed, JmsProvider provider, long messages)
            throws SQLException {
        try (Connection connection = bed.database().connect();
                Statement statement = connection.createStatement()) {
            try (ResultSet counts =
                    statement.executeQuery("SELECT COUNT(*), COUNT(DISTINCT n) FROM handled")) {
                counts.next();
                if (counts.getLong(1) != messages || counts.getLong(2) != messages) {
                    throw new IllegalStateException(
                            "%s: %s messages, but %s rows for %s of them"
                                    .formatted(
                                            provider.label(),
                                            messages,
                                            counts.getLong(1),
                                            counts.getLong(2)));
                }
            }
            statement.execute("TRUNCATE TABLE handled");
        }
    }

    private void besideSelector(Testbed bed, List<JmsProbe> probes, Plan plan, Lines lines)
            throws IOException, InterruptedException {
        lines.progress("selector");
        Map<JmsProvider, SelectorPart> parts = new EnumMap<>(JmsProvider.class);
        for (JmsProbe probe : probes) {
            SelectorPart part = new SelectorPart(probe, plan.depth());
            part.round(plan.ms() / 2);
            part.clear();
            parts.put(probe.provider(), part);
        }
        for (int round = 0; round < plan.rounds(); round++) {
            for (SelectorPart part : parts.values()) {
                part.round(plan.ms() / 2);
            }
        }
        Map<String, Object> settings = bed.settings();
        settings.put("depth", plan.depth());
        for (Map.Entry<JmsProvider, SelectorPart> part : parts.entrySet()) {
            for (Map.Entry<String, Series> metric : part.getValue().metrics().entrySet()) {
                print(lines, part.getKey(), metric.getKey(), metric.getValue(), settings);
            }
        }
    }

    private void print(
            Lines lines,
            JmsProvider provider,
            String metric,
            Series series,
            Map<String, Object> settings)
            throws IOException {
        if (provider == JmsProvider.MPREG) {
            lines.result(metric, series, settings);
            return;
        }
        BuildTree tree = new BuildTree(root);
        PeerFacts facts =
                provider == JmsProvider.ARTEMIS
                        ? new PeerFacts(
                                "of WildFly " + tree.version(Product.WILDFLY),
                                "persistent messages forced before they are confirmed; NIO journal",
                                false)
                        : new PeerFacts(
                                tree.version(Product.LIBERTY),
                                "persistent messages forced before they are confirmed; file store",
                                false);
        lines.peer(provider.label(), metric, series, facts.with(settings));
    }

    /** The load that one provider gets at a time. */
    private record Turn(int senders, int bytes, long ms) {}

    /** The settings of a run. */
    private record Plan(
            List<JmsPart> parts,
            boolean selector,
            int rounds,
            long ms,
            long warmUpMs,
            int senders,
            int concurrency,
            int bytes,
            int depth) {

        static Plan of(Options options) {
            boolean quick = options.quick();
            List<String> parts =
                    options.choices("parts", "queue", "xa", "topic", "durable", "selector");
            int pool = ProviderConfiguration.POOL;
            return new Plan(
                    Stream.of(JmsPart.values())
                            .filter(part -> parts.contains(part.label()))
                            .toList(),
                    parts.contains("selector"),
                    options.number("rounds", quick ? 3 : 5, 1000),
                    Math.round(1e3 * options.seconds("seconds", quick ? 0.3 : 1.5)),
                    Math.round(1e3 * options.seconds("warm-up", quick ? 5 : 96)),
                    options.number("senders", 16, pool),
                    options.number("concurrency", 15, pool),
                    options.number("bytes", 1024, 100_000),
                    options.number("depth", quick ? 10_000 : 100_000, 1_000_000));
        }

        /** Returns a limit for the queues that no part reaches. */
        int maxDepth() {
            return depth + 100_000;
        }
    }
}
