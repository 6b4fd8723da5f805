package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.api.MpregStorageException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.cdi.fake.DatabaseServer;
import io.mpreg.api.cdi.outbox.dialect.Dialect;
import io.mpreg.api.cdi.outbox.v050.ParkingRule;
import io.mpreg.api.queue.QueueMessage;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The behaviour of outbox and inbox that only a real server and its driver show. */
@Tag("external")
class DatabaseServersTest {

    /** The rules for both servers. */
    abstract static class OnAServer extends OutboxFixture {
        private final String product;

        OnAServer(String product) {
            super(product);
            this.product = product;
        }

        /** Creates a user without rights on tables, as whom the data source then connects. */
        abstract void connectAsNewUser(String name) throws Exception;

        /** Lets a user have one connection. */
        abstract String limitToOneConnection(String name);

        /** Locks rows as a relay does beside 0.5.0. */
        int lock(Connection connection, List<OutboxRow.Head> rows) throws SQLException {
            Map<Long, Long> created = new HashMap<>();
            rows.forEach(row -> created.put(row.sequence(), row.created()));
            return new ParkingRule("shop", "here", clock, now::get, Duration.ofMinutes(1))
                    .lock(connection, Dialect.of(connection), created);
        }

        @Test
        void aRelayHasNoLockWhileItWaitsForItsNode() throws Exception {
            writeAtOnce(table, "q", IntStream.range(0, 3));
            drain(
                    relay,
                    (sender, batch) -> {
                        database.local(
                                other -> {
                                    try (Statement lock = other.createStatement()) {
                                        lock.execute(
                                                "SELECT * FROM MPREG_OUTBOX FOR UPDATE NOWAIT");
                                        return lock.execute(
                                                "SELECT * FROM MPREG_INBOX FOR UPDATE NOWAIT");
                                    }
                                });
                        return deliver(sender, batch);
                    });
            assertThat(node.delivered).hasSize(3);
        }

        void connectAs(String name) {
            server.pool =
                    () -> DriverManager.getConnection(server.url.replace("=tester", "=" + name));
        }

        @Test
        void aRestartLosesNoRowAndHandsNoneToAnotherServer() {
            OutboxTable there = table("shop", "there");
            OutboxRelay relayThere = relay(there);
            Ulid id = operations.nextId();
            claim("q", "", id);
            write(there, "q", 1);
            try {
                assertThatThrownBy(
                                () ->
                                        step(
                                                relayThere,
                                                (sender, batch) -> {
                                                    DatabaseServer.of(product).stop();
                                                    return deliver(sender, batch);
                                                }))
                        .isInstanceOf(MpregStorageException.class);
                now.addAndGet(PAST_TAKEOVER_MS);
                assertThatThrownBy(() -> drain(relay)).isInstanceOf(MpregStorageException.class);
                assertThatThrownBy(() -> claim("q", "", id))
                        .isInstanceOf(MpregStorageException.class);
            } finally {
                DatabaseServer.of(product).start();
            }
            node.delivered.clear();

            write(table, "q", 2);
            run(6, relay);
            assertThat(node.delivered).containsExactly("q 2");
            drain(relayThere);
            assertThat(node.delivered).containsExactly("q 2", "q 1");
            assertThat(claim("q", "", id)).isFalse();

            write(there, "q", 3);
            run(12, relay);
            assertThat(node.delivered).contains("q 3");
        }

        @Test
        void aUserWithoutRightsGetsTheScript() throws Exception {
            connectAsNewUser("clerk");
            assertThatThrownBy(() -> write(table, "q", 1))
                    .isInstanceOf(MpregConfigException.class)
                    .hasMessageContaining("CREATE TABLE MPREG_OUTBOX");
        }

        private void connectWithRights(String name, String onInbox) throws Exception {
            connectAsNewUser(name);
            try (Connection owner = server.connect();
                    Statement statement = owner.createStatement()) {
                String user = product.equals("mariadb") ? name + "@127.0.0.1" : name;
                if (product.equals("postgresql")) {
                    statement.execute("GRANT USAGE ON SCHEMA " + owner.getSchema() + " TO " + user);
                }
                statement.execute("GRANT ALL ON MPREG_OUTBOX TO " + user);
                statement.execute("GRANT " + onInbox + " ON MPREG_INBOX TO " + user);
            }
        }

