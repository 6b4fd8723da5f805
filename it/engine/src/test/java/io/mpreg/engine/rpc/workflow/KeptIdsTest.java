package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.engine.rpc.spi.SessionRpc;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The id, state and result of a workflow beside the traffic of others. */
@Tag("slow")
class KeptIdsTest extends ClusterFixture {
    private static final String RESULTS = "mpreg.rpc.durable-results";
    private static final Command CHARGE = echo("charge", Ref.signal("paid"));

    private final Random random = new Random(1);

    private void alone(String... keys) {
        lab = new RegistrySteps(1, keys).form("c");
    }

    private void order(String node) {
        submit(node, "order", CHARGE);
        pay(node);
        lab.pass(300);
    }

    private boolean pay(String node) {
        return lab.blocking(() -> rpc(node).signal("order", "paid", 17, "p1"));
    }

    private void flood(String node, int count, Supplier<Object> value) {
        SessionRpc rpc = rpc(node);
        for (int done = 0; done < count; done += 100) {
            IntStream.range(done, Math.min(count, done + 100))
                    .mapToObj(
                            n ->
                                    rpc.submitAsync(
                                            RpcRequest.of(echo("one", value.get())).kind("busy")))
                    .toList()
                    .forEach(lab::await);
            lab.pass(100);
        }
    }

    private Optional<RpcResult> result() {
        return lab.blocking(() -> rpc("c").result("order"));
    }

