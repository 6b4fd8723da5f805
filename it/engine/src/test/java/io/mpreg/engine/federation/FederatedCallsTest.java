package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.MpregRpcException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.federation.FederationKind;
import io.mpreg.api.federation.FederationRule;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionInfo;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.node.ConfigKeys;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.rpc.StepHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FederatedCallsTest extends FederationFixture {

    private static final FederationRule PRICES =
            FederationRule.of("prices", "prices.#").kinds(FederationKind.RPC);
    private static final Command TOTAL = Command.of("x", "prices.total", 21);

    private void provide(String node, FunctionHandler handler) {
        provide(node, FunctionSpec.named("prices.total"), handler);
    }

    private void provide(String node, FunctionSpec spec, FunctionHandler handler) {
        world.client(node).rpc().register(spec, handler);
        world.advance(100);
    }

    private CompletionStage<RpcResult> begin(String node, Command command) {
        return world.client(node)
                .rpc()
                .executeAsync(RpcRequest.of(command).summary(true).cacheable(true));
    }

    private String call(String node, Command command) {
        return world.await(begin(node, command)).result("x").as(String.class);
    }

    @Test
    void aCallGoesToTheNearestClusterUnlessItNamesOne() {
        chain(PRICES);
        provide(
                "c",
                FunctionSpec.named("prices.total").version("2.0.0"),
                call ->
                        "c "
                                + call.<Integer>arg(0, Integer.class)
                                + " "
                                + call.principal().orElseThrow());
        assertThat(call("a", TOTAL)).isEqualTo("c 21 cluster:a");
        assertThat(world.await(begin("a", TOTAL)).summary().orElseThrow().crossClusterHops())
                .isEqualTo(1);
        provide("b", FunctionSpec.named("prices.total").version("2.0.0"), call -> "b");
        assertThat(call("a", TOTAL)).isEqualTo("b");
        provide("a", call -> "a");
        assertThat(call("a", TOTAL)).isEqualTo("a");
        assertThat(call("a", TOTAL.targetCluster("c"))).startsWith("c");
        assertFails(
                ErrorCode.UNKNOWN_FUNCTION, "not 'a'", () -> call("c", TOTAL.targetCluster("a")));
    }

    @Test
    void aMappedCallPassesBetweenNodesThatAreNoActiveGateways() {
        FederationRule mapped = FederationRule.of("us", "us.#").mapPrefix("us", "");
        List.of("a-1", "a-2").forEach(node -> start(node, "b-1", mapped));
        List.of("b-1", "b-2").forEach(node -> start(node, "a-1"));
        world.advance(4_000);
        provide(
                "b-2",
                call -> {
                    call.progress(50, "half");
                    return "far";
                });

        RpcResult result = world.await(begin("a-2", Command.of("x", "us.prices.total")));
        assertThat(result.result("x").as(String.class)).isEqualTo("far");
        assertThat(result.outcomes().get("x").node()).isEqualTo("b/b-2");
        assertFails(ErrorCode.UNKNOWN_FUNCTION, "prices.total", () -> call("a-2", TOTAL));
    }

    @Test
    void aFailureKeepsItsTypeAcrossClusters() {
        chain(PRICES);
        provide(
                "c",
                call -> {
                    throw new MpregRefusalException("sold-out", "no");
                });
        assertThat(world.await(begin("a", TOTAL)).outcomes().get("x").error())
                .contains(new CommandOutcome.Error("MPREG-1003", "no", "sold-out", true));

        provide("b", call -> new Object());
        assertThat(world.await(begin("a", TOTAL)).outcomes().get("x").error().orElseThrow().type())
                .isEqualTo(MpregRpcException.UNSENDABLE_VALUE);
    }

    @Test
    void anArgumentCanWaitForAnotherCluster() {
        chain(PRICES);
        CompletionStage<RpcResult> result =
                begin(
                        "a",
                        Command.of(
                                "x", "mpreg.echo", Ref.federation("c", "leave").field("cluster")));
        world.advance(100);
        assertThat(result.toCompletableFuture()).isNotDone();
        world.cut("b", "c");

        assertThat(world.await(result).result("x").as(String.class)).isEqualTo("c");
    }

    @Test
    void aCacheableFunctionAnswersFromTheCacheOfItsOwnCluster() {
        chain(PRICES);
        AtomicInteger runs = new AtomicInteger();
        provide(
                "b",
                FunctionSpec.named("prices.total").cacheable(Duration.ofMinutes(1)),
                call -> "run " + runs.incrementAndGet());

        assertThat(List.of(call("a", TOTAL), call("a", TOTAL))).containsOnly("run 1");
    }

    @Test
    void aTimeoutCancelsTheFunctionAndALostPathFailsTheCall() {
        chain(PRICES);
        List<RpcContext> running = new ArrayList<>();
        provide(
                "c",
                call -> {
                    running.add(call);
                    return new CompletableFuture<>();
                });
        assertFails(
                ErrorCode.CALL_TIMED_OUT,
                "",
                () -> call("a", TOTAL.timeout(Duration.ofSeconds(12))));
        world.advance(10);
        assertThat(running.get(0).isCancelled()).isTrue();

        CompletionStage<RpcResult> open = begin("a", TOTAL);
        world.advance(10);
        world.cut("b", "c");
        assertFails(
                ErrorCode.PROVIDER_UNREACHABLE,
                "may have run",
                () -> world.await(open).result("x"));
        assertFails(ErrorCode.PROVIDER_UNREACHABLE, "has not run", () -> call("a", TOTAL));
    }

    @Test
    void aCallThatIsLostWhileADetourExistsFailsBeforeItsTimeout() {
        start("a", "b c", PRICES);
        start("b", "a c");
        start("c", "a b");
        provide("c", call -> "c");
        CompletionStage<RpcResult> open = begin("a", TOTAL);
        world.advance(0);
        world.cut("a", "c");

        assertFails(
                ErrorCode.PROVIDER_UNREACHABLE,
                "may have run",
                () -> world.await(open).result("x"));
        assertThat(call("a", TOTAL)).isEqualTo("c");
    }

    @Test
    void aCommandCanWaitForAClusterToJoin() {
        start("a", "b", PRICES);
        CompletionStage<RpcResult> waiting =
                begin(
                        "a",
                        TOTAL.after(
                                EventDependency.on(
                                        "up", EventDependency.Type.FEDERATION_SYNC, "b.join")));
        world.advance(1_000);
        start("b", "a");
        provide("b", call -> "joined");

        assertThat(world.await(waiting).result("x").as(String.class)).isEqualTo("joined");
    }

    @Test
    void aLinkHidesBlockedFunctionsAndRefusesCallsBeyondItsRate() {
        MpregClient a = start("a", "b", PRICES);
        accepting(
                "b",
                new NeighbourSettings(
                        List.of(),
                        "",
                        Map.of(),
                        Map.of(FederationKind.RPC, List.of(TopicPattern.of("prices.secret"))),
                        1,
                        1));
        provide("b", FunctionSpec.named("prices.secret"), call -> "secret");
        provide("b", call -> "open");

        assertThat(a.rpc().functions("prices.#"))
                .map(FunctionInfo::name)
                .containsExactly("prices.total");
        assertThat(call("a", TOTAL)).isEqualTo("open");
        assertFails(ErrorCode.LIMIT_REACHED, "rate", () -> call("a", TOTAL));
    }

    @Test
    void aSubmittedRequestCanWaitForAnotherCluster() {
        chain(PRICES);
        String id =
                world.await(
                        world.client("a")
                                .rpc()
                                .submitAsync(
                                        RpcRequest.of(
                                                Command.of(
                                                        "x",
                                                        "mpreg.echo",
                                                        Ref.federation("c", "leave")
                                                                .within(Duration.ofDays(1))
                                                                .field("cluster")))));

        world.cut("b", "c");
        world.advance(60_000);

        assertThat(world.client("a").rpc().result(id).orElseThrow().result("x").as(String.class))
                .isEqualTo("c");
    }

    @Test
    void aProviderLearnsThatAWorkflowIsInAnotherCluster() {
        chain(PRICES);
        List<Boolean> foreign = new ArrayList<>();
        provide("b", StepHandler.of(call -> 0, terms -> call -> foreign.add(terms.foreign())));
        for (String starter : List.of("a", "b")) {
            world.await(world.client(starter).rpc().submitAsync(RpcRequest.of(TOTAL)));
            world.advance(1_000);
        }
        assertThat(foreign).containsExactly(true, false);
    }

    @Test
    void anUndoWaitsForATryThatStillRunsInAnotherCluster() {
        MpregClient a = chain(PRICES);
        List<String> effects = new ArrayList<>();
        CompletableFuture<Boolean> database = new CompletableFuture<>();
        provide("b", call -> database.thenApply(any -> effects.add("late book")));
        provide("a", FunctionSpec.named("unbook"), call -> effects.add("unbook"));
        world.await(
                a.rpc()
                        .submitAsync(
                                RpcRequest.inOrder(
                                        TOTAL.timeout(Duration.ofSeconds(1))
                                                .compensate("unbook"))));
        world.advance(200);
        provide("a", call -> effects.add("book"));

        world.advance(200_000);
        database.complete(true);
        world.advance(70_000);

        assertThat(effects).containsExactly("late book", "book", "unbook");
    }

    @Test
    void anotherClusterCallsOnlyWhatASecuredOneExports() {
        GateSettings secured =
                ConfigKeys.read(Map.of("mpreg.transport.secured", "true")).node().gate();
        world.change(settings -> RecordCopy.of(settings).with("gate", secured).build());
        chain(PRICES);
        ValueCodec current =
                Codecs.inEdition(new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.5"));
        RpcClient shop = world.node("c").client("shop", current).rpc();
        shop.register(FunctionSpec.named("prices.total").exported(true), call -> "open");
        shop.register(FunctionSpec.named("prices.cut"), call -> "private");
        world.advance(100);

        assertThat(call("a", TOTAL)).isEqualTo("open");
        assertThatThrownBy(() -> call("a", Command.of("x", "prices.cut")))
                .hasMessageContaining("private to application 'shop'");
    }
}
