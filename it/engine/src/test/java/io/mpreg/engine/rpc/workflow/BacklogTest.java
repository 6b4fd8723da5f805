package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.registry.RegistrySteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Workflows behind slow and silent functions, and repeated submissions. */
@Tag("slow")
class BacklogTest extends ClusterFixture {
    private final List<String> calls = new ArrayList<>();

    private void provide(String node, String function, int concurrency, Duration time) {
        rpc(node)
                .register(
                        FunctionSpec.named(function).concurrency(concurrency),
                        call -> {
                            calls.add(call.requestId());
                            CompletableFuture<Long> answer = new CompletableFuture<>();
                            long left = call.timeLeft().toMillis();
                            lab.network().time().schedule(time, () -> answer.complete(left));
                            return answer;
                        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aBacklogFailsNoneAndDelaysNoOther(String provider) {
        start();
        provide(provider, "slow", 2, Duration.ofMillis(400));
        List<String> ids = IntStream.range(0, 100).mapToObj(n -> "w" + n).toList();
        ids.forEach(
                id -> submit("a", id, Command.of("step", "slow").timeout(Duration.ofSeconds(1))));
        submit("a", "other", echo("step", 1));
        assertThat(steps("other")).containsExactly("1");
        lab.pass(22_000);
        assertThat(calls).isEqualTo(ids);
        assertThat(rpc("a").workflows(WorkflowQuery.all()).counts())
                .isEqualTo(Map.of(WorkflowState.SUCCEEDED, 101L));
        assertThat(steps("w99")).as("its whole time").containsExactly("1000");
    }

    @Test
    void aSilentFunctionHoldsOnlyItsOwnTurns() {
        start();
        provide("a", "silent", 1_000, Duration.ofDays(1));
        IntStream.range(0, 400).forEach(n -> submit("a", "w" + n, Command.of("step", "silent")));
        submit("a", "other", echo("step", 1));
        assertThat(steps("other")).containsExactly("1");
        assertThat(calls).hasSize(64);
    }

    @Test
    void aStepThatCannotBeSettledIsStuckAndSaysWhy() {
        start();
        provide("b", "silent", 1, Duration.ofDays(1));
        submit(
                "a",
                "w",
                Command.of("step", "silent")
                        .timeout(Duration.ofSeconds(1))
                        .compensate("mpreg.echo", 1));
        lab.pass(70_000);
        WorkflowStatus.Call call = status("w").step("step").call();
        assertThat(call.inDoubt() && call.stuck()).isTrue();
        assertThat(call.error().orElseThrow()).contains("may still run at node 'b'");
        assertThat(call.tries().get(0).error().orElseThrow()).contains("MPREG-1004");
        rpc("c").skip("w", "step");
        lab.pass(300);
        assertThat(status("w").state()).isEqualTo(WorkflowState.FAILED);
    }

    @Test
    void onlyTheIdsOfACrashedNodeAreRefused() {
        start();
        submit("a", "first", echo("step", 1));
        lab.cutPower("a");
        lab.pass(5_000);
        for (String restarted : List.of("b", "c")) {
            assertThatThrownBy(() -> submit("b", "first", echo("step", 1)))
                    .hasMessageContainingAll("MPREG-1503", "node 'a'");
            submit("b", "before-" + restarted, echo("step", 1));
            lab.cutPower(restarted);
            lab.start(restarted);
        }
        assertThatThrownBy(() -> submit("b", "first", echo("step", 1)))
                .as("without a copy of its ids")
                .hasMessageContaining("node 'a'");
        lab.node("b").repair().orElseThrow().forget("a");
        submit("b", "first", echo("step", 1));
    }

    @Test
    void aNodeThatHasHandedOverHoldsNoSubmissionUp() {
        start();
        provide("c", "pay", 1, Duration.ZERO);
        submit("a", "first", Command.of("step", "pay"));
        lab.pass(1_000);
        lab.leave("a");
        lab.cutPower("b", "c");
        lab.start("b", "c");
        provide("c", "pay", 1, Duration.ZERO);
        List.of("first", "second").forEach(id -> submit("b", id, Command.of("step", "pay")));
        lab.pass(1_000);
        assertThat(calls).containsExactly("first", "second");
    }

    @Test
    void aMinorityAcceptsNoId() {
        start();
        lab.network().isolate("a");
        assertThatThrownBy(() -> submit("a", "first", echo("step", 1)))
                .hasMessageContaining("MPREG-1503");
    }

    @Test
    void onlyOneSideOfASplitPairAcceptsAnId() {
        lab = new RegistrySteps(1).form("a", "b");
        lab.network().isolate("a");
        lab.pass(30_000);

        submit("a", "first", echo("step", 1));
        assertThatThrownBy(() -> submit("b", "first", echo("step", 1)))
                .hasMessageContaining("MPREG-1503");
    }

    @ParameterizedTest
    @CsvSource({"a,b", "b,a"})
    void theLastOfAPairAcceptsAnIdAfterAnOrderlyStop(String stopped, String last) {
        lab = new RegistrySteps(1).form("a", "b");
        lab.leave(stopped);

        submit(last, "first", echo("step", 1));
        assertThat(lab.await(rpc(last).statusAsync("first"))).isPresent();
    }
}
