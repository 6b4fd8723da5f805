package io.mpreg.engine.rpc.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.cluster.FullLanes;
import io.mpreg.engine.cluster.spi.Lane;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls whose providers are on other nodes. */
@Tag("slow")
class RemoteCallTest extends ClusterFixture {
    private static final FunctionSpec F = FunctionSpec.named("f");
    private static final Command X = Command.of("x", "f");

    @Test
    void theChoiceIsVersionThenLocalityAndResourcesNarrowIt() {
        serve("b", F.resources("gpu"));
        assertThat(call("a")).isEqualTo("b");
        serve("a", F);
        assertThat(call("a")).isEqualTo("a");
        serve("c", F.version("2"));
        assertThat(call("a")).isEqualTo("c");
        assertThat(call("a", X.version("<2"))).isEqualTo("a");
        assertThat(call("a", X.resources("gpu"))).isEqualTo("b");
        assertThat(call("c", X.resources("node:a"))).isEqualTo("a");
        assertThat(call("c", X.resources("node:z"))).isEqualTo("MPREG-1001");
    }

    @Test
    void aFailureKeepsItsTypesAcrossNodes() {
        hold("b", F);
        var result =
                begin(
                        "a",
                        RpcRequest.of(X.retry(Retry.attempts(2).on(IOException.class)))
                                .summary(true));
        held.get(0).result().completeExceptionally(new FileNotFoundException());
        pass(500);
        held.get(1).result().completeExceptionally(new MpregRefusalException("declined", "no"));

        assertThat(nodes.await(result).outcomes().get("x").error())
                .contains(new CommandOutcome.Error("MPREG-1003", "no", "declined", true));
    }

