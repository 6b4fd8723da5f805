package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.mpreg.bench.server.DatabaseServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The ledger on the test kit and PostgreSQL. The module's README has the properties. */
@Tag("external")
class KitLedgerTest {

    private static final boolean SAGAS_ONLY = Boolean.getBoolean("ledger.sagas-only");

    private static final int[] SIZES = {3, 1, 1, 2, 1, 1};

    private static DatabaseServer database;
    private static Tables tables;
    private static AgroalDataSource pool;

    @BeforeAll
    static void startDatabase() throws Exception {
        database =
                DatabaseServer.start("postgresql", Path.of("../..").toAbsolutePath(), freePort());
        tables = new Tables(database.database());
        // Only the database's processes crash, so the operating system keeps their writes.
        tables.execute("ALTER SYSTEM SET fsync = off");
        tables.execute("SELECT pg_reload_conf()");
        pool = KitSite.pool(database.database());
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @AfterAll
    static void stopDatabase() throws Exception {
        pool.close();
        tables.close();
        database.close();
    }

    /**
     * The seeds take the faults in turn. A fault has three nodes at every sixth of its turns, and a
     * pair as often.
     */
    @TestFactory
    Stream<DynamicTest> everyDurableMethodTakesEffectOnce() {
        List<LedgerFault> faults =
                LedgerFault.parse(System.getProperty("ledger.faults", "")).stream()
                        .filter(fault -> !(SAGAS_ONLY && fault.needsEntries()))
                        .toList();
        int first = Integer.getInteger("ledger.first", 0);
        return IntStream.range(first, first + Integer.getInteger("ledger.seeds", faults.size()))
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed, faults)));
    }

    /* With this seed, the loser's node has parked rows that the winner must take over. */
    @Test
    void allWorkGoesOnAtTheWinnerOfAPairsCut() throws SQLException {
        run(1, List.of(LedgerFault.CUT), 2);
    }

    private static void run(int seed, List<LedgerFault> faults) throws SQLException {
        int size = SIZES[(seed / faults.size() + seed % faults.size()) % SIZES.length];
        run(seed, faults, Integer.getInteger("ledger.nodes", size));
    }

    private static void run(int seed, List<LedgerFault> faults, int nodes) throws SQLException {
        int rounds = Integer.getInteger("ledger.rounds", 1);
        List<String> schedule = new ArrayList<>();
        Supplier<String> title = () -> "seed %d, nodes %d, %s".formatted(seed, nodes, schedule);
        MockPartners partners = new MockPartners();
        tables.clear();
        List<Violation> violations;
        try (KitSite site =
                new KitSite(
                        nodes, SAGAS_ONLY ? Version.SAGAS : Version.FIRST, pool, partners, seed)) {
            violations =
                    new LedgerRun(site, database, tables, partners, seed, schedule::add)
                            .run(
                                    rounds == 1
                                            ? List.of(faults.get(seed % faults.size()))
                                            : faults,
                                    rounds);
        } catch (Exception | AssertionError e) {
            System.out.println(title.get() + ": " + e);
            throw new AssertionError(title.get(), e);
        }
        System.out.println(title.get() + ": " + (violations.isEmpty() ? "ok" : violations));
        assertThat(violations).as(title).isEmpty();
    }
}
