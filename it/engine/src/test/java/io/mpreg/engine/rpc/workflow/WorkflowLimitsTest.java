package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.queue.replica.ReplicaSteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Workflows at the limits of their sizes, of the disk and of their targets. */
@Tag("slow")
class WorkflowLimitsTest {

    /** The room in a record with the default size of segments. */
    private static final Map<String, String> RECORD = Map.of("mpreg.queue.max-bytes", "33544960");

    private final List<String> runs = new ArrayList<>();
    private final CompletableFuture<Object> gate = new CompletableFuture<>();

    private RpcClient provide(MpregClient client) {
        RpcClient rpc = client.rpc();
        rpc.register(FunctionSpec.named("work"), call -> runs.add(call.idempotencyKey()));
        rpc.register(
                FunctionSpec.named("gated"),
                call -> {
                    runs.add(call.idempotencyKey());
                    return gate;
                });
        rpc.register(FunctionSpec.named("text"), call -> "x".repeat(call.arg(0, Integer.class)));
        rpc.register(
                FunctionSpec.named("length"), call -> call.<String>arg(0, String.class).length());
        return rpc;
    }

    private static RpcResult run(ReplicaSteps lab, RpcClient rpc, RpcRequest request) {
        String id = lab.await(rpc.submitAsync(request));
        lab.pass(1_000);
        return rpc.result(id).orElseThrow(() -> new AssertionError(rpc.status(id)));
    }

    @Test
    void aValueOf16MiBIsPassedOnAndKeptInTheResult() {
        int length = (16 << 20) - 2;
        try (ReplicaSteps lab = new ReplicaSteps(1, RECORD).start("a")) {
            RpcClient rpc = provide(lab.application("a"));

            RpcResult result =
                    run(
                            lab,
                            rpc,
                            RpcRequest.of(
                                    Command.of("large", "text", length),
                                    Command.of("inner", "text", length / 2),
                                    Command.of("length", "length", Ref.to("inner"))));

            assertThat(result.state()).isEqualTo(WorkflowState.SUCCEEDED);
            assertThat(result.result("length").as(Integer.class)).isEqualTo(length / 2);
            assertThat(result.result("large").payload().size()).isEqualTo(16 << 20);
        }
    }

    @Test
    void aCommandWhoseValueCannotBeStoredIsUndone() {
        try (WorkflowSteps nodes = new WorkflowSteps(1, Map.of(), "a")) {
            RpcClient rpc = provide(nodes.application("a"));

            rpc.submitAsync(
                    RpcRequest.of(Command.of("large", "text", 50_000).compensate("work"))
                            .requestId("r"));
            nodes.pass(1_000);

            RpcResult result = rpc.result("r").orElseThrow();
            assertThat(result.state()).isEqualTo(WorkflowState.COMPENSATED);
            assertThatThrownBy(() -> result.result("large")).hasMessageContaining("has run");
            assertThat(runs).containsExactly("r:large.undo");
        }
    }

    @Test
    void aChainOf1000CommandsIsUndoneFromItsEnd() {
        try (ReplicaSteps lab = new ReplicaSteps(1, RECORD).start("a")) {
            RpcClient rpc = provide(lab.application("a"));
            Command[] chain =
                    IntStream.range(0, 1_000)
                            .mapToObj(
                                    i ->
                                            i < 999
                                                    ? Command.of("c" + i, "work").compensate("work")
                                                    : Command.of("last", "mpreg.fail", "no"))
                            .toArray(Command[]::new);

            RpcResult result = run(lab, rpc, RpcRequest.inOrder(chain).requestId("r"));

            assertThat(result.state()).isEqualTo(WorkflowState.COMPENSATED);
            assertThat(runs)
                    .isEqualTo(
                            IntStream.range(0, 2 * 999)
                                    .mapToObj(
                                            i ->
                                                    i < 999
                                                            ? "r:c" + i
                                                            : "r:c" + (1_997 - i) + ".undo")
                                    .toList());
        }
    }

    @Test
    void onAFullDiskNoCommandStartsOrRunsAgain() {
        try (WorkflowSteps nodes = new WorkflowSteps(1, Map.of(), "a")) {
            MpregClient client = nodes.application("a");
            RpcClient rpc = provide(client);
            rpc.submitAsync(
                    RpcRequest.inOrder(Command.of("one", "gated"), Command.of("two", "work"))
                            .requestId("r"));
            fillDisk(nodes);

            gate.complete("x".repeat(5_000));
            nodes.pass(70_000);

            assertThat(runs).containsExactly("r:one");
            assertThat(rpc.status("r").orElseThrow().info().stuck()).isTrue();
            assertThat(rpc.status("r").orElseThrow().reason()).contains("cannot be stored");
            assertThatThrownBy(
                            () ->
                                    nodes.await(
                                            rpc.submitAsync(
                                                    RpcRequest.of(
                                                            Command.of(
                                                                    "one",
                                                                    "work",
                                                                    "x".repeat(5_000))))))
                    .hasMessageContaining("full");

            client.queues().delete("ballast");
            nodes.pass(5_000);
            assertThat(rpc.result("r").orElseThrow().succeeded()).isTrue();
            assertThat(runs).containsExactly("r:one", "r:two");
        }
    }

