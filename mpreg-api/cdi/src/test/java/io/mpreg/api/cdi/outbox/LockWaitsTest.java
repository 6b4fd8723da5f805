package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.cdi.outbox.DatabaseCall.HandBack;
import io.mpreg.api.cdi.outbox.DatabaseCall.Work;
import io.mpreg.wire.monitor.DatabaseReport.LockWait;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The waits for the locks of a server that has fallen silent within its transaction. */
@ParameterizedClass
@ValueSource(strings = {"postgresql", "mariadb"})
@Tag("external")
@Timeout(40)
class LockWaitsTest extends OutboxFixture {

    private final boolean postgresql;
    private final LockWaits waits = new LockWaits(database, now::get);
    private final InboxRows rows = new InboxRows(database, inbox);
    private final InboxKey stuck = key();
    private Connection silent;
    private long silentSession;

    LockWaitsTest(String product) {
        super(product);
        postgresql = product.equals("postgresql");
    }

    @BeforeEach
    void fallSilent() throws Exception {
        claim("first", "", operations.nextId());
        server.sql("CREATE TABLE accounts (id INT PRIMARY KEY, balance INT)");
        server.sql("INSERT INTO accounts VALUES (1, 0)");
        silent = server.connect();
        silent.setAutoCommit(false);
        silentSession = database.dialect().sessionOf(silent);
        claim(silent, stuck);
        execute(silent, "UPDATE accounts SET balance = 1");
    }