    /* A second run would wait for its signal. */
    private void assertRunsOnce() {
        submit("c", "order", CHARGE);
        assertThat(status("order").state()).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void anIdOutlastsMoreResultsThanAreListedAndCostsLittleHeap() {
        alone();
        order("c");
        flood("c", 10_500, () -> 1);
        long before = heap();

        flood("c", 4 * 251, () -> 1);

        assertRunsOnce();
        assertThat(heap() - before).isBetween(1L, 40_000L);
    }

    private long heap() {
        return ((Number) lab.application("c").monitor().metrics().get("memory.used.rpc.results"))
                .longValue();
    }

    @ParameterizedTest
    @CsvSource({"0.4, 1", "0.5, 1", "0.5, 3"})
    void allThatOthersRelyOnOutlastsTrafficARestartAndAMove(String release, String replicas) {
        edition = release;
        start(RESULTS, "40", "mpreg.queue.replicas", replicas);
        order("a");
        flood("a", 60, () -> 1);
        lab.cutPower("a");
        lab.start("a").pass(5_000);
        lab.leave("a");
        lab.pass(5_000);

        assertRunsOnce();
        assertThat(pay("b")).isTrue();
        assertThatThrownBy(() -> submit("b", "order", echo("other", 1)))
                .hasMessageContaining("MPREG-1409");
        submit("b", "parent", Command.awaiting("child", "order"));
        assertThat(steps("parent")).containsExactly("\"SUCCEEDED\"");
        assertThat(result().map(kept -> kept.result("charge").toString()))
                .isEqualTo(Optional.of("17").filter(any -> release.equals("0.5")));
    }

    @Test
    void aResultMovesToAFullNode() {
        start(RESULTS, "2");
        List.of("b", "c").forEach(node -> flood(node, 2, () -> 1));
        order("a");

        lab.leave("a");

        assertThat(result()).isPresent();
    }

    @Test
    void anArchivedIdIsRefusedWhileItsNodeIsAwayAndOthersAreNot() {
        start(RESULTS, "2");
        order("a");
        flood("a", 5, () -> 1);
        lab.pass(70_000);
        lab.cutPower("a");
        lab.pass(10_000);

        assertThatThrownBy(this::assertRunsOnce).hasMessageContaining("may be on node 'a'");
        submit("c", "other", CHARGE);
    }

    @Test
    void anArchivedIdIsFreeAfterItsTimeAndLeavesNothing() {
        alone(RESULTS, "2", "mpreg.rpc.durable-result-time", "30s");
        order("c");
        flood("c", 5, () -> 1);
        assertRunsOnce();

        lab.pass(125_000);

        assertThat(heap()).isZero();
        submit("c", "order", CHARGE);
        assertThat(steps("order")).containsExactly("WAITING");
    }

    @Test
    void aKindThatFillsTheRoomForResultsIsRefusedAlone() {
        edition = "0.5";
        alone(RESULTS, "2", "mpreg.queue.max-bytes", "60000");
        order("c");

        assertThatThrownBy(
                        () ->
                                IntStream.range(0, 100)
                                        .forEach(
                                                n ->
                                                        flood(
                                                                "c",
                                                                1,
                                                                () ->
                                                                        random.longs(100)
                                                                                .boxed()
                                                                                .toList())))
                .hasMessageContainingAll("MPREG-1429", "'busy' fill their room");

        assertThat(result()).isPresent();
        submit("c", "other", CHARGE);
    }

    @Test
    void aKindOfAnOlderEditionGoesOnAndLosesOnlyItsOwnIds() {
        alone(RESULTS, "2", "mpreg.queue.max-bytes", "10000");
        order("c");
        lab.await(
                rpc("c").submitAsync(
                                RpcRequest.of(echo("one", 1)).kind("busy").requestId("first")));

        IntStream.range(0, 100).forEach(n -> flood("c", 1, () -> 1));

        assertRunsOnce();
        assertThat(lab.await(rpc("c").statusAsync("first"))).isEmpty();
    }

    @Test
    void theOpenWorkflowsOfOneKindAndTheSignalsOfOneNameLeaveRoomForOthers() {
        alone("mpreg.rpc.durable-calls", "20");
        flood("c", 20, () -> Ref.signal("never"));
        assertThatThrownBy(() -> flood("c", 1, () -> 1))
                .hasMessageContainingAll("MPREG-1429", "'busy'");
        assertThatThrownBy(
                        () ->
                                IntStream.range(0, 3)
                                        .forEach(
                                                n ->
                                                        lab.blocking(
                                                                () ->
                                                                        rpc("c").signal(
                                                                                        "nobody",
                                                                                        "misspelt",
                                                                                        n))))
                .hasMessageContaining("2 signals or cancellations wait");

        assertThat(pay("c")).isFalse();
        submit("c", "order", CHARGE);

        assertThat(steps("order")).containsExactly("17");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKindThatFillsTheHeapLeavesRoomForOthers(boolean events) {
        alone("mpreg.node.memory", "1MiB");
        String padding = "x".repeat(180);
        Command waits = echo("one", events ? Ref.event("never." + padding) : Ref.signal("never"));
        SessionRpc rpc = rpc("c");
        BiConsumer<String, Integer> fill =
                (kind, count) -> {
                    for (int n = 0; n < count; n++) {
                        lab.await(
                                rpc.submitAsync(
                                        RpcRequest.of(waits)
                                                .kind(kind)
                                                .requestId(kind + n + padding)));
                    }
                };
        LongSupplier used =
                () ->
                        ((Number) lab.application("c").monitor().metrics().get("memory.used"))
                                .longValue();
        long limit = 1 << 20;

        assertThatThrownBy(() -> fill.accept("busy", 3_000))
                .hasMessageContainingAll("MPREG-1429", "mpreg.node.memory");
        assertThat(used.getAsLong()).isBetween(limit - 4_000, limit + 4_000);

        fill.accept("quiet", 100);
        order("c");
        assertRunsOnce();
        assertThatThrownBy(() -> fill.accept("third", 3_000)).hasMessageContaining("'third'");
        assertThat(used.getAsLong()).isLessThan(limit * 4 / 3);
    }

    @Test
    void theCallsOfARemovedFunctionTakeNoRoomFromWorkflows() {
        alone("mpreg.rpc.durable-calls", "2");
        lab.application("c")
                .rpc()
                .register(FunctionSpec.named("bill").topics("due"), call -> 1)
                .close();
        assertThatThrownBy(() -> IntStream.range(0, 3).forEach(n -> lab.publish("c", "due", n)))
                .hasMessageContaining("MPREG-1429");

        order("c");

        assertRunsOnce();
    }
}
