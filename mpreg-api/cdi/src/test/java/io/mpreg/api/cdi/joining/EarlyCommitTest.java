package io.mpreg.api.cdi.joining;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.mpreg.api.Payload;
import io.mpreg.api.cdi.outbox.dialect.Dialect;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.inject.Singleton;
import java.sql.DriverManager;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer with a statement that commits its transaction. */
@ParameterizedClass
@ValueSource(strings = {"h2", "mariadb", "postgresql"})
@Tag("external")
class EarlyCommitTest extends TransactionFixture {

    @Singleton
    static class Import {
        Callable<?> work;

        @MpregConsumer(queue = "files")
        public void load(int file) throws Exception {
            work.call();
        }
    }

    private final boolean postgresql;

    EarlyCommitTest(String database) {
        super(database);
        postgresql = database.equals("postgresql");
    }

    @BeforeEach
    void createTables() throws Exception {
        server.sql("CREATE TABLE STAGING (ID INT)");
        server.sql("CREATE TABLE LOADED (ID INT)");
    }

    private void startImport() throws Exception {
        start(OUTBOX, Import.class);
        node.awaitRegistration();
    }

    private String deliver(Callable<?> work) throws Exception {
        container.select(Import.class).get().work = work;
        node.queues.deliver("files", Payload.json("1"));
        return node.queues.awaitSettlement();
    }

    private void commitEarly() throws Exception {
        server.sql(postgresql ? "COMMIT" : "TRUNCATE TABLE STAGING");
    }

    private boolean load(int id, boolean fails) throws Exception {
        commitEarly();
        server.sql("INSERT INTO LOADED VALUES (" + id + ")");
        if (fails) {
            throw new IllegalStateException("a bad line");
        }
        return true;
    }

    private void assertOnlyTheNextTryLoads() throws Exception {
        assertThat(deliver(() -> load(2, false))).isEqualTo("ack 1");
        assertThat(deliver(() -> load(3, false))).isEqualTo("ack 1");
        assertThat(server.sql("SELECT ID FROM LOADED")).containsExactly("2");
    }

    @Test
    void aFailureAfterItIsRetriedAndASendBeforeItStays() throws Exception {
        startImport();

        String settlement =
                deliver(
                        () -> {
                            mpreg.queues().send("before", 1);
                            commitEarly();
                            mpreg.queues().send("after", 1);
                            throw new IllegalStateException("a bad line");
                        });

        assertThat(settlement).isEqualTo("nack 1 a bad line");
        assertThat(atNode.awaitDelivery()).isEqualTo("before 1");
        assertOnlyTheNextTryLoads();
        assertThat(atNode.delivered).doesNotContain("after 1");
        assertThat(log).anyMatch(line -> line.contains("consumer Import.load was committed early"));
    }

    @Test
    void aStatementThatCommitsDuringTheFlushConfirmsNothing() throws Exception {
        startImport();
        Runnable flush =
                () -> {
                    try {
                        load(1, true);
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                };

        assertThat(
                        deliver(
                                () -> {
                                    server.atFlush(flush);
                                    return true;
                                }))
                .startsWith("nack");

        assertOnlyTheNextTryLoads();
    }

    @Test
    void aFailedStatementAfterItIsRetried() throws Exception {
        startImport();
        assertThat(
                        deliver(
                                () -> {
                                    commitEarly();
                                    return server.sql("INSERT INTO MISSING VALUES (1)");
                                }))
                .startsWith("nack");
        assertOnlyTheNextTryLoads();
    }

    @Test
    void aUserWhoMayNotUpdateTheInboxConfirmsToo() throws Exception {
        assumeFalse(postgresql, "its rows need no update");
        for (String statement :
                Dialect.named(server.url.contains("h2") ? "H2" : "MariaDB").create("MPREG_")) {
            server.sql(statement);
        }
        boolean h2 = server.url.contains("h2");
        String user = h2 ? "loader" : "loader@127.0.0.1";
        server.sql(
                "CREATE USER "
                        + user
                        + (h2 ? " PASSWORD" : " IDENTIFIED BY")
                        + " 'only-for-tests'");
        server.sql("GRANT SELECT, INSERT, DELETE ON MPREG_INBOX TO " + user);
        for (String table : List.of("MPREG_OUTBOX", "STAGING", "LOADED")) {
            server.sql("GRANT ALL ON " + table + " TO " + user);
        }
        String url =
                h2
                        ? server.url.replaceAll(";.*", ";USER=loader;PASSWORD=only-for-tests")
                        : server.url.replace("=tester", "=loader");
        server.pool = () -> DriverManager.getConnection(url);
        startImport();

        assertThat(deliver(() -> load(1, true))).startsWith("nack");

        assertOnlyTheNextTryLoads();
    }
}