        @Test
        void aUserWhoMayNotUpdateTheInboxRelaysAndTakesOver() throws Exception {
            OutboxTable there = table("shop", "there");
            write(there, "q", 1);
            connectWithRights("modest", "SELECT, INSERT, DELETE");
            OutboxRelay dying = relay(there);
            run(2, dying);
            write(there, "q", 2);
            assertThatThrownBy(
                            () ->
                                    drain(
                                            dying,
                                            (sender, batch) -> {
                                                throw new IllegalStateException("killed");
                                            }))
                    .hasMessage("killed");

            run(3, relay);
            assertThat(node.delivered).containsExactly("q 1");
            run(4, relay);
            assertThat(node.delivered).containsExactly("q 1", "q 2");
        }

        @Test
        void aUserWhoHasOnlyTheOlderTablesCanStillSend() throws Exception {
            write(table, "q", 1);
            connectWithRights("upgrader", "ALL");
            StepRows rows =
                    new StepRows(database, new StepTable("shop", clock, Duration.ofDays(7)));

            assertThatThrownBy(() -> rows.find(new StepKey("key", "claim", false, 0)))
                    .isInstanceOf(MpregConfigException.class)
                    .hasMessageContaining("create the table MPREG_STEP");
            write(table, "q", 2);
            drain(relay);
            assertThat(node.delivered).containsExactly("q 1", "q 2");
        }

        @Test
        void anExceededQuotaIsNoMistakeInTheConfiguration() throws Exception {
            connectAsNewUser("frugal");
            try (Connection owner = server.connect();
                    Statement statement = owner.createStatement()) {
                statement.execute(limitToOneConnection("frugal"));
            }
            try (Connection only = server.pool.call()) {
                assertThatThrownBy(() -> write(table, "q", 1))
                        .isInstanceOf(MpregStorageException.class);
                assertThat(only.isClosed()).isFalse();
            }
        }

        @Test
        void thePurgeDoesNotWaitForARunningConsumer() throws Exception {
            database.local(
                    connection -> {
                        for (int i = 0; i < 100; i++) {
                            claim(connection, new InboxKey("q", "", operations.nextId()));
                        }
                        return true;
                    });
            now.addAndGet(3_600_000);
            try (Connection consumer = server.connect()) {
                consumer.setAutoCommit(false);
                claim(consumer, new InboxKey("running", "", operations.nextId()));
                purge();
                consumer.commit();
            }
            assertThat(server.sql("SELECT RECEIVER FROM MPREG_INBOX")).containsExactly("running");
        }

        @Test
        void theRelayDoesNotWaitForAnOpenTransaction() throws Exception {
            writeAtOnce(table, "many", IntStream.range(0, 150));
            write(table, "q", 1);
            try (Connection sender = server.connect()) {
                sender.setAutoCommit(false);
                table.insert(sender, caller, body(operations.send("q", QueueMessage.of(2))));
                write(table, "q", 3);
                drain(relay);
                sender.commit();
            }
            drain(relay);
            assertThat(List.copyOf(node.delivered)).hasSize(153).endsWith("q 1", "q 3", "q 2");
        }
    }

    @Nested
    class Postgresql extends OnAServer {
        Postgresql() {
            super("postgresql");
        }

        @Override
        void connectAsNewUser(String name) throws Exception {
            server.sql("CREATE USER " + name + " PASSWORD 'only-for-tests'");
            connectAs(name);
        }

        @Override
        String limitToOneConnection(String name) {
            return "ALTER USER " + name + " CONNECTION LIMIT 1";
        }

        @Test
        @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
        void theLockOfASilentServerOf050StopsOnlyItsOwnRows() throws Exception {
            write(table("shop", "there"), "q", 1);
            asWrittenBy050(table("shop", "there"));
            now.addAndGet(PAST_TAKEOVER_MS);
            try (Connection frozen = server.connect();
                    Statement lock = frozen.createStatement()) {
                frozen.setAutoCommit(false);
                lock.executeUpdate("UPDATE MPREG_OUTBOX SET ATTEMPTS = 1");
                run(6, relay);
                write(table, "q", 2);
                drain(relay);
                assertThat(node.delivered).containsExactly("q 2");
                frozen.rollback();
            }
            run(10, relay);
            assertThat(node.delivered).containsExactly("q 2", "q 1");
        }

