package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Sender;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.MpregClusterTest;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.TransactionRequiredException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Beans with JPA and an outbox, on the kit's own database. */
@MpregTest(
        beans = PersistenceTest.Till.class,
        config = {"mpreg.client.compatibility=0.5", "mpreg.client.outbox=jdbc/shop"})
class PersistenceTest {
    @Entity(name = "Receipt")
    static class Receipt {
        @Id @GeneratedValue long id;
        String text = "";

        Receipt() {}

        Receipt(String text) {
            this.text = text;
        }
    }

    @ApplicationScoped
    static class Till {
        @PersistenceContext EntityManager database;
        @Inject TransactionSynchronizationRegistry transaction;

        @Inject
        @MpregQueue("sales")
        Sender<String> sales;

        private int tries;

        @Transactional
        void sell(String text) {
            database.persist(new Receipt("sold " + text));
            sales.send(text);
            if (text.equals("nothing")) {
                throw new IllegalArgumentException(text);
            }
        }

        @MpregConsumer(queue = "sales")
        void bill(String text) {
            database.persist(new Receipt("billed " + text));
            database.flush();
            if (text.equals("at the second try") && tries++ == 0) {
                throw new IllegalStateException(text);
            }
            if (text.equals("before a crash")) {
                transaction.registerInterposedSynchronization(new StopAfterCommit());
            }
        }

        void writeWithoutTransaction() {
            database.persist(new Receipt("lost"));
        }

        @Transactional
        void countStatements() {
            database.createNativeQuery("SET QUERY_STATISTICS TRUE").executeUpdate();
        }

        long statements() {
            String sum = "SELECT SUM(EXECUTION_COUNT) FROM INFORMATION_SCHEMA.QUERY_STATISTICS";
            return ((Number) database.createNativeQuery(sum).getSingleResult()).longValue();
        }

        Object database() {
            return database.createNativeQuery("SELECT DATABASE()").getSingleResult();
        }

        List<String> receipts() {
            return database.createQuery("SELECT r.text FROM Receipt r", String.class)
                    .getResultList();
        }
    }

    /** Keeps a delivery between its commit and its acknowledgement, until its node is killed. */
    private static final class StopAfterCommit implements Synchronization {
        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException killed) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @ApplicationScoped
    static class Hours {
        @Inject Till till;

        @MpregSchedule(every = "1h")
        void strike() {
            till.sell("time");
        }
    }

    @Test
    void rowsAndMessagesCommitOrRollBackTogether(Till till, TestNode node) {
        assertThatThrownBy(() -> till.sell("nothing")).isInstanceOf(IllegalArgumentException.class);
        till.sell("at the second try");
        node.settle();
        assertThat(till.receipts()).containsExactly("sold at the second try");

        node.advance(Duration.ofMinutes(1));

        assertThat(till.receipts())
                .containsExactlyInAnyOrder("sold at the second try", "billed at the second try");
    }

    @Test
    void aWriteNeedsATransaction(Till till) {
        assertThatThrownBy(till::writeWithoutTransaction)
                .isInstanceOf(TransactionRequiredException.class);
        assertThat(till.receipts()).isEmpty();
    }

    @Test
    @MpregClusterTest(nodes = 1)
    void aCrashBetweenCommitAndAcknowledgementRepeatsNoRow(TestCluster cluster) {
        ClusterNode node = cluster.node("a");
        node.bean(Till.class).sell("before a crash");
        cluster.settle();
        assertThat(node.client().queues().info("sales").orElseThrow().stats().inFlight()).isOne();

        node.kill();
        node.restart();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(node.bean(Till.class).receipts())
                .containsExactlyInAnyOrder("sold before a crash", "billed before a crash");
        assertThat(node.client().queues().info("sales").orElseThrow().stats().depth()).isZero();
    }

    @Test
    @Tag("slow")
    @MpregTest(beans = Hours.class)
    void anIdleOutboxDoesNotAskItsDatabaseInEachSecondOfAMonth(Till till, TestNode node) {
        till.countStatements();

        node.advance(Duration.ofDays(30).plusMinutes(1));

        assertThat(till.receipts()).filteredOn("billed time"::equals).hasSize(720);
        assertThat(till.statements()).isBetween(720L, Duration.ofDays(30).toSeconds() / 5);
    }

    @Singleton
    static class OwnDatabase {
        @Produces
        @Singleton
        @Named("jdbc/shop")
        DataSource shop() {
            JdbcDataSource own = new JdbcDataSource();
            own.setURL("jdbc:h2:mem:own;DB_CLOSE_DELAY=-1");
            return own;
        }
    }

    @Test
    @MpregTest(beans = OwnDatabase.class)
    void aUnitFindsTheBeanOfItsDataSourceWithoutThePrefixOfTheName(Till till) {
        assertThat(till.database()).isEqualTo("OWN");
    }

    @Test
    void withoutH2TheMissingDatabaseIsNamedWithItsRemedy(TestNode withH2) {
        withH2.close();
        org.h2.Driver.unload();
        try {
            assertThatThrownBy(
                            () ->
                                    TestNode.start(
                                                    Map.of("mpreg.client.compatibility", "0.5"),
                                                    Till.class)
                                            .close())
                    .hasStackTraceContaining("@Named(\"jdbc/shop\")")
                    .hasStackTraceContaining("add com.h2database:h2");
        } finally {
            org.h2.Driver.load();
        }
    }

    @Test
    @MpregTest(config = "mpreg.client.test-persistence=false")
    void anOlderEditionInjectsNothing(Till till) {
        assertThatThrownBy(till::receipts).isInstanceOf(NullPointerException.class);
    }
}
