package io.mpreg.engine.rpc.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.rpc.RpcContext;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.registry.RegistrySteps;
import io.mpreg.wire.rpc.FunctionFailure;
import io.mpreg.wire.rpc.ReportedFailure;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.rpc.StepTry;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stages beside rights, older nodes, forgotten nodes and a recovery without a majority. */
class StagesInAClusterTest extends ClusterFixture {

    private static final Command PLAN = Command.of("plan", "plan").resources(StagePlan.THEN);

    /** The steps that have run, like the rows of a database that all nodes share. */
    private final Set<String> rows = new LinkedHashSet<>();

    private final Map<String, Payload> planned = new HashMap<>();

    private IntFunction<List<Command>> plans = stage -> List.of(step(stage, "a"));

    StagesInAClusterTest() {
        edition = "0.5";
    }

    private static Command step(int stage, String name) {
        return Command.of(StagePlan.prefix(stage) + name, "do").compensate("do");
    }

    private static Command planning(int stage, String kind) {
        return Command.of(StagePlan.prefix(stage) + "plan", "plan").resources(kind);
    }

    private void provide(RpcClient rpc) {
        provide(
                rpc,
                "do",
                (call, terms) -> {
                    rows.add(call.command());
                    return Payload.NULL;
                });
        provide(
                rpc,
                "plan",
                (call, terms) ->
                        StagePlan.write(
                                plans.apply(terms.plans().orElseThrow().stage()), Codecs.plain()));
    }

    private void provide(
            RpcClient rpc, String function, BiFunction<RpcContext, StepTry, Payload> body) {
        rpc.register(
                FunctionSpec.named(function),
                StepHandler.of(
                        call -> null,
                        terms ->
                                call -> {
                                    if (terms.isInquiry() && !planned.containsKey(call.command())) {
                                        throw new ReportedFailure(
                                                new FunctionFailure(
                                                        FunctionFailure.Kind.REFUSAL,
                                                        "no row",
                                                        List.of(StepTry.NOT_DONE)));
                                    }
                                    return new Value(
                                            planned.computeIfAbsent(
                                                    call.command(), any -> body.apply(call, terms)),
                                            Codecs.plain());
                                }));
    }

    private void submit(RpcClient rpc, Command... steps) {
        lab.await(rpc.submitAsync(RpcRequest.inOrder(steps).requestId("w").kind("process")));
        lab.pass(500);
    }

    private WorkflowReport reportAt(String node) {
        return lab.await(rpc(node).reportAsync("w")).orElseThrow();
    }

    private RpcClient application(String name) {
        return client(Caller.local(name));
    }

    private RpcClient client(Caller caller) {
        return lab.node("a")
                .rpc()
                .client(
                        new ClientContext(
                                caller,
                                Codecs.inEdition(
                                        Codecs.standard(getClass().getClassLoader()),
                                        Edition.of("0.5")),
                                lab.node("a").gate(),
                                lab.platform("a").workers()));
    }

    private void putRule(String name, String rule) {
        lab.node("a")
                .access()
                .put(
                        lab.node("a")
                                .gate()
                                .permissions(
                                        new Caller(
                                                "cli",
                                                "ada",
                                                Set.of("mpreg-admin"),
                                                Caller.Origin.REMOTE)),
                        name,
                        rule);
    }

    @Test
    void onlyTheApplicationOfTheStarterMayPlanUnlessARuleSharesTheFunction() {
        lab = new RegistrySteps(1, "mpreg.transport.secured", "true").form("a");
        provide(application("billing"));
        putRule("open", "allow call on # to application:shop");
        submit(application("shop"), PLAN);

        assertThat(planned).isEmpty();
        assertThat(reportAt("a").status().step("plan").call().error().orElseThrow())
                .contains("MPREG-1403", "only the starter's own application");

        putRule("renamed", "allow administer on plan to application:shop");
        lab.pass(5_000);
        assertThat(rows).containsExactly("s2-a");
    }

    @Test
    void plannedStepsHaveTheRightsOfTheStarter() {
        lab = new RegistrySteps(1, "mpreg.transport.secured", "true").form("a");
        provide(application("shop"));
        putRule("bob", "deny call on do to user:bob");
        RpcClient bob =
                client(new Caller("shop", "bob", Set.of("mpreg-client"), Caller.Origin.LOCAL));
        submit(bob, PLAN);

        assertThat(rows).isEmpty();
        assertThat(
                        application("shop")
                                .status("w")
                                .orElseThrow()
                                .step("s2-a")
                                .call()
                                .error()
                                .orElseThrow())
                .contains("MPREG-1403");
        assertThat(application("shop").status("w").orElseThrow().info().functions())
                .containsExactly("plan", "do");
    }

