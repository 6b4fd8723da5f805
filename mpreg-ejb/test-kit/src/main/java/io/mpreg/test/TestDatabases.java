package io.mpreg.test;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.cache.ConnectionCache;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.narayana.NarayanaTransactionIntegration;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * The databases in memory that stand for a server's data sources. All nodes of a test share them,
 * and they outlast a node's crash.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TestDatabases implements AutoCloseable {
    private static final int CONNECTIONS = 100;

    private final Map<String, Database> byName = new HashMap<>();

    /** Returns the data source of a JNDI name; empty if H2 is not on the class path. */
    synchronized Optional<DataSource> named(String name) {
        if (DriverManager.drivers()
                .noneMatch(driver -> driver.getClass().getName().equals("org.h2.Driver"))) {
            return Optional.empty();
        }
        return Optional.of(byName.computeIfAbsent(name, any -> new Database()).pool);
    }

    @Override
    public synchronized void close() {
        for (Database database : byName.values()) {
            database.close();
        }
        byName.clear();
    }

    /** An empty database, with a pool that joins the kit's transactions. */
    private static final class Database {
        private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        private final AgroalDataSource pool;

        Database() {
            var settings = new AgroalDataSourceConfigurationSupplier();
            settings.connectionPoolConfiguration()
                    .maxSize(CONNECTIONS)
                    // The cache would keep each closed pool on the test's thread.
                    .connectionCache(ConnectionCache.none())
                    .acquisitionTimeout(Duration.ofSeconds(30))
                    .transactionIntegration(
                            new NarayanaTransactionIntegration(
                                    TestTransactions.manager(), TestTransactions.registry()))
                    .connectionFactoryConfiguration()
                    .jdbcUrl(url);
            try {
                pool = AgroalDataSource.from(settings);
            } catch (SQLException e) {
                throw new IllegalStateException("the test's database cannot be opened", e);
            }
        }

        void close() {
            pool.close();
            try (Connection last = DriverManager.getConnection(url);
                    Statement shutdown = last.createStatement()) {
                shutdown.execute("SHUTDOWN");
            } catch (SQLException e) {
                throw new IllegalStateException("the test's database cannot be closed", e);
            }
        }
    }
}
