package io.mpreg.faults.ledger;

import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.bench.server.ServerSetup;
import io.mpreg.bench.server.Servers;
import io.mpreg.faults.rig.DatabaseFault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigPlan;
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
        List<LedgerFault> faults = LedgerFault.parse(options.settings().getOrDefault("faults", ""));
        int rounds = options.number("rounds", options.quick() ? 1 : 3 * faults.size());
        int seed = options.number("seed", 1);
        Duration weekend =
                Duration.ofSeconds(
                        options.number("weekend", options.quick() ? 20 : WEEKEND_SECONDS));
        RigPlan plan = plan(options);
        LedgerArchive archive =
                new LedgerArchive(
                        root,
                        new Servers(root).fresh("ledger"),
                        options.choice("edition", "0.5", "0.4"));
        MockPartners partners = new MockPartners();
        try (DatabaseServer database =
                        DatabaseServer.start(
                                options.settings().getOrDefault("database", "postgresql"),
                                root,
                                Servers.freePort(plan.port() + DATABASE_PORT_OFFSET));
                Tables tables = new Tables(database.database());
                PartnerServer service = new PartnerServer(partners);
                Rig rig = new Rig(root, plan, setup(database, archive));
                ServerSite site = new ServerSite(rig, archive, weekend, seed)) {
            rig.nodes()
                    .forEach(
                            node ->
                                    rig.addJvmOptions(
                                            node,
                                            List.of("-Dledger.partners=" + service.address())));
            rig.troubleDatabase(DatabaseFault.of(options), lines::progress);
            site.makeWhole();
            List<Violation> violations =
                    new LedgerRun(site, database, tables, partners, seed, lines::progress)
                            .run(faults, rounds);
            lines.result(
                    "violations",
                    Series.of(violations.size()),
                    Map.of(
                            "on",
                            plan.on(),
                            "nodes",
                            plan.nodes(),
                            "seed",
                            seed,
                            "rounds",
                            rounds,
                            "bookings",
                            tables.count("bookings")));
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
