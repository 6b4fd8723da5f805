package io.mpreg.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregTouches;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.test.TestCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps with an outbox in PostgreSQL. None of them is idempotent or has {@code @Transactional}. */
class KitStepsTest extends PostgresFixture {

    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Command PAY = Command.of("pay", "pay", "c1");

    private static final AtomicReference<KitStepsTest> CURRENT = new AtomicReference<>();

    private final AtomicInteger tries = new AtomicInteger();
    private final CompletableFuture<String> thaw = new CompletableFuture<>();
    private volatile Ending ending = number -> "receipt " + number;
    private final Map<String, String> keys = new HashMap<>();
    private TestCluster cluster;

    /** The rest of a try, after its insert and its send. */
    private interface Ending {
        String of(int number) throws Exception;
    }

    @ApplicationScoped
    static class Claims {
        @Inject MpregClient mpreg;
        @Inject TransactionSynchronizationRegistry jta;

        @Produces
        @Singleton
        @Named("jdbc/claims")
        static DataSource database() {
            return pool;
        }

        @MpregFunction("pay")
        @MpregAbortOn({IllegalArgumentException.class, SQLException.class})
        public String pay(String claim) throws Exception {
            KitStepsTest test = CURRENT.get();
            int number = test.tries.incrementAndGet();
            execute("INSERT INTO payments VALUES (" + number + ")");
            mpreg.queues().send("letters", claim);
            return test.ending.of(number);
        }

        @MpregFunction(value = "book", cacheFor = "1h", idempotent = true)
        @MpregTouches(MpregTouches.Scope.DATABASE)
        public String book(String claim) throws Exception {
            return pay(claim);
        }

        @MpregFunction("reserve")
        @MpregLocked("reserves")
        public String reserve(String claim) throws Exception {
            return pay(claim);
        }

        /** Returns a value that gets its id at the commit, as an entity does. */
        @MpregFunction(value = "file", topics = "claims", publishTo = "filed")
        public List<String> file(String claim) {
            List<String> entity = new ArrayList<>(List.of(claim));
            jta.registerInterposedSynchronization(
                    new Synchronization() {
                        @Override
                        public void beforeCompletion() {
                            entity.add("id");
                        }

                        @Override
                        public void afterCompletion(int status) {
                            entity.add("detached");
                        }
                    });
            return entity;
        }

        @Transactional
        void remind() {
            mpreg.queues().send("reminders", 1);
        }

        @MpregFunction("read")
        @MpregTouches(MpregTouches.Scope.NOTHING)
        public void read() throws IOException {
            throw new IOException("try " + CURRENT.get().tries.incrementAndGet());
        }

        @MpregFunction("decline")
        public void decline() {
            throw new MpregRefusalException("declined", "no cover");
        }
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @BeforeEach
    void clear() throws SQLException {
        CURRENT.set(this);
        tables.execute("DROP TABLE IF EXISTS payments, MPREG_STEP, MPREG_OUTBOX");
        tables.execute("CREATE TABLE payments (try INT UNIQUE DEFERRABLE INITIALLY DEFERRED)");
    }

    @AfterEach
    void stop() {
        thaw.complete("");
        cluster.close();
    }

    private void start(int nodes, String edition) {
        keys.putAll(Site.applicationKeys(edition, "jdbc/claims"));
        keys.put("mpreg.transport.max-payload", "1MiB");
        cluster = TestCluster.start(nodes, keys, Claims.class);
    }

    private RpcClient rpc() {
        return cluster.client().rpc();
    }

    private void submit(Command... steps) {
        rpc().submit(RpcRequest.inOrder(steps).requestId("claim"));
        cluster.advance(SOON);
    }

    private RpcResult result() {
        return rpc().result("claim").orElseThrow(() -> new AssertionError(rpc().status("claim")));
    }

    private WorkflowStatus.Call call() {
        return rpc().status("claim").orElseThrow().step("pay").call();
    }

    private void assertPaid(int times) throws SQLException {
        assertThat(tables.count("payments")).isEqualTo(times);
        assertThat(
                        cluster.client()
                                .queues()
                                .info("letters")
                                .map(queue -> queue.stats().sent())
                                .orElse(0L))
                .isEqualTo(times);
    }

    private static String fail(Exception failure) throws Exception {
        throw failure;
    }

    private static Command retried(Command step) {
        return step.retry(Retry.attempts(5));
    }

    /** Returns the start of the workflow as an outbox row has it. */
    private DeferredOperation row(Command step) {
        return new DeferredOperations(
                        Codecs.plain(), InstantSource.fixed(cluster.now()).withZone(ZoneOffset.UTC))
                .call(RpcRequest.of(step).requestId("claim"));
    }

    private void relay(DeferredOperation row) {
        assertThat(cluster.client().transactions().deliver(List.of(row))).isEmpty();
        cluster.advance(SOON);
    }

