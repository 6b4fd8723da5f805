package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workflows without replicas move to the other nodes. */
class WorkflowDrainTest extends WorkflowMoveCases {

    WorkflowDrainTest() {
        super("1");
    }

    @Override
    void grow() {
        super.grow();
        lab.node("a").departure().drain();
    }

    @Test
    void theyGoRoundInARollingRestart() {
        List<String> ids = IntStream.range(0, 40).mapToObj(n -> "o" + n).toList();
        ids.forEach(id -> submit("a", id));
        super.grow();
        for (String node : List.of("a", "b", "c", "a")) {
            lab.leave(node);
            String other = lab.running().iterator().next();
            assertThat(ids).allMatch(id -> state(other, id) == WorkflowState.WAITING);
            lab.start(node);
            provide(node);
        }
        ids.forEach(id -> lab.await(publish("b", id, "paid")));
        lab.pass(5_000);

        assertEachRanOnce(ids);
    }

    @Test
    void aGeneratedIdIsNotUnknownWhileItsNextNodeIsDown() {
        String id =
                lab.await(
                        rpc("a").submitAsync(
                                        RpcRequest.of(
                                                Command.of("later", "note", "x")
                                                        .delay(Duration.ofDays(1)))));
        grow();
        lab.pass(1_000);
        lab.node("a").departure().resume();
        lab.pass(70_000);
        lab.crash(lab.application("b").queues().info("mpreg.rpc.calls").isPresent() ? "b" : "c");
        lab.pass(10_000);

        assertThatThrownBy(() -> state("a", id)).hasMessageContaining("may be on node");
    }

    @Test
    void theDrainWaitsForARunningCall() {
        CompletableFuture<String> answer = new CompletableFuture<>();
        rpc("a").register(FunctionSpec.named("slow"), call -> answer);
        lab.await(
                rpc("a").submitAsync(
                                RpcRequest.inOrder(
                                                Command.of("first", "slow"),
                                                Command.of("second", "note", "done"))
                                        .requestId("x")));
        grow();
        lab.pass(5_000);
        assertThat(lab.node("a").departure().remains().workflows()).isOne();

        answer.complete("");
        lab.pass(5_000);
        assertThat(lab.node("a").departure().remains().workflows()).isZero();
        lab.crash("a");
        lab.pass(10_000);
        assertThat(state("b", "x")).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(calls).containsExactly("done");
    }

    @Test
    void anOperatorTakesBackWhatALostNodeMayHaveGot() {
        // The first has moved, and the others of its batch are on their way.
        beginToMove(96);
        lab.crash("b");
        lab.pass(30_000);
        List<String> doubtful =
                lab.blocking(() -> rpc("a").workflows(WorkflowQuery.all())).workflows().stream()
                        .filter(WorkflowInfo::stuck)
                        .map(WorkflowInfo::requestId)
                        .toList();
        assertThat(doubtful).isNotEmpty();
        assertThatThrownBy(() -> lab.blocking(() -> rpc("a").retry(doubtful.get(0))))
                .hasMessageContaining("may have moved to node 'b'");

        lab.node("c").repair().orElseThrow().forget("b");
        assertThat(doubtful).allMatch(id -> lab.blocking(() -> rpc("a").retry(id)));
        doubtful.forEach(id -> lab.await(publish("c", id, "paid")));
        lab.pass(5_000);
        assertThat(doubtful).allMatch(id -> state("c", id) == WorkflowState.SUCCEEDED);
        assertThat(lab.application("c").queues().list())
                .doesNotContain("mpreg.durable.node.awaited-events-b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void forgetNamesTheWorkflowsThatANodeHasKept(boolean handsOver) {
        submit("a", "x");
        super.grow();
        lab.pass(5_000);
        if (handsOver) {
            lab.leave("a");
        } else {
            lab.crash("a");
        }
        lab.pass(10_000);

        assertThat(lab.node("b").repair().orElseThrow().forget("a").emptied())
                .isEqualTo(handsOver ? List.of() : List.of("mpreg.rpc.calls"));
    }

    @Test
    void forgetNamesNothingAsSoonAsTheDrainIsDone() {
        submit("a", "x");
        lab.pass(3_000);
        grow();
        for (int ms = 0; lab.node("a").departure().remains().handingOver(); ms++) {
            assertThat(ms).isLessThan(30_000);
            lab.pass(1);
        }
        lab.pass(5);
        lab.crash("a");
        lab.pass(10_000);

        assertThat(lab.node("b").repair().orElseThrow().forget("a").emptied()).isEmpty();
    }
}
