package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.Value;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.Literal;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.rpc.StepTry;
import io.mpreg.wire.rpc.TriggeredCalls;
import io.mpreg.wire.rpc.WorkflowForms;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cancellations, signals and crashes at every point of a workflow in stages, and its size. */
class StageChangeTest {

    private static final Duration MONTH = Duration.ofDays(30);

    private RpcFixture fixture = RpcFixture.onJournal(5, 256 << 10);

    /** The steps that have run. Like its row, the set lets each count once. */
    private final Set<String> ran = new LinkedHashSet<>();

    private final List<String> taken = new ArrayList<>();

    /** Gives the value of the planning step that begins a stage. */
    private IntFunction<Payload> plans = stage -> StagePlan.END;

    private SessionRpc rpc() {
        return fixture.engine.client(
                new ClientContext(
                        Caller.local("app"),
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.5")),
                        new Gate(GateSettings.defaults()),
                        fixture.scheduler));
    }

    private void deploy() {
        rpc().register(FunctionSpec.named("do"), call -> ran.add(call.idempotencyKey()));
        rpc().register(
                        FunctionSpec.named("take"),
                        call ->
                                ran.add(call.idempotencyKey())
                                        && taken.add(call.args().getFirst().payload().text()));
        rpc().register(
                        FunctionSpec.named("no"),
                        call -> {
                            throw new MpregRefusalException("Declined", "no");
                        });
        rpc().register(
                        FunctionSpec.named("plan"),
                        StepHandler.of(
                                call -> null,
                                terms ->
                                        call ->
                                                new Value(
                                                        plans.apply(
                                                                terms.plans()
                                                                        .map(
                                                                                StepTry.Planning
                                                                                        ::stage)
                                                                        .orElse(0)),
                                                        Codecs.plain())));
        fixture.drain();
    }

    private static Command step(int stage, String name, String function, Object... args) {
        return Command.of(StagePlan.prefix(stage) + name, function, args);
    }

    private static Command undoable(int stage, String name) {
        return step(stage, name, "do").compensate("do");
    }

    private static Command planning(int stage, String kind) {
        return step(stage, "plan", "plan").resources(kind);
    }

    private static Payload plan(Command... steps) {
        return StagePlan.write(List.of(steps), Codecs.plain());
    }

    private static Command child(int stage, String id, Command... steps) {
        Map<String, Object> request =
                new LinkedHashMap<>(
                        new CallWriter(Codecs.plain())
                                .of(RpcRequest.inOrder(steps).requestId(id).kind("line")));
        request.put("undoOnPurpose", true);
        return step(
                        stage,
                        id,
                        WorkflowFunctions.CHILD,
                        id,
                        new Literal(Payload.json(Json.write(request))))
                .compensate(WorkflowFunctions.UNDO_CHILD, id);
    }

    /** Submits a workflow that only plans, and runs nothing of it. */
    private void begin() {
        var unused =
                rpc().submitAsync(
                                RpcRequest.of(planning(1, StagePlan.THEN))
                                        .requestId("r")
                                        .kind("process"));
        fixture.scheduler.drain();
    }

    private void start() {
        deploy();
        begin();
        fixture.drain();
    }

    private void crash() {
        fixture.crash();
        deploy();
    }

    private void pass(int seconds) {
        IntStream.range(0, seconds).forEach(any -> fixture.advance(Duration.ofSeconds(1)));
    }

    private <T> T now(CompletionStage<T> stage) {
        fixture.drain();
        assertThat(stage).isDone();
        return stage.toCompletableFuture().join();
    }

    private WorkflowReport report() {
        return now(rpc().reportAsync("r")).orElseThrow();
    }

    private WorkflowState state(String id) {
        return now(rpc().statusAsync(id)).orElseThrow().state();
    }

