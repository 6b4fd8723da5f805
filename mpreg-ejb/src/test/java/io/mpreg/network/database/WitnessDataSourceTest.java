package io.mpreg.network.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.ErrorCode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.naming.NameNotFoundException;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The witness with data sources that are misnamed, unfit, exhausted or hanging. */
class WitnessDataSourceTest extends VoteTableSteps {
    private final JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:", "", "");
    private final KeptConnection kept =
            new KeptConnection(
                    new NamedDataSource("jdbc/shop", name -> pool),
                    new WitnessErrors("jdbc/shop"),
                    platform);

    @AfterEach
    void closingReturnsAllConnections() {
        kept.close();
        closingEndsAllThreads();
        assertThat(pool.getActiveConnections()).isZero();
        assertFails(kept.submit(Connection::getAutoCommit), ErrorCode.UNAVAILABLE, "is closed");
        pool.dispose();
    }

    @ParameterizedTest
    @CsvSource({
        "java:/jdbc/shop, jdbc/shop",
        "java:jdbc/shop, jdbc/shop",
        "/jdbc/shop, jdbc/shop",
        "java:comp/env/jdbc/shop, jdbc/shop",
        "jdbc/shop, java:/jdbc/shop",
        "datasources/Shop, java:jboss/datasources/Shop",
        "java:/jboss/datasources/Shop, java:jboss/datasources/Shop",
        "java:comp/DefaultDataSource, java:comp/DefaultDataSource"
    })
    void aNameIsFoundWithThePrefixOfEitherServer(String typed, String bound) throws Exception {
        try (Connection connection = new NamedDataSource(typed, binding(Set.of(bound))).connect()) {
            assertThat(connection.getAutoCommit()).isTrue();
        }
    }

    @Test
    void anUnknownNameIsReportedUntilItIsBoundAndAnEmbeddedDatabaseForGood() {
        Set<String> bound = ConcurrentHashMap.newKeySet();
        JdbcVoteTable table = tableAt(binding(bound));
        assertFails(read(table), ErrorCode.BAD_CONFIGURATION, "is no data source", "JNDI name");
        bound.add("jdbc/shop");
        assertFails(read(table), ErrorCode.BAD_CONFIGURATION, "embedded", "third machine");
        assertFails(read(table), ErrorCode.BAD_CONFIGURATION, "embedded");
        assertFails(
                read(tableAt(name -> "a queue")), ErrorCode.BAD_CONFIGURATION, "is no data source");
    }

    @Test
    void anExhaustedPoolMattersOnlyUntilTheFirstConnection() throws SQLException {
        pool.setMaxConnections(1);
        Connection ofApplication = pool.getConnection();
        AtomicBoolean ranLate = new AtomicBoolean();
        CompletableFuture<Boolean> call = kept.submit(connection -> ranLate.getAndSet(true));
        time.advance(KeptConnection.TIMEOUT);
        assertFails(call, ErrorCode.TIMED_OUT, "no connection within 5 s", "exhausted");
        ofApplication.close();

        Connection first = kept.submit(connection -> connection).join();
        assertFails(
                kept.submit(connection -> connection.prepareStatement("SELECT 1 / 0").execute()),
                ErrorCode.UNAVAILABLE,
                "has failed");
        assertThat(kept.submit(connection -> connection).join()).isSameAs(first);
        assertThat(ranLate).isFalse();
    }

    @Test
    void hangingConnectionsAreReplacedUpToALimit() throws InterruptedException {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        Semaphore hanging = new Semaphore(0);
        for (int i = 0; i < KeptConnection.MAX_THREADS + 2; i++) {
            CompletableFuture<Boolean> call =
                    kept.submit(
                            connection -> {
                                hanging.release();
                                return answer.join();
                            });
            if (i < KeptConnection.MAX_THREADS) {
                assertThat(hanging.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
            }
            time.advance(KeptConnection.TIMEOUT);
            assertFails(call, ErrorCode.TIMED_OUT, "has not answered within 5 s", "network");
        }
        assertThat(threads).hasSize(KeptConnection.MAX_THREADS);

        answer.complete(true);
        assertThat(kept.submit(Connection::getAutoCommit).join()).isTrue();
        await().until(() -> pool.getActiveConnections() == 1);
        assertThat(hanging.availablePermits()).isZero();
    }

    @Test
    void aConnectionThatTheServerHasClosedIsNoMissingTable() {
        SqlTable table = new SqlTable("T", "ID INT");
        assertFails(
                kept.submit(
                        connection -> {
                            connection.close();
                            return table.readOrCreate(connection, Connection::getAutoCommit);
                        }),
                ErrorCode.UNAVAILABLE,
                "has failed");
    }

    private NamedDataSource.Naming binding(Set<String> bound) {
        return name -> {
            if (!bound.contains(name)) {
                throw new NameNotFoundException(name);
            }
            return pool;
        };
    }
}
