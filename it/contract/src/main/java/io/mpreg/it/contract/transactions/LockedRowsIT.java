package io.mpreg.it.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.it.probe.depot.CachingDepot;
import io.mpreg.it.probe.depot.CachingServlet;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The locked sample of the manual loses no update with JPA's defaults at REPEATABLE READ. Two
 * applications stand for two servers, because each has its own cache of entities. WildFly has no
 * such cache, and turns that level in a web.xml into READ COMMITTED.
 */
@Tag("external")
public class LockedRowsIT extends NodeFixture {

    private static final TestDatabase DATABASE = TestDatabase.mariadb();
    private static final List<Probe> DEPOTS = List.of(new Probe("north"), new Probe("south"));

    static {
        DATABASE.execute("CREATE TABLE parcels (id VARCHAR(36) PRIMARY KEY, scans INT)");
    }

    @Deployment(name = "north", order = 2, testable = false)
    public static WebArchive north() {
        return Deployments.depot("north", DATABASE);
    }

    @Deployment(name = "south", order = 3, testable = false)
    public static WebArchive south() {
        return Deployments.depot("south", DATABASE)
                .addClasses(CachingDepot.class, CachingServlet.class)
                .addAsResource(
                        new StringAsset(Deployments.JOIN + "\n" + Deployments.OUTBOX),
                        Deployments.CONFIGURATION);
    }

    @BeforeEach
    void insertParcel() {
        DATABASE.execute("INSERT INTO parcels VALUES ('" + id + "', 0)");
    }

    @Test
    void twoApplicationsCountByTurns() {
        for (int i = 0; i < 20; i++) {
            DEPOTS.get(i % 2).get("once?id=" + id);
        }

        assertScans(20);
    }

    @Test
    void aCallersEarlierReadHidesNoUpdate() {
        List<CompletableFuture<Void>> callers =
                IntStream.range(0, 4)
                        .mapToObj(
                                i ->
                                        CompletableFuture.runAsync(
                                                () -> countTwice(DEPOTS.get(i % 2)),
                                                work -> new Thread(work).start()))
                        .toList();
        callers.forEach(CompletableFuture::join);

        assertScans(4 * 10 * 2);
    }

    private void countTwice(Probe depot) {
        for (int i = 0; i < 10; i++) {
            depot.get("twice?id=" + id);
        }
    }

    private void assertScans(int scans) {
        assertThat(DATABASE.count("parcels WHERE id = '" + id + "' AND scans = " + scans)).isOne();
    }

    @Test
    void aPlainReadGetsAWarningInItsCallersTransaction() throws IOException {
        Probe south = DEPOTS.get(1);
        // The relay learns the isolation level with its first connection.
        eventually(
                () ->
                        assertThat(
                                        DATABASE.count(
                                                "information_schema.tables WHERE table_name = 'MPREG_INBOX'"))
                                .isOne());
        south.get("own?id=" + id);
        south.get("twice?id=" + id);
        assertThat(snapshotWarnings()).isEmpty();

        south.get("joined?id=" + id);
        south.get("joined?id=" + id);

        assertThat(snapshotWarnings())
                .hasSize(Deployments.isLiberty() ? 1 : 0)
                .allMatch(line -> line.contains("CachingDepot.count"));
    }

    private List<String> snapshotWarnings() throws IOException {
        return serverLog().filter(line -> line.contains("within a transaction at")).toList();
    }

    @Test
    void aPlainReadGetsAWarningWhereEntitiesAreCached() throws IOException {
        assertThat(serverLog().filter(line -> line.contains("does not protect the entities")))
                .hasSize(Deployments.isLiberty() ? 1 : 0)
                .allMatch(line -> line.contains("CachingDepot.count") && !line.contains(".Depot."));
    }
}