    /** Runs a new workflow for each of its first writes, and acts while that write is under way. */
    private void atEachWrite(int writes, Runnable scene) {
        for (int point = 0; point < writes; point++) {
            fixture = RpcFixture.onJournal(point, 256 << 10);
            ran.clear();
            taken.clear();
            deploy();
            begin();
            for (int write = 0; write <= point; write++) {
                fixture.work();
                fixture.scheduler.drain();
            }
            scene.run();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {StagePlan.THEN, StagePlan.REPEAT})
    void aConfirmedCancellationStopsALoopAtAnyPoint(String kind) {
        plans =
                stage ->
                        plan(
                                undoable(stage, "a"),
                                step(stage, "b", "do").follows("s" + stage + "-a"),
                                planning(stage, kind));
        atEachWrite(
                12,
                () -> {
                    int before = ran.size();
                    assertThat(now(rpc().cancelAsync("r"))).isTrue();

                    assertThat(state("r")).isEqualTo(WorkflowState.CANCELLED);
                    List<String> forward =
                            ran.stream().filter(key -> !key.endsWith(".undo")).toList();
                    assertThat(forward.size()).isBetween(before, before + 1);
                    List<String> open =
                            forward.stream()
                                    .filter(key -> key.endsWith("-a"))
                                    .filter(
                                            key ->
                                                    kind.equals(StagePlan.THEN)
                                                            || !ran.contains(
                                                                    key.replace("-a", "-b")))
                                    .map(key -> key + ".undo")
                                    .toList();
                    assertThat(ran.stream().skip(forward.size()))
                            .containsExactlyElementsOf(open.reversed());
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {StagePlan.THEN, StagePlan.REPEAT})
    void aCrashAtAnyPointLosesNoStage(String kind) {
        plans =
                stage ->
                        stage < 5
                                ? plan(undoable(stage, "a"), planning(stage, kind))
                                : plan(undoable(5, "a"), step(5, "b", "no").follows("s5-a"));
        atEachWrite(
                14,
                () -> {
                    crash();
                    pass(5);

                    assertThat(state("r")).isEqualTo(WorkflowState.COMPENSATED);
                    assertThat(ran)
                            .startsWith("r:s2-a", "r:s3-a", "r:s4-a", "r:s5-a", "r:s5-a.undo")
                            .hasSize(kind.equals(StagePlan.THEN) ? 8 : 5);
                });
    }

    @Test
    void aSignalAtAnyPointReachesTheNextWaitOnce() {
        plans =
                stage ->
                        plan(
                                step(
                                        stage,
                                        "got",
                                        stage < 4 ? "do" : "take",
                                        stage < 4 ? "" : Ref.signal("paid")),
                                planning(stage, StagePlan.REPEAT));
        atEachWrite(
                10,
                () -> {
                    for (String id : List.of("p1", "p1", "p2", "p1")) {
                        now(rpc().signalAsync("r", "paid", id, Optional.of(id)));
                    }

                    assertThat(taken).containsExactly("\"p1\"", "\"p2\"");
                });
    }

    @Test
    void aParentThatIsCancelledAtAnyPointLeavesNoChildDoneOrOpen() {
        plans =
                stage ->
                        plan(
                                child(2, "x", undoable(1, "a")),
                                child(2, "y", undoable(1, "a"), undoable(1, "b").delay(MONTH)),
                                step(2, "wait", "do").delay(MONTH));
        for (boolean crashes : List.of(false, true)) {
            atEachWrite(
                    12,
                    () -> {
                        CompletableFuture<Boolean> cancelled = rpc().cancelAsync("r");
                        fixture.scheduler.drain();
                        if (crashes) {
                            fixture.work();
                            crash();
                            cancelled = rpc().cancelAsync("r");
                        }
                        var unused = now(cancelled);
                        pass(5);
                        if (!report().awaitsVerdict().isEmpty()) {
                            now(
                                    rpc().decideAsync(
                                                    new WorkflowForms.ForOne(
                                                            "r",
                                                            EncodedDecision.of(
                                                                    Decision.notDone("plan"),
                                                                    Codecs.plain()))));
                        }

                        assertThat(state("r")).isEqualTo(WorkflowState.CANCELLED);
                        for (String id : List.of("x", "y")) {
                            assertThat(
                                            now(rpc().statusAsync(id))
                                                    .map(WorkflowStatus::state)
                                                    .orElse(WorkflowState.CANCELLED))
                                    .isEqualTo(WorkflowState.CANCELLED);
                        }
                        assertThat(ran)
                                .allSatisfy(
                                        key ->
                                                assertThat(ran)
                                                        .contains(
                                                                key.replace(".undo", "")
                                                                        + ".undo"));
                    });
        }
    }

    @Test
    void aStopThatOvertakesTheLookAtAChildStillReachesIt() {
        plans = stage -> plan(child(2, "x", undoable(1, "a").delay(MONTH)));
        for (int seed = 0; seed < 60; seed++) {
            fixture = RpcFixture.durable(seed);
            start();

            var unused = List.of(rpc().retryAsync("r"), rpc().cancelAsync("r"));
            fixture.drain();

            assertThat(state("r")).as("seed %d", seed).isEqualTo(WorkflowState.CANCELLED);
        }
    }

    @Test
    void aSubscriptionKeepsItsSize() {
        fixture = RpcFixture.durable(1);
        plans =
                stage ->
                        plan(
                                undoable(stage, "charge"),
                                step(stage, "sleep", WorkflowFunctions.VALUE)
                                        .delay(MONTH)
                                        .follows("s" + stage + "-charge"),
                                planning(stage, StagePlan.REPEAT));
        start();
        IntStream.range(0, 20).forEach(month -> fixture.advance(MONTH));
        int records = fixture.store.messages();
        long bytes = fixture.store.bytes();

        IntStream.range(20, 119).forEach(month -> fixture.advance(MONTH));

        assertThat(ran).hasSize(120);
        assertThat(fixture.store.messages()).isEqualTo(records).isLessThan(5);
        // Only the numbers of its stages have more digits.
        assertThat(fixture.store.bytes()).isBetween(bytes, bytes + 200);
    }

    @Test
    void theRecordsOfAnEarlierRoundSayNothingAboutThePresentOne() {
        fixture = RpcFixture.durable(1);
        plans =
                stage ->
                        plan(
                                undoable(stage, "charge"),
                                step(stage, "check", "do").delay(MONTH),
                                planning(stage, StagePlan.REPEAT));
        start();
        Runnable importFirstMonth = fixture.store.laterImport();
        fixture.advance(MONTH);
        int records = fixture.store.messages();

        importFirstMonth.run();
        assertThat(fixture.store.messages()).isGreaterThan(records);
        crash();

        assertThat(state("r")).isEqualTo(WorkflowState.WAITING);
        assertThat(fixture.store.messages()).isEqualTo(records);
        assertThat(now(rpc().cancelAsync("r"))).isTrue();
        assertThat(ran)
                .containsExactly("r:s2-charge", "r:s2-check", "r:s3-charge", "r:s3-charge.undo");
    }

    @Test
    void aRoundOfTheLargestSizeIsUndoneWhole() {
        fixture = RpcFixture.durable(1);
        plans =
                stage -> {
                    List<Command> lines = new ArrayList<>();
                    IntStream.range(0, stage == 2 ? 900 : 96)
                            .forEach(
                                    line ->
                                            lines.add(
                                                    stage == 2
                                                            ? undoable(2, "l" + line)
                                                            : child(
                                                                    3,
                                                                    "c" + line,
                                                                    undoable(1, "a"))));
                    lines.add(planning(stage, StagePlan.THEN));
                    return stage < 4
                            ? plan(lines.toArray(Command[]::new))
                            : plan(step(4, "bill", "no"));
                };
        start();

        assertThat(state("r")).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(ran).hasSize(2 * 996);
    }

    @Test
    void theLastOfManyChildrenStopsItsParentWhileTheOthersWait() {
        fixture = RpcFixture.durable(1);
        plans =
                stage ->
                        plan(
                                IntStream.range(0, 300)
                                        .mapToObj(
                                                line ->
                                                        child(
                                                                2,
                                                                "c" + line,
                                                                line < 299
                                                                        ? step(1, "a", "do")
                                                                                .delay(MONTH)
                                                                        : step(1, "a", "no")
                                                                                .delay(
                                                                                        Duration
                                                                                                .ofSeconds(
                                                                                                        30))))
                                        .toArray(Command[]::new));
        start();

        pass(31);

        assertThat(state("r")).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(state("c298")).isEqualTo(WorkflowState.CANCELLED);
    }

    static Stream<Arguments> valuesThatAreNoPlans() {
        return Stream.of(
                Arguments.of(Payload.NULL, "it lacks the list 'commands'"),
                Arguments.of(
                        Payload.json("{\"commands\":[7]}".getBytes(StandardCharsets.UTF_8)),
                        "cannot be read as steps"),
                Arguments.of(plan(step(1, "a", "do")), "it must begin with 's2-'"),
                Arguments.of(
                        plan(step(2, "a", "do", Ref.event("orders.paid"))),
                        "a later stage would miss the events"),
                Arguments.of(
                        plan(planning(2, StagePlan.THEN), step(2, "a", "do")),
                        "a planning step is the last of its stage"),
                Arguments.of(
                        plan(planning(2, StagePlan.THEN).compensate("do")),
                        "has no condition or compensation"),
                Arguments.of(
                        plan(step(2, "a", WorkflowFunctions.AWAIT_PARENT)),
                        "only the node calls it"),
                Arguments.of(plan(child(2, "r")), "this workflow or one of its parents"),
                Arguments.of(
                        plan(
                                IntStream.range(0, 1_000)
                                        .mapToObj(i -> step(2, "a" + i, "do"))
                                        .toArray(Command[]::new)),
                        "the 999 steps that are left"));
    }

    @ParameterizedTest
    @MethodSource("valuesThatAreNoPlans")
    void aValueThatIsNoPlanFailsItsTry(Payload value, String reason) {
        plans = stage -> value;
        start();

        assertThat(report().status().step("plan").call().error().orElseThrow())
                .contains("MPREG-1002", reason);
        assertThat(ran).isEmpty();

        plans = stage -> plan(step(2, "a", "do"));
        // The provider's node remembers the value of a key for some minutes.
        IntStream.range(0, 12).forEach(any -> fixture.advance(Duration.ofMinutes(5)));
        assertThat(state("r")).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(ran).containsExactly("r:s2-a");
    }

    @Test
    void aChildCannotPassForTheCallOfATopic() {
        String id = TriggeredCalls.id(Ulid.parse("01ARZ3NDEKTSV4RRFFQ69G5FAV"), "do");
        Command child = child(2, id, step(1, "a", "do"));
        plans =
                stage ->
                        plan(
                                Command.of("s2-child", child.function(), child.args().toArray())
                                        .compensate(child.compensation().orElseThrow()));
        start();

        assertThat(report().status().step("plan").call().error().orElseThrow())
                .contains("reserved");
    }
}