    @Test
    void noStageIsStoredBesideANodeOfTheLastRelease() {
        lab = new RegistrySteps(1);
        lab.network().installRelease(ReleaseLevel.V0_5, "b");
        lab.form("a", "b", "c");
        provide(lab.application("a").rpc());

        assertThatThrownBy(() -> submit(rpc("a"), PLAN))
                .hasMessageContaining("needs the release level")
                .hasMessageContaining("[b]");

        // A call that waits for its result is stored unchecked, as by a node of that release.
        var unused =
                rpc("a").executeAsync(
                                RpcRequest.of(PLAN)
                                        .requestId("w")
                                        .kind("process")
                                        .delivery(Guarantee.AT_LEAST_ONCE));
        lab.pass(5_000);
        assertThat(planned).isEmpty();
        assertThat(reportAt("a").status().step("plan").call().error().orElseThrow())
                .contains("until all nodes run release 0.6");
        assertThat(lab.await(rpc("c").stagesAsync("w")).orElseThrow().present().steps())
                .containsExactly("plan");
    }

    @Test
    void ofTwoCopiesTheOneInTheLaterRoundStays() {
        lab = new RegistrySteps(1).form("b", "c");
        lab.running().forEach(node -> provide(lab.application(node).rpc()));
        Command paid = Command.of("paid", WorkflowFunctions.VALUE, Ref.signal("paid"));
        plans =
                stage ->
                        List.of(
                                Command.of("s2-wait", WorkflowFunctions.VALUE)
                                        .delay(Duration.ofDays(1)));
        Command[] steps = {step(1, "a"), step(1, "b"), paid, planning(1, StagePlan.REPEAT)};
        submit(rpc("b"), steps);
        lab.cutPower("b");
        lab.pass(15_000);
        lab.node("c").repair().orElseThrow().forget("b");
        submit(rpc("c"), steps);
        lab.blocking(() -> rpc("c").signal("w", "paid", 1));
        lab.pass(500);

        lab.start("b").pass(40_000);

        assertThat(lab.await(rpc("b").stagesAsync("w")).orElseThrow().present().number())
                .isEqualTo(2);
        assertThat(reportAt("b").status().info().node()).isEqualTo("c");
    }

    /** Lets the survivor of a pair run three stages, before its partner recovers without them. */
    private void loseThreeStages(String kind) {
        lab = new RegistrySteps(1);
        lab.formPair();
        plans =
                stage ->
                        stage < 4
                                ? List.of(
                                        step(stage, "a"),
                                        planning(stage, stage == 2 ? kind : StagePlan.THEN))
                                : List.of(step(4, "a"), step(4, "late").delay(Duration.ofDays(1)));
        submit(rpc("a"), PLAN.delay(Duration.ofSeconds(20)));
        lab.pass(2_500);
        lab.awaitPair();
        lab.database().away("a");
        lab.isolate("a");
        lab.pass(8_000);
        lab.database().repair();
        provide(lab.application("b").rpc());
        lab.pass(20_000);
        assertThat(rows).containsExactly("s2-a", "s3-a", "s4-a");
        lab.cutPower("b");
        lab.network().heal();
        lab.pass(10_000);
        lab.node("a").repair().orElseThrow().recover();
        lab.pass(5_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {StagePlan.THEN, StagePlan.REPEAT})
    @Tag("slow")
    void aStopAfterARecoveryUndoesTheStagesWhoseRecordsAreLost(String kind) {
        loseThreeStages(kind);

        lab.await(rpc("a").cancelAsync("w"));
        provide(lab.application("a").rpc());
        lab.pass(90_000);

        assertThat(reportAt("a").status().state()).isEqualTo(WorkflowState.CANCELLED);
        assertThat(rows.stream().skip(3))
                .containsExactlyElementsOf(
                        kind.equals(StagePlan.THEN)
                                ? List.of("s4-a.undo", "s3-a.undo", "s2-a.undo")
                                : List.of("s4-a.undo", "s3-a.undo"));
    }

    @Test
    @Tag("slow")
    void anImportAfterARecoveryLeavesTheStagesAsTheyAre() {
        loseThreeStages(StagePlan.REPEAT);
        provide(lab.application("a").rpc());
        lab.pass(90_000);

        lab.start("b").pass(60_000);

        WorkflowStatus status = reportAt("a").status();
        assertThat(status.steps())
                .extracting(one -> one.name() + " " + one.call().state())
                .containsExactly(
                        "s3-a SUCCEEDED", "s3-plan SUCCEEDED", "s4-a SUCCEEDED", "s4-late WAITING");
        assertThat(rows).hasSize(3);
    }
}
