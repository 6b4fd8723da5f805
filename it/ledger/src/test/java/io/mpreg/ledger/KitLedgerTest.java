package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.agroal.api.AgroalDataSource;
import io.mpreg.bench.server.Database;
import io.mpreg.bench.server.DatabaseServer;
import io.mpreg.ledger.app.Routes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The ledger on the test kit, with PostgreSQL or a given database. The module's README has the
 * properties.
 */
@Tag("external")
class KitLedgerTest {

    private static final Optional<GivenDatabase> GIVEN = GivenDatabase.find();

    private static final boolean SAGAS_ONLY = Boolean.getBoolean("ledger.sagas-only");

    private static final int[] SIZES = {3, 1, 1, 2, 1, 1};

    /** The highest value of each figure in all seeds. */
    private static final Map<String, Long> HIGHEST = new TreeMap<>();

    /** The sums of a run of processes alone. */
    private static final Map<String, Long> TOTALS = new TreeMap<>();

    /** The processes that share a cluster there, whose start costs more than a process. */
    private static final int PROCESSES = 20;

    private static DatabaseServer database;
    private static Tables tables;
    private static AgroalDataSource pool;

    @BeforeAll
    static void openDatabase() throws Exception {
        if (GIVEN.isEmpty()) {
            PostgresFixture.startDatabase();
            database = PostgresFixture.database;
            tables = PostgresFixture.tables;
            pool = PostgresFixture.pool;
            return;
        }
        GivenDatabase given = GIVEN.get();
        tables = new Tables(given::connect);
        database = new DatabaseServer(new Database(given.url()), Optional.empty(), () -> {});
        pool = KitSite.pool(given.url(), given.user(), given.password());
    }

    @AfterAll
    static void closeDatabase() throws Exception {
        if (GIVEN.isEmpty()) {
            PostgresFixture.stopDatabase();
        } else if (tables != null) {
            try (Tables own = tables) {
                Optional.ofNullable(pool).ifPresent(AgroalDataSource::close);
                own.drop();
            }
        }
    }

    /** Returns whether the test's database allows a fault, and says so if it does not. */
    private static boolean isPossible(LedgerFault fault) {
        String lack =
                switch (fault) {
                    case DATABASE_RESTART, STANDBY, VANISH, ISOLATE, BLIND ->
                            GIVEN.isPresent() ? "control of the database's server" : "";
                    case LOCKED_TABLE, LOCKED_STEP ->
                            tables.flavour().lockTable().isEmpty()
                                    ? "a way to lock a table of this database"
                                    : "";
                    default -> "";
                };
        if (!lack.isEmpty()) {
            System.out.println("skipped " + fault + ", which needs " + lack);
        }
        return lack.isEmpty();
    }

    @AfterAll
    static void printFigures() {
        HIGHEST.forEach((name, value) -> System.out.println("highest " + name + " " + value));
        TOTALS.forEach((name, total) -> System.out.println("total " + name + " " + total));
    }

