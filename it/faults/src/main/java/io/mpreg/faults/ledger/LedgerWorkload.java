package io.mpreg.faults.ledger;

import io.mpreg.bench.Options;
import io.mpreg.bench.UsageException;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Build;
import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.faults.rig.DatabaseFault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.ledger.Findings;
import io.mpreg.ledger.LedgerFault;
import io.mpreg.ledger.LedgerRun;
import io.mpreg.ledger.MockPartners;
import io.mpreg.ledger.Site;
import io.mpreg.ledger.Tables;
import io.mpreg.ledger.Version;
import io.mpreg.ledger.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The check that puts the ledger through its faults on real servers. */
public record LedgerWorkload(Path root) implements Workload {

    private static final int DATABASE_PORT_OFFSET = 100;

    /** Longer than the five minutes after which edition 0.4 forgets a function. */
    private static final int WEEKEND_SECONDS = 330;

    /** Returns the check {@code transaction-kill}: the ledger on one server, with kills only. */
    public static Workload kills(Path root) {
        return (given, lines) -> {
            Map<String, String> settings =
                    new HashMap<>(
                            Map.of(
                                    "nodes",
                                    "1",
                                    "faults",
                                    "kill",
                                    "database",
                                    "h2",
                                    "rounds",
                                    given.quick() ? "1" : "100"));
            settings.putAll(given.settings());
            new LedgerWorkload(root)
                    .measure(
                            new Options(given.words(), given.values(), given.flags(), settings),
                            lines);
        };
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        RigPlan plan = plan(options);
        Optional<Build> old =
                Optional.ofNullable(options.settings().get("from")).map(Path::of).map(Build::ofEar);
        if (old.isPresent()
                && Stream.of("faults", "rounds").anyMatch(options.settings()::containsKey)) {
            throw new UsageException("--set from makes one upgrade; leave out faults and rounds");
        }
        List<LedgerFault> faults =
                old.isPresent()
                        ? List.of(LedgerFault.UPGRADE)
                        : LedgerFault.parse(
                                options.settings().getOrDefault("faults", ""), plan.replicas() > 1);
        int rounds =
                options.number(
                        "rounds", options.quick() || old.isPresent() ? 1 : 3 * faults.size());
        int seed = options.number("seed", 1);
        Duration weekend =
                Duration.ofSeconds(
                        options.number("weekend", options.quick() ? 20 : WEEKEND_SECONDS));
        // The last release does not know the newest edition.
        List<String> editions =
                Site.EDITIONS.subList(old.isPresent() ? 1 : 0, Site.EDITIONS.size());
        LedgerArchive archive =
                new LedgerArchive(
                        root,
                        new Servers(root).fresh("ledger"),
                        options.choice("edition", editions.toArray(String[]::new)));
        MockPartners partners = new MockPartners();
        try (DatabaseServer database =
                        DatabaseServer.start(
                                options.settings().getOrDefault("database", "postgresql"),
                                root,
                                Servers.freePort(plan.port() + DATABASE_PORT_OFFSET));
                Tables tables = new Tables(database.database());
                PartnerServer service = new PartnerServer(partners);
                Rig rig = new Rig(root, plan, setup(database, archive), plan.replicas() > 1);
                ServerSite site = new ServerSite(rig, archive, weekend, seed, lines::progress)) {
            for (int node = 0; node < plan.nodes(); node++) {
                rig.addJvmOptions(
                        rig.nodes().get(node),
                        List.of("-Dledger.partners=" + service.address(node)));
            }
            if (old.isPresent()) {
                rig.beginWith(old.get());
            }
            rig.troubleDatabase(DatabaseFault.of(options), lines::progress);
            site.makeWhole();
            Findings findings =
                    new LedgerRun(site, database, tables, partners, seed, lines::progress)
                            .run(faults, rounds);
            Map<String, Object> settings =
                    new HashMap<>(Map.of("on", plan.on(), "nodes", plan.nodes(), "seed", seed));
            findings.figures().forEach((metric, series) -> lines.result(metric, series, settings));
            findings.knownFailures().forEach(lines::progress);
            List<Violation> violations = findings.violations();
            settings.putAll(Map.of("rounds", rounds, "bookings", tables.count("bookings")));
            lines.result("violations", Series.of(violations.size()), settings);
            if (!violations.isEmpty()) {
                throw new IllegalStateException(
                        "the ledger of seed %d is wrong: %s; see %s"
                                .formatted(seed, violations, rig.keepLogs("ledger")));
            }
        }
    }

    private static RigPlan plan(Options options) {
        RigPlan plan = RigPlan.of("ledger", options);
        for (Map.Entry<String, String> key : Site.NODE_KEYS.entrySet()) {
            plan = plan.withDefault(key.getKey(), key.getValue());
        }
        return plan;
    }

    private static ServerSetup setup(DatabaseServer server, LedgerArchive archive)
            throws IOException {
        return new ServerSetup(
                Optional.of(server.database().withValidation()),
                List.of(archive.pack(Version.FIRST, 0)),
                ServerSetup.Profile.LEAN);
    }
}
