package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.cache.ConnectionCache;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.narayana.NarayanaTransactionIntegration;
import io.mpreg.api.MpregClient;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An outbox on the test kit, set up as the manual says. */
class KitOutboxTest {

    @ApplicationScoped
    static class Shop {
        @Inject MpregClient mpreg;

        @Produces
        @Singleton
        @Named("jdbc/shop")
        static AgroalDataSource open(
                TransactionManager manager, TransactionSynchronizationRegistry registry)
                throws SQLException {
            var configuration = new AgroalDataSourceConfigurationSupplier();
            configuration
                    .connectionPoolConfiguration()
                    .maxSize(5)
                    // The cache would keep each closed node on the test's thread.
                    .connectionCache(ConnectionCache.none())
                    .transactionIntegration(new NarayanaTransactionIntegration(manager, registry))
                    .connectionFactoryConfiguration()
                    .jdbcUrl("jdbc:h2:mem:shop");
            return AgroalDataSource.from(configuration);
        }

        static void close(@Disposes AgroalDataSource pool) {
            pool.close();
        }

        @Transactional
        void order(int number) {
            mpreg.queues().send("orders", number);
        }
    }

    @Test
    void aRefusedRowRaisesItsAlert() throws SQLException {
        try (TestNode node = TestNode.start(Site.applicationKeys("0.5", "jdbc/shop"), Shop.class);
                Connection database = node.bean(AgroalDataSource.class).getConnection();
                Statement insert = database.createStatement()) {
            insert.executeUpdate(
                    "INSERT INTO MPREG_OUTBOX (ID, APPLICATION, ORIGIN, DESTINATION, CREATED, REFUSAL, BODY) VALUES ('id', 'application', 'a', 'SEND orders', 0, 'no', X'00')");
            node.advance(Duration.ofSeconds(30));
            assertThat(node.client().monitor().alerts().items())
                    .anyMatch(alert -> alert.type().equals("outbox_refused"));
        }
    }

    @Test
    void theRelayRetriesOnVirtualTime() {
        Map<String, String> keys = new HashMap<>(Site.applicationKeys("0.5", "jdbc/shop"));
        keys.put("mpreg.queue.max-depth", "1");
        try (TestNode node = TestNode.start(keys, Shop.class)) {
            node.bean(Shop.class).order(1);
            node.bean(Shop.class).order(2);
            node.settle();
            assertThat(node.client().queues().purge("orders")).isOne();
            node.settle();
            assertThat(node.client().queues().browse("orders", 10)).isEmpty();
            node.advance(Duration.ofSeconds(3));
            assertThat(node.client().queues().browse("orders", 10)).hasSize(1);
        }
    }
}