    /**
     * The seeds take the faults in turn. Most faults have three nodes at every sixth of their
     * turns, and a pair as often. Those that concern the relays of several servers have a cluster
     * more often.
     */
    @TestFactory
    Stream<DynamicTest> everyDurableMethodTakesEffectOnce() {
        int first = Integer.getInteger("ledger.first", 0);
        int processes = Integer.getInteger("ledger.processes", 0);
        if (processes > 0) {
            return IntStream.iterate(
                            first, seed -> seed < first + processes, seed -> seed + PROCESSES)
                    .mapToObj(
                            seed ->
                                    DynamicTest.dynamicTest(
                                            "processes from " + seed, () -> runProcesses(seed)));
        }
        String chosen = System.getProperty("ledger.faults", "");
        List<LedgerFault> faults =
                LedgerFault.parse(chosen, Integer.getInteger("ledger.nodes", 3) > 1).stream()
                        .filter(fault -> !(SAGAS_ONLY && fault.needsEntries()))
                        .filter(KitLedgerTest::isPossible)
                        .toList();
        assumeFalse(faults.isEmpty(), "none of the faults is possible");
        return IntStream.range(first, first + Integer.getInteger("ledger.seeds", faults.size()))
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed, faults)));
    }

    /* The first turn of a cut has three nodes, and the second a pair. */
    @Test
    void allWorkGoesOnAtTheWinnerOfAPairsCut() throws SQLException {
        run(1, List.of(LedgerFault.CUT));
    }

    private static int nodes(int seed, List<LedgerFault> faults) {
        int turn = seed / faults.size();
        return switch (faults.get(seed % faults.size())) {
            case VANISH, ISOLATE -> 3;
            case KILL -> new int[] {3, 2, 1}[turn % 3];
            case CUT, BACKLOG, BLIND -> 3 - turn % 2;
            default -> SIZES[(turn + seed % faults.size()) % SIZES.length];
        };
    }

    private static void run(int seed, List<LedgerFault> faults) throws SQLException {
        int nodes = Integer.getInteger("ledger.nodes", nodes(seed, faults));
        int rounds = Integer.getInteger("ledger.rounds", 1);
        List<String> schedule = new ArrayList<>();
        Supplier<String> title = () -> "seed %d, nodes %d, %s".formatted(seed, nodes, schedule);
        MockPartners partners = new MockPartners();
        clearTables();
        // A rename fills a function, which is quicker with a small one.
        boolean renames = rounds == 1 && faults.get(seed % faults.size()) == LedgerFault.RENAME;
        int calls = renames ? Routes.DEPTH : Site.CALLS;
        Findings findings;
        try (KitSite site =
                new KitSite(
                        nodes,
                        SAGAS_ONLY ? Version.SAGAS : Version.FIRST,
                        calls,
                        pool,
                        partners,
                        seed)) {
            findings =
                    new LedgerRun(site, database, tables, partners, seed, schedule::add)
                            .run(
                                    rounds == 1
                                            ? List.of(faults.get(seed % faults.size()))
                                            : faults.stream()
                                                    .filter(fault -> fits(fault, nodes))
                                                    .toList(),
                                    rounds);
        } catch (Exception | AssertionError e) {
            System.out.println(title.get() + ": " + e);
            throw new AssertionError(title.get(), e);
        }
        List<Violation> violations = findings.violations();
        System.out.println(title.get() + ": " + (violations.isEmpty() ? "ok" : violations));
        findings.knownFailures().forEach(line -> System.out.println("seed " + seed + ", " + line));
        findings.figures()
                .forEach((name, series) -> HIGHEST.merge(name, (long) series.max(), Math::max));
        assertThat(violations).as(title).isEmpty();
    }

    private static void clearTables() throws SQLException {
        if (GIVEN.isPresent()) {
            GIVEN.get().renew(tables);
        } else {
            tables.clear();
        }
    }

    /** Runs processes without other work or faults, on a node, a pair and three nodes in turn. */
    private static void runProcesses(int first) throws Exception {
        int nodes = Integer.getInteger("ledger.nodes", 1 + first / PROCESSES % 3);
        List<String> schedule = new ArrayList<>();
        MockPartners partners = new MockPartners();
        clearTables();
        List<Violation> violations = new ArrayList<>();
        try (KitSite site =
                new KitSite(nodes, Version.PROCESSES, Site.CALLS, pool, partners, first)) {
            ProcessTraffic processes =
                    new ProcessTraffic(site, tables, partners.gate(), first, schedule::add);
            violations.addAll(processes.aim(PROCESSES, Version.PROCESSES));
            violations.addAll(processes.verdict());
            violations.addAll(new TenantJudge(tables).verdict());
            processes
                    .takeHits()
                    .forEach((aim, hits) -> TOTALS.merge(aim.toString(), (long) hits, Long::sum));
        }
        for (String kind : tables.texts("SELECT kind FROM process_rows")) {
            TOTALS.merge("rows " + kind, 1L, Long::sum);
        }
        String title = "processes from %d, nodes %d".formatted(first, nodes);
        System.out.println(title + ": " + (violations.isEmpty() ? "ok" : violations));
        assertThat(violations).as("%s, %s", title, schedule).isEmpty();
    }

    private static boolean fits(LedgerFault fault, int nodes) {
        return switch (fault) {
            case VANISH, ISOLATE -> nodes > 2;
            default -> nodes > 1 || !fault.needsFailover();
        };
    }
}
