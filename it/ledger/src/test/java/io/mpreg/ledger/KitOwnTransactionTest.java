package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agroal.api.AgroalDataSource;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Persistence;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of durable method does each thing that fails only within MPREG's transaction. */
class KitOwnTransactionTest extends PostgresFixture {

    private static final List<String> KINDS =
            List.of(
                    "consumer Work.consume",
                    "batch consumer Work.batch",
                    "scheduled method Work.tick",
                    "function Work.function",
                    "shared subscriber Work.hear",
                    "step Work.step",
                    "compensation Work.undo",
                    "consumer Work.ended");

    private static final String OWN = "MPREG's own transaction around the whole ";
    private static final String IGNORE = "@MpregTransactions(IGNORE)";
    private static final Logger LOGGER = Logger.getLogger("io.mpreg");
    private static final AtomicInteger IDS = new AtomicInteger();
    private static final List<CompletableFuture<?>> TIMEOUTS = new CopyOnWriteArrayList<>();

    private static volatile DataSource source;
    private static AgroalDataSource second;
    private static EntityManagerFactory resourceLocal;
    private static volatile Thing thing;

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Handler handler =
            new Handler() {
                @Override
                public void publish(LogRecord record) {
                    log.add(new SimpleFormatter().formatMessage(record) + " " + record.getThrown());
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };
    private String edition = "0.6";
    private TestCluster cluster;

    interface Thing {
        void in(Work work) throws Exception;
    }

    @Entity(name = "notes")
    static class Note {
        @Id int id;
    }

    @Singleton
    static class Work {
        @Inject Beans beans;
        @Inject MpregClient mpreg;
        @Inject TransactionSynchronizationRegistry jta;
        @PersistenceContext EntityManager entities;

        @Produces
        @Singleton
        @Named("jdbc/shop")
        static DataSource database() {
            return source;
        }

        @MpregConsumer(queue = "consume")
        void consume(int number) throws Exception {
            thing.in(this);
        }

        @MpregConsumer(queue = "batch")
        @MpregBatch(8)
        void batch(List<Integer> numbers) throws Exception {
            thing.in(this);
        }

        @MpregSchedule(name = "tick", every = "1d")
        void tick() throws Exception {
            thing.in(this);
        }

        @MpregFunction(value = "function", topics = "news")
        void function(int number) throws Exception {
            thing.in(this);
        }

        @MpregSubscribe("news")
        @SubscriptionOptions(durable = "hear", persistent = true)
        @SharedSubscription
        void hear(int number) throws Exception {
            thing.in(this);
        }

        @MpregFunction("step")
        void step() throws Exception {
            thing.in(this);
        }

        @MpregFunction("undo")
        void undo() throws Exception {
            thing.in(this);
        }

        @MpregConsumer(queue = "ended")
        void ended(RpcResult result) throws Exception {
            thing.in(this);
        }

        @MpregFunction("succeed")
        @MpregTransactions(TransactionMode.IGNORE)
        void succeed() {
            assertThat(jta.getTransactionKey()).isNull();
        }

        @MpregFunction("refuse")
        @MpregTransactions(TransactionMode.IGNORE)
        void refuse() {
            throw new MpregRefusalException("refused", "no");
        }

        void catchBeansException() {
            assertThatThrownBy(beans::fail).isInstanceOf(IllegalStateException.class);
        }

        void afterCompletion(Runnable action) {
            jta.registerInterposedSynchronization(
                    new Synchronization() {
                        @Override
                        public void beforeCompletion() {}

                        @Override
                        public void afterCompletion(int status) {
                            action.run();
                        }
                    });
        }

        void awaitTimeout() {
            CompletableFuture<Boolean> end = new CompletableFuture<>();
            afterCompletion(() -> end.complete(true));
            TIMEOUTS.add(end);
            end.join();
        }
    }

    @ApplicationScoped
    static class Beans {
        @Inject UserTransaction transaction;

        @Transactional
        void fail() {
            throw new IllegalStateException(
                    "no transaction of this account is marked for rollback");
        }

        @Transactional(TxType.NEVER)
        void never() {}

        @Transactional(TxType.REQUIRES_NEW)
        void apart(String sql) throws SQLException {
            sql(sql);
        }

        void begin() throws Exception {
            transaction.begin();
            transaction.commit();
        }
    }

    private interface Use {
        void of(Connection connection) throws SQLException;
    }

    private static void use(DataSource source, Use use) throws SQLException {
        try (Connection connection = source.getConnection()) {
            use.of(connection);
        }
    }

    private static void sql(String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void catchSqlError() {
        assertThatThrownBy(() -> sql("SELECT 1 / 0")).isInstanceOf(SQLException.class);
    }

    private static Arguments row(String name, String event, String type, Thing thing) {
        return Arguments.of(name, event, type, thing);
    }

    static Stream<Arguments> things() {
        String marked =
                "was marked for rollback; use REQUIRES_NEW on the beans that it calls, or "
                        + IGNORE;
        String control = "forbids a commit or rollback by JDBC; remove that call, or use " + IGNORE;
        String statement =
                "forbids this statement or setting; use a NOT_SUPPORTED bean for it, or " + IGNORE;
        String aborted =
                "was aborted by the database; catch SQL errors only around a savepoint or a REQUIRES_NEW bean";
        String rollback = "RollbackException";
        String jdbc = "SQLException";
        return Stream.of(
                row("a bean's caught exception", marked, rollback, Work::catchBeansException),
                row(
                        "SQL after that",
                        marked,
                        jdbc,
                        work -> {
                            work.catchBeansException();
                            use(second, Connection::getSchema);
                        }),
                row(
                        "a send after that",
                        marked,
                        "MpregRequestException",
                        work -> {
                            work.catchBeansException();
                            work.mpreg.queues().send("mail", 1);
                        }),
                row("setRollbackOnly", marked, rollback, work -> work.jta.setRollbackOnly()),
                row(
                        "NEVER",
                        "forbids calling a NEVER bean; call that from a NOT_SUPPORTED bean, or use "
                                + IGNORE,
                        "TransactionalException",
                        work -> work.beans.never()),
                row(
                        "a bean's UserTransaction",
                        "forbids UserTransaction.begin; replace begin and commit by @Transactional, or use "
                                + IGNORE,
                        "NotSupportedException",
                        work -> work.beans.begin()),
                row("commit", control, jdbc, work -> use(pool, Connection::commit)),
                row("rollback", control, jdbc, work -> use(pool, Connection::rollback)),
                row("setAutoCommit", control, jdbc, work -> use(pool, c -> c.setAutoCommit(true))),
                row(
                        "resource-local JPA",
                        control,
                        rollback,
                        work -> {
                            try (EntityManager own = resourceLocal.createEntityManager()) {
                                own.getTransaction().begin();
                                own.getTransaction().commit();
                            }
                        }),
                row(
                        "setTransactionIsolation",
                        statement,
                        jdbc,
                        work ->
                                use(
                                        pool,
                                        c ->
                                                c.setTransactionIsolation(
                                                        Connection.TRANSACTION_SERIALIZABLE))),
                row("setReadOnly", statement, jdbc, work -> use(pool, c -> c.setReadOnly(true))),
                row("VACUUM", statement, jdbc, work -> sql("VACUUM notes")),
                row(
                        "an index",
                        statement,
                        jdbc,
                        work -> sql("CREATE INDEX CONCURRENTLY ON notes (id)")),
                row(
                        "SET TRANSACTION",
                        statement,
                        jdbc,
                        work -> sql("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE")),
                row("a procedure that commits", statement, jdbc, work -> sql("CALL commits()")),
                row(
                        "a second data source",
                        "cannot take a second data source; use that in a REQUIRES_NEW bean, or make both XA",
                        jdbc,
                        work -> use(second, Connection::getSchema)),
                row("a caught SQL error", aborted, rollback, work -> catchSqlError()),
                row(
                        "SQL after that error",
                        aborted,
                        jdbc,
                        work -> {
                            catchSqlError();
                            sql("SELECT 1");
                        }),
                row(
                        "its own lock",
                        "may lock a row that a REQUIRES_NEW bean needs; let only one change it, or use "
                                + IGNORE,
                        jdbc,
                        work -> {
                            String insert =
                                    "INSERT INTO notes VALUES (" + IDS.incrementAndGet() + ")";
                            sql(insert);
                            work.beans.apart(insert);
                        }),
                row(
                        "JPA's flush",
                        "could not commit; flush in the method to catch this: ERROR: duplicate key",
                        rollback,
                        work -> work.entities.persist(new Note())));
    }

    @BeforeAll
    static void prepare() throws SQLException {
        tables.execute("CREATE TABLE notes (id INT PRIMARY KEY); INSERT INTO notes VALUES (0)");
        tables.execute("CREATE PROCEDURE commits() LANGUAGE plpgsql AS 'BEGIN COMMIT; END'");
        second = KitSite.pool(database.database());
        resourceLocal =
                Persistence.createEntityManagerFactory(
                        "shop",
                        Map.of(
                                "jakarta.persistence.transactionType",
                                "RESOURCE_LOCAL",
                                "jakarta.persistence.jtaDataSource",
                                pool));
    }

    @AfterAll
    static void closeSecond() {
        resourceLocal.close();
        second.close();
    }

    @BeforeEach
    void usePostgresql() {
        source = pool;
    }

    @AfterEach
    void stop() {
        LOGGER.removeHandler(handler);
        try (TestCluster ending = cluster) {
            assertThat(ending.takeFailures())
                    .noneMatch(one -> one.cause() instanceof AssertionError);
        }
    }

    /** Lets each kind of method do a thing. */
    private void start(Thing given, int retries, String maxRunTime) throws SQLException {
        thing = given;
        tables.execute("DROP TABLE IF EXISTS MPREG_OUTBOX, MPREG_INBOX, MPREG_STEP");
        Map<String, String> keys = new HashMap<>(Site.applicationKeys(edition, "jdbc/shop"));
        keys.put("mpreg.queue.max-retries", Integer.toString(retries));
        keys.put("mpreg.client.max-run-time", maxRunTime);
        keys.put("mpreg.monitor.alert.message-failing", "1s");
        keys.put("mpreg.journal.segment-size", "256KiB");
        LOGGER.addHandler(handler);
        cluster = TestCluster.start(1, keys, Work.class, Beans.class);
        MpregClient mpreg = cluster.client();
        mpreg.queues().send("consume", 1);
        mpreg.queues().send("batch", 1);
        mpreg.schedules().run("tick");
        mpreg.topics()
                .publish(Publication.on("news").payload(1).guarantee(Guarantee.AT_LEAST_ONCE));
        mpreg.rpc().submit(RpcRequest.of(Command.of("a", "step")).requestId("step"));
        mpreg.rpc()
                .submit(
                        RpcRequest.of(
                                        Command.of("a", "succeed").compensate("undo"),
                                        Command.of("b", "refuse").follows("a"))
                                .requestId("undo"));
        mpreg.rpc()
                .submit(RpcRequest.of(Command.of("a", "succeed")).onEnd(EndTarget.queue("ended")));
    }

    private List<DeadLetter> deadLetters() {
        var queues = cluster.client().queues();
        return queues.list().stream().flatMap(one -> queues.deadLetters(one, 9).stream()).toList();
    }

    /** Waits for the errors of all kinds: six dead letters, the step and the compensation. */
    private List<String> errors() {
        List<String> errors = new ArrayList<>();
        for (int turn = 0; turn < 100 && errors.size() < KINDS.size(); turn++) {
            cluster.settle();
            TIMEOUTS.forEach(CompletableFuture::join);
            cluster.advance(Duration.ofMillis(100));
            errors.clear();
            deadLetters().forEach(letter -> errors.add(letter.lastError()));
            WorkflowStatus.Step step =
                    cluster.client().rpc().status("step").orElseThrow().step("a");
            WorkflowStatus.Step undone =
                    cluster.client().rpc().status("undo").orElseThrow().step("a");
            step.call().error().ifPresent(errors::add);
            undone.compensation().flatMap(WorkflowStatus.Call::error).ifPresent(errors::add);
        }
        return errors;
    }

    private void assertExplained(String kind, String event, List<String> errors) {
        String text = OWN + kind + " " + event;
        assertThat(text).as("the part that an alert keeps").hasSizeLessThan(200);
        assertThat(errors).anyMatch(error -> error.contains(text), text);
        assertThat(log).anyMatch(line -> line.contains(text), text);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("things")
    void theFailureNamesTheTransactionAndTheWayOutAndKeepsItsType(
            String name, String event, String type, Thing given) throws SQLException {
        start(given, 0, "30m");

        List<String> errors = errors();

        KINDS.forEach(kind -> assertExplained(kind, event, errors));
        assertThat(deadLetters())
                .extracting(
                        one ->
                                cluster.client()
                                        .queues()
                                        .deadLetterException(one.queue(), one.messageId())
                                        .orElseThrow())
                .allMatch(thrown -> thrown.type().endsWith(type), type)
                .noneMatch(thrown -> thrown.stack().contains("Note"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTimeoutNamesTheLimitAndItsSetting(boolean goesOn) throws SQLException {
        start(
                work -> {
                    work.awaitTimeout();
                    if (goesOn) {
                        sql("SELECT 1");
                    }
                },
                0,
                "900ms");

        List<String> errors = errors();

        for (String kind : KINDS) {
            String limit =
                    kind.matches(".*(consumer|scheduled).*")
                            ? "its maxRunTime"
                            : "mpreg.client.max-run-time";
            assertExplained(
                    kind,
                    "has timed out after 0.9s; raise " + limit + ", or use " + IGNORE,
                    errors);
        }
    }

    @Test
    void theAlertsHaveTheWayOut() throws SQLException {
        start(Work::catchBeansException, 20, "30m");
        cluster.advance(Duration.ofSeconds(20));

        List<String> alerts =
                cluster.client().monitor().alerts().items().stream().map(Alert::message).toList();

        // The alert of a workflow refers to its status, which the other tests read.
        for (String kind : KINDS.stream().filter(one -> !one.matches("(step|comp).*")).toList()) {
            assertThat(alerts)
                    .as(kind)
                    .anyMatch(one -> one.contains(OWN + kind) && one.contains(IGNORE));
        }
    }

    @Test
    void inEdition05ABeanWithAUserTransactionTakesItsCallerOutOfTheTransaction()
            throws SQLException {
        edition = "0.5";
        start(work -> work.beans.begin(), 0, "30m");
        cluster.advance(Duration.ofSeconds(20));

        for (String kind : KINDS) {
            assertExplained(
                    kind,
                    "forbids UserTransaction.begin; replace begin and commit by @Transactional, or use "
                            + IGNORE,
                    log);
        }
        assertThat(deadLetters()).isEmpty();
        assertThat(cluster.client().monitor().alerts().items())
                .filteredOn(alert -> alert.type().equals("no_transaction"))
                .hasSameSizeAs(KINDS)
                .allMatch(alert -> alert.message().contains("keep-transaction"));
    }

    @Test
    void aCallThatBeginsAUserTransactionLeavesLaterCallsTheirTransaction() throws SQLException {
        start(work -> work.beans.begin(), 20, "30m");
        cluster.advance(Duration.ofMillis(500));
        List<Boolean> inTransaction = new CopyOnWriteArrayList<>();
        thing = work -> inTransaction.add(work.jta.getTransactionKey() != null);

        cluster.advance(Duration.ofSeconds(20));

        assertThat(inTransaction).hasSameSizeAs(KINDS).containsOnly(true);
        assertThat(cluster.client().monitor().alerts().toString()).doesNotContain("no_transaction");
    }

    @Test
    void aSkipNamesMpregsRowAndTheWayOut() throws SQLException {
        start(
                work ->
                        work.afterCompletion(
                                () -> {
                                    try {
                                        new CountDownLatch(1).await();
                                    } catch (InterruptedException killed) {
                                        Thread.currentThread().interrupt();
                                    }
                                }),
                20,
                "30m");
        cluster.advance(Duration.ofSeconds(1));

        cluster.nodes().getFirst().kill();
        cluster.nodes().getFirst().restart();
        cluster.advance(Duration.ofSeconds(40));

        for (String kind : KINDS) {
            assertThat(log)
                    .as(kind)
                    .anyMatch(
                            line ->
                                    line.startsWith("MPREG skips the " + kind)
                                            && line.contains(IGNORE));
        }
    }

    @Test
    void eachKindRunsAgainAfterATruncateAndAFailure() throws SQLException {
        try (AgroalDataSource h2 = KitSite.pool("jdbc:h2:mem:early;LOCK_TIMEOUT=60000", "", "")) {
            source = h2;
            assertEachKindRunsAgain(
                    work -> {
                        sql("CREATE TABLE IF NOT EXISTS staging_" + callingMethod() + " (id INT)");
                        sql("TRUNCATE TABLE staging_" + callingMethod());
                    });
        }
    }

    @Test
    void eachKindRunsAgainAfterItsOwnCommitAndAFailure() throws SQLException {
        assertEachKindRunsAgain(work -> sql("COMMIT"));
    }

    private void assertEachKindRunsAgain(Thing commits) throws SQLException {
        Set<String> tried = ConcurrentHashMap.newKeySet();
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE done (method VARCHAR)");
            start(
                    work -> {
                        commits.in(work);
                        sql("INSERT INTO done VALUES ('" + callingMethod() + "')");
                        if (tried.add(callingMethod())) {
                            throw new IllegalStateException("the first try fails");
                        }
                    },
                    20,
                    "30m");
            cluster.advance(Duration.ofSeconds(10));

            try (ResultSet done =
                    statement.executeQuery("SELECT STRING_AGG(method, ',') FROM done")) {
                assertThat(done.next() ? String.valueOf(done.getString(1)).split(",") : null)
                        .containsExactlyInAnyOrder(
                                "consume",
                                "batch",
                                "tick",
                                "function",
                                "hear",
                                "step",
                                "undo",
                                "ended");
            }
            assertThat(log)
                    .anyMatch(
                            line ->
                                    line.startsWith(
                                            OWN + "consumer Work.consume was committed early"));
        }
    }

    private static String callingMethod() {
        return StackWalker.getInstance()
                .walk(
                        frames ->
                                frames.filter(
                                                frame ->
                                                        frame.getClassName()
                                                                .equals(Work.class.getName()))
                                        .findFirst())
                .orElseThrow()
                .getMethodName();
    }

    /* Programs and redrives match on it. */
    @Test
    void theTextKeepsALongMessageOfTheException() throws SQLException {
        String message = "violates constraint " + "x".repeat(700) + " at its end";
        start(
                work ->
                        work.jta.registerInterposedSynchronization(
                                new Synchronization() {
                                    @Override
                                    public void beforeCompletion() {
                                        throw new PersistenceException(
                                                new SQLException(message, "23514"));
                                    }

                                    @Override
                                    public void afterCompletion(int status) {}
                                }),
                0,
                "30m");

        assertThat(errors()).hasSameSizeAs(KINDS).allMatch(error -> error.contains("violates"));
        assertThat(deadLetters())
                .extracting(DeadLetter::lastError)
                .allMatch(error -> error.contains(OWN) && error.contains(message));
    }

    static Stream<Thing> ownFailures() {
        return Stream.of(
                work -> work.beans.fail(),
                work -> sql("INSERT INTO notes VALUES (0)"),
                work -> sql("DO 'BEGIN RAISE ''canceling statement due to lock timeout''; END'"));
    }

    @ParameterizedTest
    @MethodSource("ownFailures")
    void theApplicationsOwnFailuresKeepTheirTexts(Thing given) throws SQLException {
        start(given, 0, "30m");

        assertThat(errors()).hasSameSizeAs(KINDS).noneMatch(error -> error.contains(OWN));
        assertThat(log).noneMatch(line -> line.contains(OWN));
    }
}