        @Test
        void theDatabaseEndsOnlyTheTransactionOfASilentRelay() throws Exception {
            write(table, "q", 1);
            try (Connection connection = server.connect();
                    Statement show = connection.createStatement()) {
                connection.setAutoCommit(false);
                lock(connection, heads(table));
                for (String limit : List.of("1min", "0")) {
                    try (ResultSet value =
                            show.executeQuery("SHOW idle_in_transaction_session_timeout")) {
                        assertThat(value.next() ? value.getString(1) : "").isEqualTo(limit);
                    }
                    connection.commit();
                }
            }
        }

        @Test
        void theRelayLowersTheIsolationOfItsTransactionAndNotOfTheSession() {
            connectSerializable();

            assertThat(setting("transaction_isolation")).isEqualTo("read committed");
            assertThat(setting("default_transaction_isolation")).isEqualTo("serializable");
        }

        @Test
        void theRelayWorksWhereItsTransactionHasBegunWithASavepoint() {
            connectSerializable();
            var plain = server.pool;
            server.pool =
                    () -> {
                        Connection connection = plain.call();
                        connection.setAutoCommit(false);
                        connection.setSavepoint();
                        return connection;
                    };

            write(table, "q", 1);
            drain(relay);

            assertThat(node.delivered).containsExactly("q 1");
        }

        private void connectSerializable() {
            server.pool =
                    () -> {
                        Connection connection = server.connect();
                        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
                        return connection;
                    };
        }

        private String setting(String name) {
            return database.local(
                    connection -> {
                        try (Statement statement = connection.createStatement();
                                ResultSet value = statement.executeQuery("SHOW " + name)) {
                            return value.next() ? value.getString(1) : "";
                        }
                    });
        }
    }

    @Nested
    class Mariadb extends OnAServer {
        Mariadb() {
            super("mariadb");
        }

        @Override
        void connectAsNewUser(String name) throws Exception {
            server.sql("CREATE USER " + name + "@127.0.0.1 IDENTIFIED BY 'only-for-tests'");
            server.sql("GRANT SHOW VIEW ON * TO " + name + "@127.0.0.1");
            connectAs(name);
        }

        @Override
        String limitToOneConnection(String name) {
            return "ALTER USER " + name + "@127.0.0.1 WITH MAX_USER_CONNECTIONS 1";
        }

        @Test
        void aBatchTransfersOnlyTheBodiesThatItDelivers() throws Exception {
            for (int i = 0; i < 6; i++) {
                write(table, "q", new Payload("text/plain", new byte[300_000]));
            }
            long before = bytesSent();
            step(relay, this::deliver);
            assertThat(node.delivered).hasSize(1);
            assertThat(bytesSent() - before).isBetween(300_000L, 400_000L);
        }

        private long bytesSent() throws SQLException {
            try (Connection connection = server.connect();
                    Statement statement = connection.createStatement();
                    ResultSet status =
                            statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Bytes_sent'")) {
                assertThat(status.next()).isTrue();
                return status.getLong(2);
            }
        }

        @Test
        void aDriverWithoutBatchCountsLocksNoRowThatIsGone() throws Exception {
            server.pool = () -> DriverManager.getConnection(server.url + "&useBulkStmts=true");
            write(table, "q", 1);
            write(table, "q", 2);
            int locked =
                    database.local(
                            late -> {
                                var rows = heads(table);
                                assertThat(rows).hasSize(2);
                                drain(relay);
                                return lock(late, rows);
                            });
            assertThat(locked).isZero();
            assertThat(node.delivered).containsExactly("q 1", "q 2");
        }

        @Test
        void aCollationThatIgnoresCaseAndAccentsConfusesNoGroups() throws Exception {
            purge();
            server.sql(
                    "ALTER TABLE MPREG_INBOX CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci");
            Ulid id = operations.nextId();
            List<String> groups = List.of("resume", "Resume", "résumé");
            assertThat(groups).allMatch(group -> claim("q", group, id));
            assertThat(groups).noneMatch(group -> claim("q", group, id));
        }
    }
}
