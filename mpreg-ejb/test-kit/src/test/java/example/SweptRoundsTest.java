package example;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.WorkflowState;
import jakarta.inject.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of a workflow's steps stay only while their round is open, and for the retention. */
class SweptRoundsTest extends StageFixture {

    @Singleton
    static class Shop {
        @PersistenceContext EntityManager database;
    }

    private int rows() {
        EntityManager database = cluster.beans(Shop.class).getFirst().database;
        Object count =
                database.createNativeQuery("SELECT COUNT(*) FROM MPREG_STEP").getSingleResult();
        return ((Number) count).intValue();
    }

    /** Lets each server sweep once, some days later. */
    private int rowsAfterDays(int days) {
        cluster.skip(ofDays(days));
        cluster.advance(Duration.ofSeconds(70));
        return rows();
    }

    @Test
    void aSubscriptionOf120MonthsHasAConstantNumberOfRows() {
        start(1, Shop.class);
        plan(
                "s",
                (next, number, given) -> {
                    undoable(next, "charge " + number);
                    next.sleep(ofDays(30));
                    return next.repeat(work::plan, number + 1, given);
                });
        for (int month = 1; month < 120; month++) {
            if (month <= 6 || month > 114) {
                assertThat(rowsAfterDays(30)).as("rows after month %d", month).isBetween(2, 6);
            } else {
                // A sweep needs a minute, and an idle minute costs more than the work of a month.
                cluster.skip(ofDays(30));
                cluster.advance(Duration.ofSeconds(month > 111 ? 70 : 3));
            }
        }

        assertThat(calls).hasSize(120).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theRowsOfTheOpenRoundStayThroughItsStages(int nodes) {
        start(nodes, Shop.class);
        plan(
                "o",
                (next, number, given) -> {
                    if (number == 5) {
                        return Stage.END;
                    }
                    undoable(next, "hold " + number);
                    if (number == 1) {
                        return next.repeat(work::plan, 2, given);
                    }
                    return number == 4
                            ? next.then(work::plan, 5, next.await(PAID, ofDays(365)))
                            : next.then(work::plan, number + 1, given);
                });
        assertThat(rows()).isEqualTo(8);

        // Only the first plan and "hold 1" are of a finished round.
        assertThat(List.of(rowsAfterDays(8), rowsAfterDays(6))).containsOnly(8);
        assertThat(List.of(rowsAfterDays(2), rowsAfterDays(8), rowsAfterDays(8))).containsOnly(6);

        mpreg().rpc().cancel("o");
        pass(Duration.ofSeconds(5));
        assertThat(state("o")).isEqualTo(WorkflowState.CANCELLED);
        assertThat(List.of(rowsAfterDays(8), rowsAfterDays(8))).containsExactly(9, 0);
    }
}
