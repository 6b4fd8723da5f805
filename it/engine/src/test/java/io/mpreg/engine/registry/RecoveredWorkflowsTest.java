package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.wire.transaction.RepeatIds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A workflow that the survivor of a pair has advanced, before its partner recovers without it. */
@Tag("slow")
class RecoveredWorkflowsTest {
    private final RegistrySteps lab = new RegistrySteps(1);

    @AfterEach
    void close() {
        lab.close();
    }

    private void provide(String node) {
        lab.application(node).rpc().register(FunctionSpec.named("do"), call -> 1);
    }

    private void loseTheSurvivor(Duration lastDelay) {
        loseTheSurvivor(lastDelay, () -> provide("b"));
    }

    /** Starts one whose steps are due after 20 s, and the last after a further delay. */
    private void loseTheSurvivor(Duration lastDelay, Runnable whileAlone) {
        lab.formPair();
        lab.create("a", "ends");
        Command[] commands = {
            Command.of("reserve", "do").delay(Duration.ofSeconds(20)),
            Command.of("pay", "do").follows("reserve"),
            Command.of("remind", "do").follows("pay").delay(lastDelay)
        };
        lab.await(
                lab.application("a")
                        .rpc()
                        .submitAsync(
                                RpcRequest.of(commands)
                                        .requestId("order")
                                        .onEnd(EndTarget.queue("ends"))));
        lab.pass(3_000);
        lab.awaitPair();
        lab.database().away("a");
        lab.isolate("a");
        lab.pass(8_000);
        lab.database().repair();
        whileAlone.run();
        lab.pass(20_000);
        lab.cutPower("b");
        lab.network().heal();
        lab.pass(10_000);
        lab.repair("a").recover();
        lab.pass(5_000);
    }

    private WorkflowState state() {
        return lab.application("a").rpc().status("order").orElseThrow().state();
    }

    @Test
    void bothEndsHaveOneIdForTheInbox() {
        loseTheSurvivor(Duration.ZERO);
        provide("a");
        lab.pass(90_000);

        lab.start("b").pass(60_000);

        List<List<Ulid>> ids =
                lab.at("a").browse("ends", 10).stream()
                        .map(end -> RepeatIds.of(end.messageId(), end.headers()))
                        .toList();
        assertThat(ids).hasSize(2).doesNotHaveDuplicates();
        assertThat(ids.get(0).get(1)).isEqualTo(ids.get(1).get(1));
        assertThat(lab.log.warnings).noneMatch(line -> line.contains("of a recovery"));
    }

    @Test
    void anImportNamesTheWorkflowWhoseEndsDiffer() {
        loseTheSurvivor(Duration.ZERO);
        lab.application("a").rpc().cancel("order");
        provide("a");
        lab.pass(90_000);

        lab.start("b").pass(60_000);

        assertThat(lab.log.warnings)
                .anyMatch(line -> line.contains("'order' has ended as CANCELLED and as SUCCEEDED"));
        assertThat(lab.at("a").browse("ends", 10))
                .extracting(end -> RepeatIds.of(end.messageId(), end.headers()).get(1))
                .hasSize(2)
                .doesNotHaveDuplicates();
        assertThat(state()).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void anImportedCancellationDoesNotHideTheStepsThatHaveRun() {
        loseTheSurvivor(Duration.ZERO, () -> lab.application("b").rpc().cancel("order"));
        provide("a");
        lab.pass(90_000);

        lab.start("b").pass(60_000);

        assertThat(lab.log.warnings)
                .anyMatch(line -> line.contains("'order' has ended as SUCCEEDED and as CANCELLED"));
        assertThat(state()).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void anImportNamesAStepThatTheResultLacks() {
        loseTheSurvivor(Duration.ofDays(1));
        lab.application("a").rpc().cancel("order");
        lab.pass(5_000);
        assertThat(state().isFinal()).isTrue();

        lab.start("b").pass(60_000);

        assertThat(lab.log.warnings)
                .anyMatch(line -> line.contains("the other has done step 'reserve', step 'pay'"));
    }
}
