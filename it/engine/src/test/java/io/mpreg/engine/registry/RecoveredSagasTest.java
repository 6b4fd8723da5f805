package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Ulid;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus.CallState;
import io.mpreg.wire.rpc.EndIds;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A saga that the survivor of a pair has advanced, before its partner recovers without it. */
@Tag("slow")
class RecoveredSagasTest {
    private static final List<String> STEPS = List.of("reserve", "pay", "remind");

    private final RegistrySteps lab = new RegistrySteps(1);
    private final Set<String> effects = new CopyOnWriteArraySet<>();

    @AfterEach
    void close() {
        lab.close();
    }

    private void provide(String node) {
        lab.application(node)
                .rpc()
                .register(FunctionSpec.named("do"), call -> effects.add(call.command()));
        lab.application(node)
                .rpc()
                .register(
                        FunctionSpec.named("undo"),
                        call -> effects.remove(call.args().get(0).as(String.class)));
    }

    /** Starts a saga whose steps are due after 20 s, 21 s and a further delay. */
    private void loseTheSurvivor(Duration lastDelay) {
        lab.formPair();
        lab.create("a", "ends");
        List<Duration> delays = List.of(Duration.ofSeconds(20), Duration.ofSeconds(1), lastDelay);
        Command[] commands = new Command[STEPS.size()];
        for (int i = 0; i < commands.length; i++) {
            Command step =
                    Command.of(STEPS.get(i), "do")
                            .delay(delays.get(i))
                            .compensate("undo", STEPS.get(i));
            commands[i] = i == 0 ? step : step.follows(STEPS.get(i - 1));
        }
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
        provide("b");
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
    void aCancellationUndoesAllStepsThatTheSurvivorCouldHaveMade() {
        loseTheSurvivor(Duration.ofDays(1));
        assertThat(effects).containsExactly("reserve", "pay");

        lab.application("a").rpc().cancel("order");
        provide("a");
        lab.pass(90_000);

        assertThat(state()).isEqualTo(WorkflowState.CANCELLED);
        assertThat(effects).isEmpty();
        assertThat(lab.application("a").rpc().status("order").orElseThrow().steps())
                .extracting(step -> step.call().state() == CallState.SUCCEEDED)
                .containsExactly(true, true, false);
    }

    @Test
    void bothEndsHaveOneIdForTheInbox() {
        loseTheSurvivor(Duration.ZERO);
        provide("a");
        lab.pass(90_000);

        lab.start("b").pass(60_000);

        List<List<Ulid>> ids =
                lab.at("a").browse("ends", 10).stream()
                        .map(end -> EndIds.of(end.messageId(), end.headers()))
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
                .extracting(end -> EndIds.of(end.messageId(), end.headers()).get(1))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void anImportNamesAStepThatTheResultLacks() {
        loseTheSurvivor(Duration.ofDays(1));
        lab.application("a").rpc().cancel("order");
        lab.pass(5_000);
        lab.application("a").rpc().decide("order", Decision.skip("reserve"));
        lab.pass(5_000);
        assertThat(state().isFinal()).isTrue();

        lab.start("b").pass(60_000);

        assertThat(lab.log.warnings)
                .anyMatch(line -> line.contains("the other has done step 'reserve', step 'pay'"));
    }
}