    private static void fillDisk(WorkflowSteps nodes) {
        nodes.application("a").queues().create(QueueSpec.named("ballast"));
        nodes.journal("a").files(10);
        for (int i = 0; i < 100; i++) {
            nodes.application("a")
                    .queues()
                    .sendAsync("ballast", QueueMessage.of("x".repeat(4_000)));
            nodes.pass(20);
        }
    }

    @Test
    void anEndWaitsForItsFullQueueBeyondARestartAndTheLimitOfResults() {
        try (WorkflowSteps nodes =
                new WorkflowSteps(1, Map.of("mpreg.rpc.durable-results", "2"), "a")) {
            RpcClient rpc = provide(nodes.application("a"));
            nodes.application("a").queues().create(QueueSpec.builder("ends").maxDepth(1).build());
            nodes.application("a").queues().send("ends", "blocker");
            RpcRequest request = RpcRequest.of(Command.of("one", "work"));

            rpc.submitAsync(request.requestId("r").onEnd(EndTarget.queue("ends")));
            IntStream.range(0, 5).forEach(i -> rpc.submitAsync(request));
            nodes.pass(70_000);

            assertThat(rpc.result("r").orElseThrow().succeeded()).isTrue();
            assertThat(rpc.status("r").orElseThrow().info().stuck()).isTrue();
            assertThat(rpc.status("r").orElseThrow().reason()).contains("could not be sent");

            nodes.crash("a");
            nodes.launch("a");
            nodes.pass(5_000);
            provide(nodes.application("a"));
            nodes.application("a").queues().purge("ends");
            nodes.pass(10_000);

            assertThat(nodes.application("a").queues().browse("ends", 5))
                    .map(end -> end.headers().get(EndTarget.REQUEST).orElseThrow())
                    .containsExactly("r");
            assertThat(runs).hasSize(6);
        }
    }

    @Test
    void anEndThatIsGivenUpStaysSoAfterACrash() {
        try (WorkflowSteps nodes = new WorkflowSteps(1, Map.of(), "a")) {
            RpcClient rpc = provide(nodes.application("a"));
            nodes.application("a").queues().create(QueueSpec.builder("ends").maxDepth(1).build());
            nodes.application("a").queues().send("ends", "blocker");
            rpc.submitAsync(
                    RpcRequest.of(Command.of("one", "work"))
                            .requestId("r")
                            .onEnd(EndTarget.queue("ends")));
            nodes.pass(2_000);

            assertThat(rpc.cancel("r")).isTrue();
            nodes.crash("a");
            nodes.launch("a");
            nodes.pass(5_000);
            nodes.application("a").queues().purge("ends");
            nodes.pass(70_000);

            assertThat(nodes.application("a").queues().browse("ends", 5)).isEmpty();
            assertThat(nodes.application("a").rpc().result("r").orElseThrow().succeeded()).isTrue();
        }
    }

    @Test
    void twoRequestsOfOneIdBothEndAfterTheirClustersHaveMerged() {
        List<String> abc = List.of("a", "b", "c");
        List<String> def = List.of("d", "e", "f");
        try (ReplicaSteps lab =
                new ReplicaSteps(1, Map.of("mpreg.queue.replicas", "mpreg.rpc.#=3"))) {
            abc.forEach(one -> def.forEach(other -> lab.network().cut(one, other)));
            for (List<String> side : List.of(abc, def)) {
                lab.network().seeds(side.get(0));
                lab.start(side.toArray(String[]::new));
                RpcClient rpc = provide(lab.application(side.get(0)));
                lab.await(
                        rpc.submitAsync(
                                RpcRequest.inOrder(
                                                Command.of("first", "work"),
                                                Command.of("last-of-" + side.get(0), "work")
                                                        .delay(Duration.ofSeconds(90)))
                                        .requestId("r")));
                lab.pass(1_000);
            }

            lab.network().heal();
            lab.pass(100_000);

            assertThat(runs)
                    .containsExactlyInAnyOrder("r:first", "r:first", "r:last-of-a", "r:last-of-d");
        }
    }
}
