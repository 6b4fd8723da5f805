package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.LogLines;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.monitor.HealthStatus;
import io.mpreg.api.monitor.MonitorReading;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.transaction.DeferredOperation;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Senders whose connections may lead to another database than the relay's. */
class RoutingCheckTest extends OutboxFixture {

    private final RowsInMemory memory = new RowsInMemory(true, new OwnerCommits());
    private final OutboxRelay own = relay(table, memory, Edition.DEFAULT);
    private final RoutingCheck check =
            new RoutingCheck(database, inbox, memory, now::get, this::watch);
    private final OutboxMonitor monitor =
            new OutboxMonitor(
                    database,
                    table,
                    memory,
                    new OutboxSearcher(database, table, Runnable::run),
                    reading -> reading,
                    Edition.DEFAULT,
                    Optional::empty);

    private boolean stuck;

    RoutingCheckTest() {
        super("h2");
    }

    @BeforeEach
    void catchUp() {
        run(2, own);
    }

    private void watch() {
        if (!stuck) {
            check.step();
        }
    }

    private static Connection anotherDatabase() throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:h2:mem:" + UUID.randomUUID());
        try (Statement statement = connection.createStatement()) {
            statement.execute("RUNSCRIPT FROM 'classpath:/META-INF/mpreg/ddl/h2.sql'");
        }
        return connection;
    }

    /** A connection that reports any URL, as it would behind a proxy or to another host. */
    record Reporting(Connection to, String url) {
        DatabaseMetaData getMetaData() {
            return Partial.of(DatabaseMetaData.class, this);
        }

        String getURL() {
            return url;
        }

        int getTransactionIsolation() throws SQLException {
            return to.getTransactionIsolation();
        }

        PreparedStatement prepareStatement(String sql) throws SQLException {
            return to.prepareStatement(sql);
        }
    }

    private void verify(Connection connection, String url) throws SQLException {
        check.verify(Partial.of(Connection.class, new Reporting(connection, url)));
    }

    /** Sends in a transaction that commits, and lets the relay work. */
    private void send(Connection connection, String url, boolean undone) throws SQLException {
        verify(connection, url);
        connection.setAutoCommit(false);
        Savepoint before = connection.setSavepoint();
        DeferredOperation send = operations.send("q", QueueMessage.of(1));
        byte[] body = body(send).toBytes();
        RowsInMemory.Writer copies = memory.new Writer();
        copies.add(
                table.insertWithKey(connection, database.dialect(), caller, send, body)
                        .orElseThrow(),
                caller,
                body);
        if (undone) {
            connection.rollback(before);
        }
        connection.commit();
        copies.end(true);
        drain(own);
        check.step();
    }

    private String homeUrl() throws SQLException {
        return database.single(connection -> connection.getMetaData().getURL());
    }

    @Test
    void aSendToADatabaseAtAnotherUrlIsRefusedWithOrWithoutTables() throws Exception {
        try (Connection tenant = anotherDatabase();
                Connection empty = DriverManager.getConnection("jdbc:h2:mem:")) {
            for (Connection other : new Connection[] {tenant, empty}) {
                assertThatThrownBy(() -> send(other, "jdbc:x://db/acme?password=secret", false))
                        .isInstanceOf(MpregConfigException.class)
                        .hasMessageContaining("another database than the relay reads (db/acme)")
                        .hasMessageNotContaining("secret");
            }
        }
        assertThat(monitor.read().status()).isEqualTo(HealthStatus.HEALTHY);
    }

    @Test
    void anotherUrlOfTheSameDatabaseIsCheckedOnce() throws Exception {
        try (Connection same = server.connect()) {
            send(same, "jdbc:x://second-host/shop", false);
            server.sql("DELETE FROM MPREG_INBOX WHERE RECEIVER = '#sentinel'");
            send(same, "jdbc:x://second-host/shop", false);
        }
        assertThat(node.delivered).hasSize(2);
        assertThat(server.sql("SELECT RECEIVER FROM MPREG_INBOX")).containsOnly("#relay");
    }

    @Test
    void aRowBehindTheSameUrlRaisesAnAlertAtTheNextSendThere() throws Exception {
        try (LogLines log = new LogLines(OutboxRelay.class.getName());
                Connection tenant = anotherDatabase();
                Connection same = server.connect()) {
            send(tenant, homeUrl(), false);
            send(same, homeUrl(), false);
            assertThat(monitor.read().status()).isEqualTo(HealthStatus.HEALTHY);
            assertThat(monitor.read().values()).containsEntry("missingRows", 1.0);
            assertThat(log.with("lacks the row of a committed transaction"))
                    .singleElement()
                    .asString()
                    .contains("SEND q as ");
            send(tenant, homeUrl(), false);
            send(same, homeUrl(), false);
            assertThatThrownBy(() -> send(tenant, homeUrl(), false))
                    .hasMessageContaining("another database");
        }
        MonitorReading reading = monitor.read();
        assertThat(reading.status()).isEqualTo(HealthStatus.CRITICAL);
        assertThat(reading.message()).contains("#stranded-rows");
    }

    @Test
    void sendersPassWhileTheyHaveTheWholePool() throws Exception {
        String home = homeUrl();
        try (Connection same = server.connect();
                Connection tenant = anotherDatabase()) {
            send(same, home, true);
            server.sql("DELETE FROM MPREG_INBOX WHERE RECEIVER = '#sentinel'");
            server.pool =
                    () -> {
                        throw new SQLException("the pool is exhausted");
                    };
            verify(same, home);
            verify(tenant, "jdbc:x://db/acme");

            server.pool = server::connect;
            check.step();
            assertThat(monitor.read().status()).isEqualTo(HealthStatus.HEALTHY);
            assertThatThrownBy(() -> verify(tenant, "jdbc:x://db/acme"))
                    .hasMessageContaining("another database");
        }
        assertThat(monitor.read().status()).isEqualTo(HealthStatus.CRITICAL);
    }

    /* If each of them waited, they would take hours. */
    @Test
    @Tag("slow")
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void onlyOneSenderWaitsForAStuckRelay() throws Exception {
        stuck = true;
        try (Connection same = server.connect()) {
            for (int i = 0; i < 10_000; i++) {
                verify(same, "jdbc:x://standby/shop");
            }
        }
    }

    @Test
    void aSavepointIsNoAlarmEvenForASenderWithAnOldSnapshot() throws Exception {
        try (Connection same = server.connect();
                Connection old = server.connect();
                Statement statement = old.createStatement()) {
            old.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            old.setAutoCommit(false);
            statement.execute("SELECT * FROM MPREG_INBOX");
            send(same, homeUrl(), true);
            assertThat(memory.misses()).isOne();
            send(old, homeUrl(), false);

            now.addAndGet(600_000);
            server.sql("DELETE FROM MPREG_INBOX WHERE RECEIVER = '#sentinel'");
            send(same, homeUrl(), false);
        }
        assertThat(node.delivered).hasSize(2);
        assertThat(monitor.read().status()).isEqualTo(HealthStatus.HEALTHY);
    }
}
