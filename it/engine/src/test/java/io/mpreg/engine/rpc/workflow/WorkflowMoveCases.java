package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.rpc.spi.SessionRpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The workflows of node a, which move when its cluster has grown to three nodes. */
@Tag("slow")
abstract class WorkflowMoveCases {

    private static final String OWN = "mpreg.rpc.calls";

    final WorkflowSteps lab;
    final List<String> calls = new ArrayList<>();

    WorkflowMoveCases(String replicas) {
        lab =
                WorkflowSteps.forMoves(
                        1,
                        Map.of(
                                "mpreg.queue.replicas",
                                replicas,
                                "mpreg.rpc.durable-result-time",
                                "2m",
                                "mpreg.rpc.key-time",
                                "1s"),
                        "a");
    }

    @BeforeEach
    void deploy() {
        provide("a");
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    RpcClient rpc(String node) {
        return lab.application(node).rpc();
    }

    void provide(String node) {
        rpc(node)
                .register(FunctionSpec.named("note"), call -> calls.add(call.arg(0, String.class)));
    }

    private static RpcRequest order(String id) {
        return RpcRequest.inOrder(
                        Command.of("reserve", "note", id + " reserved"),
                        Command.of(
                                "ship",
                                "note",
                                Ref.event("orders." + id).within(Duration.ofDays(3))))
                .requestId(id);
    }

    void submit(String node, String id) {
        lab.await(rpc(node).submitAsync(order(id)));
    }

    CompletionStage<?> publish(String node, String id, String text) {
        return lab.application(node)
                .topics()
                .publishAsync(
                        Publication.on("orders." + id)
                                .payload(id + " " + text)
                                .guarantee(Guarantee.AT_LEAST_ONCE));
    }

    void grow() {
        lab.start("b", "c");
        List.of("b", "c").forEach(this::provide);
    }

    long own() {
        return lab.application("a").queues().info(OWN).orElseThrow().stats().depth();
    }

    WorkflowState state(String node, String id) {
        return lab.blocking(() -> rpc(node).status(id)).orElseThrow().info().state();
    }

    @Test
    void waitsAndResultsOutliveTheirFirstNode() {
        List.of("open", "ended").forEach(id -> submit("a", id));
        lab.await(publish("a", "ended", "paid"));
        grow();
        lab.pass(20_000);
        assertThat(lab.application("b").queues().list())
                .anyMatch(queue -> queue.startsWith("mpreg.durable.node.awaited-events"))
                .doesNotContain("mpreg.durable.node.awaited-events-a");

        lab.crash("a");
        lab.pass(10_000);
        List.of("open", "ended").forEach(id -> submit("b", id));
        lab.await(publish("b", "open", "paid"));
        lab.pass(5_000);

        assertThat(calls)
                .containsExactlyInAnyOrder(
                        "open reserved", "ended reserved", "ended paid", "open paid");
        assertThat(state("c", "open"))
                .isEqualTo(state("c", "ended"))
                .isEqualTo(WorkflowState.SUCCEEDED);
    }

    @ParameterizedTest
    @ValueSource(ints = {-3, 3})
    void timesHoldWhateverTheNextClockSays(int hours) {
        submit("a", "ended");
        lab.await(publish("a", "ended", "paid"));
        for (String id : List.of("heard", "unheard")) {
            lab.await(
                    rpc("a").submitAsync(
                                    RpcRequest.of(
                                                    Command.of(
                                                            "step",
                                                            "note",
                                                            Ref.event("orders." + id)
                                                                    .within(
                                                                            Duration.ofSeconds(
                                                                                    90))))
                                            .requestId(id)));
        }
        List.of("b", "c").forEach(node -> lab.clockOffset(node, Duration.ofHours(hours)));
        grow();
        lab.pass(20_000);
        assertThat(own()).isZero();
        List.of("b", "c").forEach(lab::crash);
        lab.start("b", "c").pass(20_000);
        lab.await(publish("b", "heard", "paid"));
        lab.pass(2_000);

        assertThat(state("b", "ended"))
                .isEqualTo(state("b", "heard"))
                .isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(state("b", "unheard")).isEqualTo(WorkflowState.WAITING);
        lab.pass(55_000);
        assertThat(state("b", "unheard")).isEqualTo(WorkflowState.FAILED);
    }

    @Test
    void aCallerGoesOnWaiting() {
        var result =
                rpc("a").executeAsync(
                                order("x")
                                        .delivery(Guarantee.AT_LEAST_ONCE)
                                        .timeout(Duration.ofMinutes(5)));
        lab.pass(1_000);
        grow();
        lab.pass(20_000);
        assertThat(own()).isZero();

        lab.await(publish("b", "x", "paid"));

        assertThat(lab.await(result).state()).isEqualTo(WorkflowState.SUCCEEDED);
    }

    /** Submits orders, and returns them when the first has left. */
    List<String> beginToMove(int count) {
        List<String> ids = IntStream.range(0, count).mapToObj(n -> "o" + n).toList();
        ids.forEach(id -> submit("a", id));
        grow();
        for (int ms = 0; own() == count; ms++) {
            assertThat(ms).isLessThan(30_000);
            lab.pass(1);
        }
        return ids;
    }

    /* Idle minutes are costly, so the clock jumps once the work is done. */
    private void outlastResults() {
        lab.pass(15_000);
        lab.network().time().skip(Duration.ofSeconds(165));
        lab.pass(20_000);
    }

    void assertEachRanOnce(List<String> ids) {
        assertThat(calls)
                .containsExactlyInAnyOrderElementsOf(
                        ids.stream()
                                .flatMap(id -> Stream.of(id + " reserved", id + " paid"))
                                .toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8, 16, 24, 32, 40})
    void theFirstEventWinsAtAnyMoment(int millis) {
        List<String> ids = beginToMove(96);
        lab.pass(millis);

        ids.forEach(id -> List.of("paid", "paid again").forEach(text -> publish("b", id, text)));
        lab.pass(20_000);

        assertEachRanOnce(ids);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aCancellationFollowsItsRequest(String node) {
        List<String> ids = beginToMove(96);
        lab.pass(15);

        var answers = ids.stream().map(((SessionRpc) rpc(node))::cancelAsync).toList();
        lab.pass(20_000);

        assertThat(answers).allMatch(lab::await);
        assertThat(ids).allMatch(id -> state("c", id) == WorkflowState.CANCELLED);
    }

    @ParameterizedTest
    @CsvSource({"a,0", "a,9", "a,18", "a,27", "b,0", "b,18", "c,0", "c,18", "abc,0", "abc,27"})
    void nothingRunsTwiceAfterAnAbsenceThatOutlastsTheResults(String nodes, int millis) {
        List<String> ids = beginToMove(96);
        List<String> victims = List.of(nodes.split(""));
        lab.pass(millis);

        victims.forEach(lab::crash);
        lab.pass(40_000);
        lab.running().stream()
                .limit(1)
                .forEach(node -> ids.forEach(id -> lab.await(publish(node, id, "paid"))));
        outlastResults();
        assertThat(calls.stream().anyMatch(call -> call.endsWith("paid")))
                .isEqualTo(victims.size() == 1);
        lab.start(nodes.split(""));
        victims.forEach(this::provide);
        lab.pass(20_000);
        ids.forEach(id -> lab.await(publish("b", id, "paid")));
        outlastResults();

        assertEachRanOnce(ids);
        assertThat(lab.blocking(() -> rpc("a").workflows(WorkflowQuery.all())).workflows())
                .isEmpty();
    }
}
