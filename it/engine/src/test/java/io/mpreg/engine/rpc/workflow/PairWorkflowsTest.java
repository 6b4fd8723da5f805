package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.registry.RegistrySteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workflows with chosen ids in a pair with a witness. */
@Tag("slow")
class PairWorkflowsTest extends ClusterFixture {

    private final List<String> charged = new ArrayList<>();

    private void form(String replicas) {
        edition = "0.5";
        lab = new RegistrySteps(1, "mpreg.queue.replicas", replicas);
        lab.clockOffset("b", Duration.ZERO);
        lab.formPair();
        lab.running().forEach(this::provide);
    }

    private void provide(String node) {
        rpc(node)
                .register(
                        FunctionSpec.named("charge"),
                        call -> charged.add(call.arg(0, String.class)));
    }

    private void order(String node, String id) {
        submit(
                node,
                id,
                Command.of("charge", "charge", id),
                echo("paid", Ref.signal("paid").within(Duration.ofSeconds(40))));
        lab.pass(500);
    }

    private WorkflowState state(String node, String id) {
        return lab.await(rpc(node).statusAsync(id)).orElseThrow().state();
    }

    private void finish(String node, String id) {
        order(node, id);
        lab.blocking(() -> rpc(node).signal(id, "paid", 1));
        lab.pass(500);
        assertThat(state(node, id)).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void theSurvivorEndsOldAndNewOnesAlsoAfterItsRestart(String lost, String survivor) {
        form("auto");
        List.of("one", "two", "unpaid").forEach(id -> order(lost, id));
        lab.cutPower(lost);
        lab.pass(6_000);
        finish(survivor, "one");
        finish(survivor, "new");

        lab.cutPower(survivor);
        lab.start(survivor).pass(6_000);
        provide(survivor);
        finish(survivor, "two");
        finish(survivor, "newer");
        lab.pass(45_000);

        assertThat(state(survivor, "unpaid")).isEqualTo(WorkflowState.FAILED);
        assertThat(charged).containsExactly("one", "two", "unpaid", "new", "newer");
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    void aKeptSignalReachesAWorkflowThatTheSurvivorStarts(String lost, String survivor) {
        form("auto");
        lab.blocking(() -> rpc(lost).signal("later", "paid", 1));
        lab.cutPower(lost);
        lab.pass(6_000);

        order(survivor, "later");
        lab.pass(10_000);

        assertThat(state(survivor, "later")).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @ParameterizedTest
    @CsvSource({"a, b, auto, true", "b, a, auto, false", "a, b, 1, true", "b, a, 1, true"})
    void onlyTheWinnerOfACutRunsANewId(String loser, String winner, String replicas, boolean used) {
        form(replicas);
        if (used) {
            finish(loser, "earlier");
            charged.clear();
        }
        lab.database().away(loser, winner);
        lab.network().isolate(loser);

        assertThatThrownBy(() -> order(loser, "new")).hasMessageContaining("MPREG-1503");
        lab.pass(6_000);
        lab.database().repair();
        lab.database().away(loser);
        lab.pass(10_000);
        finish(winner, "new");
        lab.heal();
        order(loser, "new");

        assertThat(charged).containsExactly("new");
    }
}