    @AfterEach
    void endSession() throws SQLException {
        silent.close();
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private InboxKey key() {
        return new InboxKey("invoices", "", operations.nextId());
    }

    private DatabaseCall call(Object id) {
        Work work = new Work("Shop.bill", "an order", id, HandBack.NEVER, cause -> {});
        return new DatabaseCall(work, now.get(), waits, closed -> {});
    }

    private <T> T inTransaction(Callable<T> work) throws Exception {
        server.transaction.begin();
        try {
            return work.call();
        } finally {
            server.transaction.rollback();
        }
    }

    private void assertLockedOut(Callable<?> work) {
        assertThatThrownBy(() -> inTransaction(work)).matches(DatabaseCall::isLockedOut);
    }

    /** Skips the first wait, which takes seconds. */
    private void knowOfALock() {
        waits.lockedOut(call(stuck), writer -> inbox.insert(writer, stuck));
    }

    private LockWait probeAndLook() {
        CompletableFuture<?> probe = CompletableFuture.runAsync(waits::probe);
        while (!probe.isDone()) {
            waits.look(List.of());
            pause();
        }
        probe.join();
        return waits.report().get(0);
    }

    /* InnoDB shows new locks only after 100 ms in which nobody has asked. */
    private static void pause() {
        try {
            Thread.sleep(150);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void awaitWait(DatabaseCall call) {
        while (waits.report().isEmpty()) {
            pause();
            waits.look(List.of(call));
        }
    }

    @Test
    void aClaimGivesUpAndItsBlockerIsNamedUntilTheAdvisedStatementEndsIt() throws Exception {
        assertLockedOut(() -> rows.claim(call(stuck)).add(stuck));
        now.addAndGet(20_000);

        LockWait wait = probeAndLook();

        assertThat(wait.session()).isEqualTo(silentSession);
        assertThat(wait.waitedMs()).isEqualTo(20_000);
        assertThat(wait.holder()).contains("from ", "idle for");
        server.sql(wait.remedy());
        waits.probe();
        assertThat(waits.report()).isEmpty();
        assertThat(inTransaction(() -> rows.claim(call(stuck)).add(stuck))).isTrue();
    }

    @Test
    void eachSessionOfTheSilentServerIsNamed() throws Exception {
        knowOfALock();
        try (Connection other = server.connect()) {
            other.setAutoCommit(false);
            long session = database.dialect().sessionOf(other);
            InboxKey second = key();
            claim(other, second);
            now.addAndGet(1_000);
            assertLockedOut(() -> rows.claim(call(second)).add(second));

            probeAndLook();
            assertThat(waits.report())
                    .extracting(LockWait::session)
                    .containsExactly(silentSession, session);

            waits.probe();
            other.rollback();
        }
        waits.probe();
        assertThat(waits.report()).extracting(LockWait::session).containsExactly(silentSession);
    }

    @Test
    void aBatchGivesUpToo() {
        assertLockedOut(() -> rows.claim(call(1)).addAll(List.of(key(), stuck, key())));
    }

    /* At three seconds each, these would exceed the timeout of the test. */
    @Test
    void furtherLockedRowsCostNoWait() throws Exception {
        List<InboxKey> batch = Stream.generate(this::key).limit(20).toList();
        for (InboxKey key : batch) {
            claim(silent, key);
        }
        knowOfALock();

        batch.forEach(key -> assertLockedOut(() -> rows.claim(call(key)).add(key)));
        assertLockedOut(() -> rows.claim(call(1)).addAll(batch));
    }

    @Test
    void besideALockTheMethodKeepsItsOwnLockTimeoutAndDuplicatesAreKnown() throws Exception {
        String query = postgresql ? "SHOW lock_timeout" : "SELECT @@innodb_lock_wait_timeout";
        InboxKey done = key();
        claim(done.source(), "", done.message());
        knowOfALock();

        assertThat(
                        inTransaction(
                                () -> {
                                    assertThat(rows.claim(call(1)).addAll(List.of(key(), key())))
                                            .isTrue();
                                    return server.sql(query);
                                }))
                .isEqualTo(server.sql(query));
        assertThat(inTransaction(() -> rows.claim(call(done)).add(done))).isFalse();
    }

    @Test
    void aStepGivesUpAtTheKeyOfATryThatWasCommitting() throws Exception {
        StepTable table = new StepTable("shop", clock, Duration.ofDays(7));
        StepRows steps = new StepRows(database, table);
        StepKey key = new StepKey("", "claim", false, 0).provisional();
        assertThat(steps.find(key)).isEmpty();
        table.insert(new RowWriter(silent, database.dialect()), key, StepOutcome.VOID);
        knowOfALock();

        assertLockedOut(
                () -> {
                    Predicate<StepOutcome> store = steps.begin(call(key), key);
                    return store.test(StepOutcome.VOID);
                });
    }

    @Test
    void aMethodThatWaitsInLineLearnsTheSessionAtItsHead() throws Exception {
        DatabaseCall first = call(1);
        DatabaseCall second = call(2);
        FutureTask<?> one = book(first);
        awaitWait(first);
        waits.look(List.of());
        FutureTask<?> two = book(second);

        awaitWait(second);

        assertThat(waits.report()).extracting(LockWait::session).containsExactly(silentSession);
        silent.rollback();
        one.get();
        two.get();
        pause();
        waits.look(List.of(first, second));
        assertThat(waits.report()).isEmpty();
    }

    private FutureTask<?> book(DatabaseCall call) {
        InboxKey key = key();
        FutureTask<?> task =
                new FutureTask<>(
                        () ->
                                inTransaction(
                                        () -> {
                                            rows.claim(call).add(key);
                                            return server.sql("UPDATE accounts SET balance = 2");
                                        }));
        new Thread(task).start();
        return task;
    }

    @Test
    void aStatementThatKeepsGivingUpCountsUntilItsMessageSucceeds() {
        for (int i = 0; i < 2; i++) {
            DatabaseCall call = call(1);
            now.addAndGet(50_000);
            assertThatThrownBy(() -> server.sql("SELECT * FROM accounts FOR UPDATE NOWAIT"))
                    .satisfies(call::failed);
        }
        call(2).succeeded();
        assertThat(waits.report()).extracting(LockWait::waitedMs).containsExactly(100_000L);

        call(1).succeeded();
        assertThat(waits.report()).isEmpty();
    }

    @Test
    void aUserWhoMayNotSeeOtherSessionsStillGetsTheWait() throws Exception {
        String user = postgresql ? "blinkered" : "blinkered@127.0.0.1";
        try (Connection owner = server.connect()) {
            execute(
                    owner,
                    "CREATE USER "
                            + user
                            + (postgresql ? " PASSWORD" : " IDENTIFIED BY")
                            + " 'only-for-tests'");
            if (postgresql) {
                execute(owner, "GRANT USAGE ON SCHEMA " + owner.getSchema() + " TO " + user);
            }
            execute(owner, "GRANT ALL ON MPREG_INBOX TO " + user);
        }
        server.pool =
                () -> DriverManager.getConnection(server.url.replace("=tester", "=blinkered"));
        knowOfALock();

        LockWait wait = probeAndLook();

        assertThat(wait.session()).isEqualTo(postgresql ? silentSession : 0);
        assertThat(wait.holder()).contains(postgresql ? "session " + silentSession : "PROCESS");
    }
}