    @Test
    void sagasThatARefusalStopsLeaveTheNodeHealthy() {
        rpc("b").register(
                        F,
                        call -> {
                            throw new MpregRefusalException("declined", "no");
                        });
        String id =
                nodes.await(
                        rpc("a").submitAsync(
                                        RpcRequest.of(
                                                Command.of("later", "mpreg.echo", 1)
                                                        .delay(Duration.ofDays(1)),
                                                Command.of("slow", "mpreg.sleep", 20_000),
                                                Command.of("reserve", "mpreg.echo", 1)
                                                        .compensate("mpreg.echo", 2),
                                                X.follows("reserve"))));
        pass(1_000);

        assertThat(rpc("a").result(id).orElseThrow().state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(nodes.client("a").monitor().health().systems().get(MpregSystem.RPC).errorRate())
                .isZero();
    }

    @Test
    void cancelledWorkflowsLeaveTheNodeHealthy() {
        RpcRequest order =
                RpcRequest.of(
                        Command.of("ship", "mpreg.echo", 1).delay(Duration.ofDays(1)),
                        Command.of("bill", "mpreg.echo", 1).follows("ship"));
        String id = nodes.await(rpc("a").submitAsync(order));
        assertThat(nodes.blocking(() -> rpc("a").cancel(id))).isTrue();
        pass(1_000);

        assertThat(rpc("a").result(id).orElseThrow().state()).isEqualTo(WorkflowState.CANCELLED);
        assertThat(nodes.client("a").monitor().health().systems().get(MpregSystem.RPC).errorRate())
                .isZero();
    }

    @Test
    void loadSpreadsAndIncludesTheCallsOfOtherNodes() {
        hold("b", F);
        hold("c", F);
        for (int i = 0; i < 6; i++) {
            begin("a", request());
        }
        assertThat(held).filteredOn(one -> one.node().equals("b")).hasSize(3);
        for (int i = 0; i < 10; i++) {
            begin("b", request());
        }
        held.subList(0, 6).forEach(one -> one.result().complete(1));
        held.clear();
        pass(20);
        for (int i = 0; i < 5; i++) {
            begin("a", request());
        }
        assertThat(held).extracting(Held::node).containsOnly("c");
        pass(1000);
        begin("a", request());
        assertThat(held.get(5).node()).as("an old report is ignored").isEqualTo("b");
    }

    @Test
    void aFullProviderOrNodePassesTheCallOn() {
        keys.put("mpreg.rpc.max-waiting", "0");
        nodes.start("d");
        keys.put("mpreg.rpc.max-requests", "1");
        nodes.start("e");
        hold("d", F.version("2").concurrency(1));
        hold("e", F);
        begin("a", request());
        begin("b", request());
        assertThat(held).extracting(Held::node).containsExactly("d", "e");
        assertThat(call("c")).isEqualTo("MPREG-1429");
        assertThat(metric("e", "refused")).isEqualTo(1);
    }

    @Test
    void budgetAndIdentityTravelWhateverTheClocksSay() {
        nodes.start(nodes.network().group("d").clockOffset(Duration.ofHours(1)));
        pass(100);
        hold("d", F);
        var result =
                rpc("a", "ann", "sales")
                        .executeAsync(
                                RpcRequest.of(X.kwarg("k", 7))
                                        .correlationId("order-1")
                                        .timeout(Duration.ofSeconds(5)));
        pass(1000);
        RpcContext seen = held.get(0).context();
        assertThat(seen.timeLeft().toMillis()).isBetween(4000L, 4002L);
        assertThat(seen.principal()).contains("ann");
        assertThat(seen.roles()).containsExactly("sales");
        assertThat(seen.correlationId()).isEqualTo("order-1");
        assertThat(seen.kwargs()).containsOnlyKeys("k");
        assertThat(outcome(result)).isEqualTo("MPREG-1004");
        pass(5);
        assertThat(seen.isCancelled()).isTrue();
    }

    @Test
    void theBudgetEndsACallWhoseCancellationDoesNotCome() {
        hold("b", F);
        begin("a", request().timeout(Duration.ofMillis(500)));
        nodes.network().pause("a");
        pass(1500);
        assertThat(held.get(0).context().isCancelled()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAnIdempotentCallSurvivesItsNode(boolean idempotent) {
        hold("b", F.version("2").idempotent(idempotent));
        serve("c", F);
        var result = begin("a", request());
        nodes.kill("b");
        assertThat(outcome(result)).isEqualTo(idempotent ? "c" : "MPREG-1006");
        assertThat(metric("a", "lost")).isEqualTo(1);
    }

    @Test
    void aCallThatMissesItsProviderFailsOver() {
        serve("c", F);
        serve("b", F.version("2")).close();
        RpcResult result = nodes.await(begin("a", request()));
        assertThat(result.outcomes().get("x"))
                .extracting(CommandOutcome::node, CommandOutcome::attempt)
                .containsExactly("c", 2);
    }

    @Test
    void callsWaitForAFullLaneAndFailOverIfTheyNeverLeft() {
        hold("b", F.version("2"));
        serve("c", F);
        nodes.network().pause("b");
        var all =
                IntStream.range(0, 14)
                        .mapToObj(i -> begin("a", request("x".repeat(500_000)).requestId("r" + i)))
                        .toList();
        long waiting = metric("a", "waiting");
        rpc("a").cancel("r13");
        assertThat(metric("a", "waiting")).isPositive().isEqualTo(waiting - 1);
        assertThat(outcome(all.get(0))).isEqualTo("MPREG-1006");
        assertThat(outcome(all.get(12))).isEqualTo("c");
    }

    @Test
    void aRefusalWaitsForAFullLaneSoThatTheCallFailsOver() {
        keys.put("mpreg.rpc.max-requests", "1");
        nodes.start("d");
        hold("d", F.version("2"));
        serve("c", F);
        begin("b", request());
        CompletionStage<RpcResult> result = rpc("a").executeAsync(request());
        nodes.network().pause("a");
        FullLanes.fill(nodes.node("d").cluster().orElseThrow(), "a", Lane.CALLS);
        pass(100);
        assertThat(metric("d", "refused")).isOne();
        nodes.network().resume("a");

        assertThat(outcome(result)).isEqualTo("c");
    }

    @Test
    void burstsOfLargeArgumentsAndResultsArrive() {
        hold("b", F);
        var all =
                IntStream.range(0, 30)
                        .mapToObj(i -> rpc("a").callAsync("f", i + "x".repeat(500_000)))
                        .toList();
        pass(500);
        held.forEach(one -> one.result().complete(one.context().args().get(0)));
        assertThat(metric("b", "waiting")).isPositive();
        for (int i = 0; i < 30; i++) {
            assertThat(nodes.await(all.get(i)).as(String.class)).startsWith(i + "x");
        }
        assertThat(metric("b", "openIn")).isZero();
    }

    @Test
    void workForALostCallerIsCancelled() {
        hold("b", F);
        begin("a", request());
        begin("c", request());
        nodes.kill("a");
        pass(4000);
        assertThat(held)
                .extracting(one -> one.context().isCancelled())
                .containsExactly(true, false);
    }

    @Test
    void aGraphSpansNodes() {
        rpc("b").register(FunctionSpec.named("load"), call -> Map.of("n", 20));
        rpc("c").register(
                        FunctionSpec.named("twice"),
                        call -> 2 * call.<Integer>arg(0, Integer.class));
        RpcResult result =
                nodes.await(
                        begin(
                                "a",
                                RpcRequest.of(
                                                Command.of("l", "load"),
                                                Command.of("t", "twice", Ref.to("l").field("n")),
                                                Command.of("s", "mpreg.add", Ref.to("t"), 2),
                                                Command.of("bad", "mpreg.fail", "no stock")
                                                        .resources("node:b"),
                                                Command.of("after", "twice", Ref.to("bad")))
                                        .summary(true)));
        assertThat(result.result("s").as(Integer.class)).isEqualTo(42);
        assertThat(result.outcomes().values())
                .extracting(CommandOutcome::node)
                .containsExactly("b", "c", "a", "b", "");
        assertThat(result.outcomes().get("bad").error())
                .contains(
                        new CommandOutcome.Error(
                                "MPREG-1003", "no stock", "io.mpreg.api.MpregRpcException", false));
        assertThat(result.outcomes().get("after").skippedBecause()).contains("bad");
    }

    @Test
    void aKeyRunsOnceFromAnyNode() {
        AtomicInteger runs = new AtomicInteger();
        rpc("b").register(F, call -> runs.incrementAndGet());
        for (String node : List.of("a", "c", "b")) {
            assertThat(outcome(begin(node, request().requestId("pay-1")))).isEqualTo("1");
        }
    }

    @Test
    void resultsAreCachedAndInvalidatedAtTheProvidersNode() {
        AtomicInteger runs = new AtomicInteger();
        rpc("b").register(
                        F.cacheable(Duration.ofMinutes(1), "prices"),
                        call -> runs.incrementAndGet());
        for (String node : List.of("a", "c", "b")) {
            assertThat(outcome(begin(node, request().cacheable(true)))).isEqualTo("1");
        }
        assertThat(call("a")).isEqualTo("2");
        nodes.client("b").cache(Cacheability.REGION).invalidateTag("prices");
        assertThat(outcome(begin("a", request().cacheable(true)))).isEqualTo("3");
    }

    @Test
    void aConnectedClientProvidesForAllNodesOnceItHasItsReply() {
        List<Fields> frames = new ArrayList<>();
        Consumer<byte[]> page =
                nodes.node("b")
                        .connect(
                                "page",
                                frame -> {
                                    if (frame.length > 0) {
                                        frames.add(Fields.of(Json.parse(frame)));
                                    }
                                });
        page.accept(Json.write(Map.of("op", "rpc.register", "id", "1", "function", "f")));
        while (frames.isEmpty()) {
            nodes.advance(Duration.ofNanos(50_000));
        }
        var answered = begin("a", request());
        var dropped = begin("c", request());
        page.accept(
                Json.write(
                        Map.of(
                                "op",
                                "rpc.return",
                                "id",
                                "2",
                                "invocation",
                                frames.get(1).text("invocation"),
                                "value",
                                "hi")));
        page.accept(new byte[0]);
        assertThat(outcome(answered)).isEqualTo("hi");
        assertThat(outcome(dropped)).isEqualTo("MPREG-1006");
    }

    @Test
    void callsThatArriveInOneFrameTravelTogether() {
        List<byte[]> frames = new ArrayList<>();
        nodes.node("b")
                .connect("provider", frames::add)
                .accept(Json.write(Map.of("op", "rpc.register", "id", "1", "function", "f")));
        pass(20);
        frames.clear();
        List<?> commands = List.of(Map.of("name", "x", "function", "f"));
        nodes.node("a")
                .connect("caller", frame -> {})
                .accept(
                        Json.write(
                                IntStream.range(0, 10)
                                        .mapToObj(
                                                i ->
                                                        Map.of(
                                                                "op",
                                                                "rpc.call",
                                                                "id",
                                                                "c" + i,
                                                                "commands",
                                                                commands))
                                        .toList()));
        pass(20);
        assertThat(frames).hasSize(1);
        assertThat((List<?>) Json.parse(frames.get(0))).hasSize(10);
    }
}
