package io.mpreg.api.cdi.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.cdi.fake.Partial;
import io.mpreg.api.cdi.outbox.dialect.Dialect;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.wire.rpc.WorkflowPositions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The rows of steps and their removal, on each database. */
@OnEachDatabase
class StepTableTest extends OutboxFixture {

    private static final StepKey KEY = key("größe 1+1 %");
    private static final StepOutcome VALUE = StepOutcome.of(new Payload("a/b", new byte[100_000]));

    private final StepTable steps = new StepTable("shop", clock, Duration.ofDays(7));
    private final StepRows rows = new StepRows(database, steps);
    private final StepSweep sweep =
            new StepSweep(
                    database,
                    steps,
                    () -> Optional.of(Partial.of(Node.class, this)),
                    Runnable::run);
    private boolean away;
    private boolean denied;
    private int openRound;

    StepTableTest(String product) {
        super(product);
    }

    private static StepKey key(String workflow) {
        return new StepKey("", workflow, false, 0).provisional();
    }

    /** The client of the node. */
    interface Node extends RpcClient, FlowHost {}

    WorkflowPositions positions(List<String> workflows) {
        if (denied) {
            throw MpregException.of(ErrorCode.FORBIDDEN, "no right to ask");
        }
        WorkflowPositions.Builder all = new WorkflowPositions.Builder();
        for (String id : workflows) {
            if (away && id.equals(KEY.workflow())) {
                all.failed(id, MpregException.of(ErrorCode.UNAVAILABLE, "its node is away"));
            } else if (id.equals("staged") && openRound > 0) {
                all.known(id, WorkflowState.WAITING, openRound);
            } else {
                all.unknown(id);
            }
        }
        return all.build();
    }

    private static StepKey inRound(int round) {
        return new StepKey("", "staged", false, round).provisional();
    }

    private int rowsAfterDays(int days) throws Exception {
        now.addAndGet(Duration.ofDays(days).toMillis());
        sweep.start(rows.isUsed());
        return server.sql("SELECT ID FROM MPREG_STEP").size();
    }

    @Test
    void theFirstOutcomeStays() {
        assertThat(rows.begin(call(), KEY).test(VALUE)).isTrue();

        assertThat(rows.insert(call(), KEY, StepOutcome.VOID)).isFalse();
        assertThat(rows.find(KEY)).contains(VALUE);
    }

    @Test
    void aRowThatLooksWhileItBeginsGivesWayToAnOutcome() throws Exception {
        assertThat(rows.find(KEY)).isEmpty();
        assumeTrue(rows.database().product().equals("PostgreSQL"));
        assertThat(rows.looksWhileBeginning()).isTrue();
        Predicate<StepOutcome> late = rows.beginFirst(call(), KEY).orElseThrow();
        assertThat(rows.beginFirst(call(), KEY).orElseThrow().test(VALUE)).isTrue();

        assertThat(rows.beginFirst(call(), KEY)).isEmpty();
        assertThat(server.sql("SELECT ID FROM MPREG_STEP")).hasSize(2);
        assertThat(late.test(StepOutcome.UNDONE)).isFalse();
        assertThat(rows.find(KEY)).contains(VALUE);
    }

    @Test
    void aTryThatHangsBlocksNoVerdictAndThenLoses() throws SQLException {
        assertThat(rows.find(KEY)).isEmpty();
        StepKey own = KEY.provisional();
        try (Connection frozen = server.connect()) {
            RowWriter writer = new RowWriter(frozen, Dialect.of(frozen));
            frozen.setAutoCommit(false);
            steps.insert(writer, own, StepOutcome.VOID);

            assertThat(rows.find(KEY)).isEmpty();
            assertThat(rows.insert(call(), KEY, StepOutcome.VOID)).isTrue();
            assertThat(steps.rekey(writer, own, KEY, VALUE)).isFalse();
            frozen.rollback();
        }
        assertThat(rows.find(KEY)).contains(StepOutcome.VOID);
    }

    @Test
    void aTryWhoseWorkTheDatabaseHasDroppedStoresNothing() throws Exception {
        Predicate<StepOutcome> store = rows.begin(call(), KEY);
        server.sql("DELETE FROM MPREG_STEP");

        assertThat(store.test(VALUE)).isFalse();
    }

    @Test
    void rowsOutlastTheirWorkflowAndAnySilence() throws Exception {
        away = true;
        rows.insert(call(), KEY, VALUE);
        database.local(
                connection -> {
                    for (int i = 0; i < StepTable.BATCH_ROWS; i++) {
                        steps.insert(
                                new RowWriter(connection, database.dialect()),
                                key("ended"),
                                StepOutcome.VOID);
                    }
                    return true;
                });

        assertThat(rowsAfterDays(30)).isEqualTo(StepTable.BATCH_ROWS + 1);
        assertThat(rowsAfterDays(6)).isEqualTo(StepTable.BATCH_ROWS + 1);
        assertThat(rowsAfterDays(1)).isOne();
        away = false;
        assertThat(rowsAfterDays(30)).isOne();
        assertThat(rowsAfterDays(7)).isZero();
    }

    @Test
    void rowsStayWhileTheWholeQuestionFails() throws Exception {
        denied = true;
        rows.insert(call(), KEY, VALUE);

        assertThat(List.of(rowsAfterDays(30), rowsAfterDays(30))).containsOnly(1);
    }

    @Test
    void eachKindOfRowGoesAfterItsRoundAndOneWithoutARoundAfterItsWorkflow() throws Exception {
        List<StepKey> staying = List.of(inRound(0), inRound(300), inRound(301));
        staying.forEach(key -> rows.insert(call(), key, VALUE));
        assertThat(rows.begin(call(), inRound(299)).test(VALUE)).isTrue();
        rows.insert(call(), inRound(1), StepOutcome.VOID);
        rows.insert(call(), inRound(2), StepOutcome.UNDONE);
        openRound = 300;

        assertThat(List.of(rowsAfterDays(30), rowsAfterDays(6), rowsAfterDays(1)))
                .containsExactly(6, 6, 3);
        assertThat(rowsAfterDays(30)).isEqualTo(3);
        assertThat(staying).allSatisfy(key -> assertThat(rows.find(key)).contains(VALUE));
        openRound = 0;
        assertThat(List.of(rowsAfterDays(1), rowsAfterDays(7))).containsExactly(3, 0);
    }

    @Test
    void aRoundThatARestoreOpensAgainKeepsItsRows() throws Exception {
        rows.insert(call(), inRound(2), VALUE);
        openRound = 3;
        assertThat(rowsAfterDays(1)).isOne();
        openRound = 2;
        assertThat(rowsAfterDays(7)).isOne();
        openRound = 3;

        assertThat(List.of(rowsAfterDays(1), rowsAfterDays(7))).containsExactly(1, 0);
    }

    @Test
    void theRowsOfAnotherClustersWorkflowStay() throws Exception {
        assertThat(
                        rows.begin(
                                        call(),
                                        new StepKey("", "cluster:eu//claim", true, 0).provisional())
                                .test(VALUE))
                .isTrue();
        assertThat(rowsAfterDays(30)).isOne();
        assertThat(rowsAfterDays(30)).isOne();
    }

    @Test
    void anApplicationWithoutStepsGetsNoTable() {
        assumeFalse(server.hasRunScript);
        write(table, "q", 1);
        sweep.start(false);

        assertThatThrownBy(() -> server.sql("SELECT ID FROM MPREG_STEP"))
                .isInstanceOf(SQLException.class);
    }
}