    private void loseTheNode() {
        cluster.close();
        start(1, "0.5");
    }

    @ParameterizedTest
    @CsvSource({"0.5, 1", "0.4, 3"})
    void aCheckedExceptionRollsBackRowsAndSendsByEdition(String edition, int payments)
            throws SQLException {
        ending = number -> number < 3 ? fail(new IOException()) : "receipt";
        start(1, edition);
        submit(retried(PAY));

        assertThat(result().state()).isEqualTo(WorkflowState.SUCCEEDED);
        assertPaid(payments);
    }

    @Test
    void aCompensationIsRepeatedAfterARefusalAndNeedsNoValue() throws SQLException {
        ending = number -> number == 1 ? fail(new IllegalArgumentException()) : "x".repeat(2 << 20);
        start(1, "0.5");
        submit(
                Command.of("first", "mpreg.echo", 1).compensate("pay", "c1"),
                Command.of("last", "decline"));

        assertThat(result().state()).isEqualTo(WorkflowState.COMPENSATED);
        assertPaid(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSecondCopyOfARunReportsItsRowsButANewRunPays(boolean afterAnotherStep)
            throws SQLException {
        start(1, "0.5");
        DeferredOperation row = row(PAY);
        relay(row);
        loseTheNode();
        if (afterAnotherStep) {
            // Only a server's first step looks for its row in a transaction of its own.
            rpc().submit(RpcRequest.of(Command.of("other", "decline")));
        }
        cluster.advance(SOON);
        relay(row);

        assertThat(result().result("pay").as(String.class)).isEqualTo("receipt 1");
        assertThat(tries).hasValue(1);

        loseTheNode();
        relay(row(PAY));
        assertThat(tables.count("payments")).isEqualTo(2);
    }

    @Test
    void anIdThatIsUsedAgainAfterItsTimeIsANewRun() throws SQLException {
        keys.put("mpreg.rpc.durable-result-time", "1s");
        start(1, "0.5");
        submit(PAY);
        cluster.advance(Duration.ofMinutes(2));
        submit(PAY);

        assertPaid(2);
    }

    @Test
    void theValueOfALaterTryIsNotCachedBecauseItMayBeThatOfOtherArguments() {
        ending = number -> number == 1 ? fail(new IOException()) : "receipt " + number;
        start(1, "0.5");
        RpcRequest request = RpcRequest.of(Command.of("pay", "book", "c1")).cacheable(true);
        for (int i = 0; i < 3; i++) {
            rpc().submit(request);
            cluster.advance(SOON);
        }

        // The second workflow has filled the cache for the third.
        assertThat(tries).hasValue(3);
    }

    @ParameterizedTest
    @CsvSource({"pay, 1", "book, 0"})
    void aRefusalAnswersForEarlierTriesOnlyIfTheyTouchNothingButTheDatabase(
            String function, int unknown) {
        ending =
                number ->
                        fail(
                                number == 1
                                        ? new IOException()
                                        : new MpregRefusalException("NO", "no"));
        start(1, "0.5");

        submit(Command.of("pay", function, "c1"));

        assertThat(result().stepsUnknown()).hasSize(unknown);
        assertThat(result().outcomes().get("pay").error().orElseThrow().type()).isEqualTo("NO");
        assertThat(cluster.client().monitor().alerts().items())
                .filteredOn(alert -> alert.type().equals("step_unknown"))
                .hasSize(unknown);
    }

    @ParameterizedTest
    @CsvSource({
        "0.6, book, CANCELLED",
        "0.6, read, CANCELLED",
        "0.6, pay, COMPENSATING",
        "0.5, book, COMPENSATING"
    })
    void aStopSettlesAFailingStepWithACompensationByItsRow(
            String edition, String function, WorkflowState state) throws SQLException {
        ending = number -> fail(new IOException());
        start(1, edition);
        Command step =
                function.equals("read")
                        ? Command.of("pay", function)
                        : Command.of("pay", function, "c1");
        submit(step.compensate("decline"));

        rpc().cancel("claim");
        cluster.advance(SOON);

        cluster.takeFailures();
        assertThat(rpc().status("claim").orElseThrow().state()).isEqualTo(state);
        assertPaid(0);
    }

    @Test
    void onlyTheFinalRefusalIsStored() throws SQLException {
        ending = number -> fail(new NumberFormatException("refusal " + number));
        start(1, "0.5");
        DeferredOperation row =
                row(PAY.retry(Retry.attempts(3).on(IllegalArgumentException.class)));
        relay(row);
        loseTheNode();
        relay(row);

        assertThat(result().outcomes().get("pay").error().orElseThrow())
                .returns(true, CommandOutcome.Error::refusal)
                .returns("refusal 3", CommandOutcome.Error::message);
        assertThat(tries).hasValue(3);
        assertPaid(0);
    }

    @Test
    void aValueIsStoredAsTheFlushLeavesIt() {
        start(1, "0.5");
        DeferredOperation row = row(Command.of("file", "file", "c1"));
        relay(row);
        assertThat(result().result("file").as(Object.class)).isEqualTo(List.of("c1", "id"));
        loseTheNode();
        relay(row);
        assertThat(result().result("file").as(Object.class)).isEqualTo(List.of("c1", "id"));
    }

    @Test
    void theValueOfAFunctionByTopicIsPublishedAsTheFlushLeavesIt() {
        start(1, "0.5");
        List<Object> filed = new CopyOnWriteArrayList<>();
        cluster.client()
                .topics()
                .subscribe("filed", List.class, message -> filed.add(message.body()));
        cluster.client()
                .topics()
                .publish(Publication.on("claims").payload("c1").guarantee(Guarantee.AT_LEAST_ONCE));
        cluster.advance(SOON);
        assertThat(filed).containsExactly(List.of("c1", "id"));
    }

    @Test
    void aFailedCommitIsNoRefusal() throws SQLException {
        tables.execute("INSERT INTO payments VALUES (1)");
        start(1, "0.5");
        submit(retried(PAY));

        assertThat(result().result("pay").as(String.class)).isEqualTo("receipt 2");
    }

    @Test
    void aValueThatTheNodeCannotTakeIsRolledBack() throws SQLException {
        ending = number -> "x".repeat(2 << 20);
        start(1, "0.5");
        submit(PAY);

        assertThat(call().error().orElseThrow()).contains("was rolled back", "return less");
        assertPaid(0);
    }

    @Test
    void aValueThatItsRowCannotTakeIsRolledBack() throws SQLException {
        ending = number -> "x".repeat(2000);
        start(1, "0.5");
        rpc().submit(RpcRequest.of(Command.of("other", "decline")));
        cluster.advance(SOON);
        tables.execute(
                "ALTER TABLE MPREG_STEP ADD CONSTRAINT narrow CHECK (LENGTH(OUTCOME) < 1000)");
        submit(PAY);

        assertThat(call().error().orElseThrow()).contains("narrow");
        assertPaid(0);
    }

    /** Leaves the first try frozen on the last of three nodes, and cuts that node off. */
    private void freezeAFirstTry(Command step) {
        start(3, "0.5");
        cluster.nodes().get(0).restartWith();
        cluster.nodes().get(1).restartWith();
        cluster.advance(SOON);
        submit(step);
        assertThat(tries).hasValue(1);
        cluster.nodes().get(1).restartWith(Claims.class);
        cluster.nodes().get(2).isolate();
        cluster.advance(Duration.ofMinutes(2));
    }

    private void thaw() {
        thaw.complete("late");
        cluster.heal();
        cluster.advance(SOON);
    }

    @Test
    void aLateTryLosesAgainstTheRow() throws SQLException {
        ending = number -> number == 1 ? thaw.join() : "receipt";
        freezeAFirstTry(retried(PAY));
        assertThat(result().state()).isEqualTo(WorkflowState.SUCCEEDED);
        thaw();

        assertPaid(1);
    }

    @Test
    void aRefusalLosesAgainstATryThatHasCommittedMeanwhile() throws SQLException {
        CompletableFuture<String> second = new CompletableFuture<>();
        ending =
                number ->
                        number == 1
                                ? thaw.join()
                                : fail(new IllegalArgumentException(second.join()));
        freezeAFirstTry(PAY.timeout(Duration.ofHours(1)));
        assertThat(tries).hasValue(2);
        thaw();
        second.complete("paid already");
        cluster.advance(SOON);

        assertThat(result().result("pay").as(String.class)).isEqualTo("late");
        assertPaid(1);
    }

    @Test
    void aStopVoidsAStepThatTouchesOnlyTheDatabase() throws SQLException {
        ending = number -> number == 1 ? thaw.join() : fail(new IOException());
        freezeAFirstTry(Command.of("pay", "book", "c1"));
        cancelWithoutACall();
        assertThat(result().state()).isEqualTo(WorkflowState.CANCELLED);
        thaw();

        assertPaid(0);
    }

    @Test
    void aStopFindsTheValueOfATryWhoseAnswerWasLost() {
        ending = number -> number == 1 ? thaw.join() : fail(new IOException());
        freezeAFirstTry(PAY.retry(Retry.attempts(9).backoff(Duration.ofHours(1))));
        thaw.complete("late");
        cluster.advance(SOON);
        cancelWithoutACall();

        assertThat(result().result("pay").as(String.class)).isEqualTo("late");
    }

    @Test
    void anyOtherStepWaitsForAVerdictAgainstWhichAFrozenTryLoses() throws SQLException {
        ending = number -> number == 1 ? thaw.join() : fail(new IOException());
        freezeAFirstTry(PAY);
        cancelWithoutACall();
        assertThat(rpc().result("claim")).isEmpty();
        assertThat(tables.count("MPREG_STEP")).isZero();
        rpc().decide("claim", Decision.notDone("pay"));
        thaw();

        assertThat(result().state()).isEqualTo(WorkflowState.CANCELLED);
        assertPaid(0);
    }

    @Test
    void aFrozenTryLosesAgainstASkip() throws SQLException {
        ending = number -> number == 1 ? thaw.join() : fail(new IOException());
        freezeAFirstTry(PAY);
        assertThat(rpc().skip("claim", "pay")).isTrue();
        thaw();
        assertThat(result().state()).isEqualTo(WorkflowState.SUCCEEDED);
        assertPaid(0);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void theRowOfAStepBeatsAVerdictOrASkip(boolean skips) {
        Decision decision = skips ? Decision.skip("pay") : Decision.notDone("pay");
        ending = number -> number == 1 ? thaw.join() : fail(new IOException());
        freezeAFirstTry(PAY.retry(Retry.attempts(9).backoff(Duration.ofHours(1))));
        thaw.complete("late");
        cluster.advance(SOON);

        assertThatThrownBy(() -> rpc().decide("claim", decision))
                .hasMessageContaining("has recorded its effect");
        cluster.advance(SOON);

        assertThat(result().result("pay").as(String.class)).isEqualTo("late");
    }

    @Test
    void editedArgumentsDoNotRepeatAStepThatHasCommitted() {
        ending = number -> number == 1 ? thaw.join() : fail(new IOException());
        freezeAFirstTry(PAY.retry(Retry.attempts(9).backoff(Duration.ofHours(1))));
        thaw.complete("late");
        cluster.advance(SOON);
        rpc().decide("claim", Decision.arguments("pay", "c2"));
        rpc().retry("claim");
        cluster.advance(SOON);

        assertThat(result().result("pay").as(String.class)).isEqualTo("late");
    }

    @Test
    void aStepThatTouchesNothingIsSettledWithoutADatabase() {
        cluster = TestCluster.start(1, Map.of("mpreg.client.compatibility", "0.5"), Claims.class);
        submit(Command.of("read", "read"));
        cancelWithoutACall();

        assertThat(result().state()).isEqualTo(WorkflowState.CANCELLED);
    }

    private void cancelWithoutACall() {
        int before = tries.get();
        assertThat(rpc().cancel("claim")).isTrue();
        cluster.advance(SOON);
        assertThat(tries).hasValue(before);
    }

    @Test
    void waitingForTheLockCostsNoTryAndNoConnection() throws SQLException {
        start(1, "0.5");
        FencedLock lock = cluster.client().locks().acquire("reserves", Duration.ZERO);
        submit(Command.of("pay", "reserve", "c1").timeout(Duration.ofSeconds(5)));
        assertThat(tables.count("pg_stat_activity WHERE state = 'idle in transaction'")).isZero();
        cluster.advance(Duration.ofMinutes(1));
        lock.close();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(result().state()).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(call().failures()).isZero();
        assertPaid(1);
    }

    @Test
    void stepsWaitForATableThatCannotBeCreatedAndOtherWorkGoesOn() throws SQLException {
        // The tests' user may do anything, so a type of that name stands for the missing right.
        tables.execute("CREATE TYPE MPREG_STEP AS ENUM ()");
        try {
            start(1, "0.5");
            submit(PAY);
            cluster.advance(Duration.ofMinutes(6));

            assertThat(cluster.client().monitor().alerts().toString()).contains("workflow_stuck");
            assertThat(call().error().orElseThrow())
                    .contains(
                            "create the table MPREG_STEP in the schema 'public' as in META-INF/mpreg/ddl/postgresql.sql");
            cluster.nodes().get(0).bean(Claims.class).remind();
            cluster.advance(SOON);
            assertThat(cluster.client().queues().browse("reminders", 9)).hasSize(1);
        } finally {
            tables.execute("DROP TYPE MPREG_STEP");
        }
        cluster.advance(Duration.ofMinutes(1));

        assertThat(call().failures()).isZero();
        assertPaid(1);
    }

    @Test
    void rowsGoOnlyAfterTheirWorkflowHasEnded() throws SQLException {
        start(1, "0.5");
        submit(PAY, Command.of("later", "mpreg.echo", 1).delay(Duration.ofDays(20)));
        List<Long> rows = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            cluster.skip(Duration.ofDays(8));
            cluster.advance(Duration.ofSeconds(70));
            rows.add(tables.count("MPREG_STEP"));
        }

        assertThat(rows).startsWith(1L, 1L, 1L).endsWith(0L);
    }
}
