package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.rpc.spi.SessionRpc;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** The rules of sagas, one case each, on a node that crashes and restarts. */
class SagaRulesTest {

    private final RpcFixture fixture = RpcFixture.onJournal(5);
    private final Map<String, FunctionHandler> functions = new LinkedHashMap<>();
    private final List<String> ran = new ArrayList<>();

    private void provide(String name, FunctionHandler handler) {
        functions.put(name, handler);
    }

    private void provideAll() {
        functions.putIfAbsent("do", call -> "did " + call.command());
        functions.putIfAbsent("undo", call -> call.args().isEmpty() ? null : call.args().get(0));
        functions.putIfAbsent(
                "fail",
                call -> {
                    throw new IOException("no");
                });
        functions.forEach(
                (name, handler) ->
                        fixture.client.register(
                                FunctionSpec.named(name),
                                call -> {
                                    ran.add(call.command());
                                    return handler.invoke(call);
                                }));
    }

    private static Command step(String name, String function) {
        return Command.of(name, function).compensate("undo", Ref.to(name));
    }

    private void submit(RpcRequest request) {
        provideAll();
        CompletableFuture<String> id =
                fixture.client.submitAsync(request.requestId("r")).toCompletableFuture();
        fixture.drain();
        assertThat(id).isCompletedWithValue("r");
    }

    private void crash() {
        fixture.crash();
        provideAll();
        fixture.drain();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds * 10; i++) {
            fixture.advance(Duration.ofMillis(100));
        }
    }

    private void cancel() {
        CompletableFuture<Boolean> cancelled = ((SessionRpc) fixture.client).cancelAsync("r");
        fixture.drain();
        assertThat(cancelled).isCompletedWithValue(true);
    }

    private WorkflowStatus status() {
        CompletableFuture<Optional<WorkflowStatus>> status =
                ((SessionRpc) fixture.client).statusAsync("r");
        fixture.drain();
        return status.join().orElseThrow();
    }

    private RpcResult result() {
        return fixture.client.result("r").orElseThrow();
    }

    @Test
    void aFailureUndoesTheSucceededCommandsDependantsFirst() {
        submit(
                RpcRequest.inOrder(
                        step("a", "do"),
                        Command.of("plain", "do"),
                        step("b", "do"),
                        step("c", "fail"),
                        step("d", "do")));

        assertThat(ran).containsExactly("a", "plain", "b", "c", "b.undo", "a.undo");
        RpcResult result = result();
        assertThat(result.state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(result.succeeded()).isFalse();
        assertThat(result.compensations()).containsOnlyKeys("a", "b");
        assertThat(result.compensations().get("b").value().orElseThrow().as(String.class))
                .isEqualTo("did b");
        assertThat(result.outcomes().get("c").error().orElseThrow().type())
                .isEqualTo("java.io.IOException");
        assertThat(result.outcomes().get("d").skippedBecause()).contains("c");
    }

    @Test
    void aStoredOutcomeDoesNotRunAgain() {
        provide("slow", call -> ran.size() == 2 ? new CompletableFuture<>() : call.args().get(0));
        submit(RpcRequest.of(step("a", "do"), Command.of("b", "slow", Ref.to("a"))));

        crash();

        assertThat(ran).containsExactly("a", "b", "b");
        assertThat(result().succeeded()).isTrue();
        assertThat(result().result("b").as(String.class)).isEqualTo("did a");
        assertThat(result().compensations()).isEmpty();
    }

    @Test
    void attemptsAndPausesSurviveACrash() {
        submit(
                RpcRequest.of(
                        Command.of("a", "fail")
                                .retry(Retry.attempts(3).backoff(Duration.ofSeconds(10)))));
        crash();
        pass(9);
        assertThat(ran).hasSize(1);
        pass(1);
        crash();
        pass(19);
        assertThat(ran).hasSize(2);
        pass(1);

        assertThat(ran).hasSize(3);
        assertThat(result().state()).isEqualTo(WorkflowState.FAILED);
        assertThat(result().outcomes().get("a").attempt()).isEqualTo(3);
    }

    @Test
    void aDelayOfDaysSurvivesACrash() {
        submit(
                RpcRequest.inOrder(
                        Command.of("a", "do"), Command.of("b", "do").delay(Duration.ofDays(20))));
        fixture.advance(Duration.ofDays(5));
        crash();
        fixture.advance(Duration.ofDays(15).minusSeconds(1));
        assertThat(ran).containsExactly("a");

        pass(1);

        assertThat(result().succeeded()).isTrue();
    }

    @Test
    void aCancellationWaitsForTheAnswerOfACommandThatRuns() {
        CompletableFuture<String> charge = new CompletableFuture<>();
        provide("slow", call -> charge);
        submit(RpcRequest.inOrder(step("a", "do"), step("b", "slow"), step("c", "do")));

        cancel();
        assertThat(ran).containsExactly("a", "b");
        assertThat(status().step("a").compensation().orElseThrow().state())
                .isEqualTo(WorkflowStatus.CallState.PENDING);
        charge.complete("charged");
        fixture.drain();

        assertThat(ran).containsExactly("a", "b", "b.undo", "a.undo");
        assertThat(result().state()).isEqualTo(WorkflowState.CANCELLED);
        assertThat(result().outcomes().get("c").status()).isEqualTo(CommandStatus.CANCELLED);
    }

    @Test
    void aCommandThatACrashLeftInDoubtIsAskedAndThenUndone() {
        provide("slow", call -> ran.size() == 1 ? new CompletableFuture<>() : "charged");
        submit(RpcRequest.inOrder(step("a", "slow"), step("b", "do")));
        fixture.crash();
        fixture.drain();

        cancel();
        assertThat(fixture.client.result("r")).as("its function is away").isEmpty();
        provideAll();
        pass(2);

        assertThat(ran).containsExactly("a", "a", "a.undo");
        assertThat(result().state()).isEqualTo(WorkflowState.CANCELLED);
    }

    @Test
    void aCancellationDoesNotRunACommandThatCannotHaveStarted() {
        submit(RpcRequest.inOrder(step("a", "do"), step("b", "do").delay(Duration.ofHours(1))));
        crash();

        cancel();

        assertThat(ran).containsExactly("a", "a.undo");
    }

    @Test
    void aCommandThatTimesOutIsUndoneOnceItHasAnswered() {
        CompletableFuture<String> charge = new CompletableFuture<>();
        provide("slow", call -> charge);
        submit(
                RpcRequest.inOrder(
                        step("a", "do"),
                        step("b", "slow").timeout(Duration.ofSeconds(1)),
                        step("c", "do")));
        pass(5);
        assertThat(ran).doesNotContain("a.undo", "b.undo");

        charge.complete("charged");
        pass(10);

        assertThat(ran).endsWith("b.undo", "a.undo").doesNotContain("c");
        assertThat(result().state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(result().outcomes().get("b").status()).isEqualTo(CommandStatus.TIMED_OUT);
    }

    @Test
    void aCompensationIsRepeatedAndNeedsAnOperatorFromItsFifthFailure() {
        AtomicBoolean broken = new AtomicBoolean(true);
        provide(
                "refund",
                call -> {
                    if (broken.get()) {
                        throw new IOException("bank is down");
                    }
                    return true;
                });
        submit(
                RpcRequest.of(
                        Command.of("a", "do").compensate("refund"),
                        step("other", "do"),
                        Command.of("b", "fail", Ref.to("a"), Ref.to("other"))));
        pass(14);
        assertThat(fixture.engine.stuckRequests()).isEmpty();
        assertThat(ran).as("it is independent").containsOnlyOnce("other.undo");
        pass(1);
        assertThat(fixture.engine.stuckRequests()).containsExactly("r");
        crash();
        assertThat(fixture.engine.stuckRequests()).containsExactly("r");

        broken.set(false);
        pass(16);

        assertThat(result().state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(ran).containsOnlyOnce("other.undo");
        assertThat(fixture.engine.stuckRequests()).isEmpty();
    }

    @Test
    void aFunctionThatIsGoneIsStuckAfterAMinuteAndFailsAfterTheDurableTime() {
        submit(RpcRequest.inOrder(step("a", "do"), step("b", "gone")));
        pass(59);
        assertThat(fixture.engine.stuckRequests()).isEmpty();
        pass(5);
        assertThat(fixture.engine.stuckRequests()).containsExactly("r");

        fixture.advance(Duration.ofDays(1));

        assertThat(result().state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(result().outcomes().get("b").error().orElseThrow().code())
                .isEqualTo(ErrorCode.UNKNOWN_FUNCTION.id());
    }

    @Test
    void aDeadlineEndsTheWaitsAndUndoes() {
        submit(
                RpcRequest.inOrder(step("a", "do"), Command.of("b", "do").delay(Duration.ofDays(1)))
                        .deadline(fixture.time.instant().plusSeconds(5)));

        pass(5);

        assertThat(ran).containsExactly("a", "a.undo");
        assertThat(result().outcomes().get("b").status()).isEqualTo(CommandStatus.TIMED_OUT);
    }

    @Test
    void withoutCompensationsAFailureLeavesOtherCommandsAlone() {
        submit(
                RpcRequest.of(
                                Command.of("a", "fail"),
                                Command.of("b", "do").delay(Duration.ofSeconds(1)))
                        .intermediate(true)
                        .summary(true));
        pass(1);

        assertThat(result().state()).isEqualTo(WorkflowState.FAILED);
        assertThat(result().results()).containsOnlyKeys("b");
        assertThat(result().intermediate().get(0).results()).containsOnlyKeys("b");
        assertThat(result().summary().orElseThrow().totalMs()).isEqualTo(1_000);
    }

    @Test
    void compensationsAndTargetsAreRefusedByTheirField() {
        assertRefused(
                RpcRequest.of(
                        Command.of("a", "do").compensate("undo", Ref.to("b")),
                        Command.of("b", "do", Ref.to("a"))),
                "may have no value");
        assertRefused(
                RpcRequest.of(Command.of("a", "do").compensate("undo", Ref.to("x"))),
                "no command has that name");
        assertRefused(
                RpcRequest.of(Command.of("a", "do").compensate("undo", Ref.event("x"))),
                "cannot wait for an event");
        assertRefused(RpcRequest.of(Command.of("a", "do").compensate("")), "compensate.function");
        assertRefused(RpcRequest.of(Command.of("a", "do").follows("x")), "it follows 'x'");
        assertRefused(
                RpcRequest.of(Command.of("a", "do").retry(Retry.attempts(0))), "retry.attempts");
        assertRefused(RpcRequest.of(Command.of("a", "do")).onEnd(EndTarget.topic("a.*")), "onEnd");
        assertRefused(
                RpcRequest.of(Command.of("a", "do")).onEnd(EndTarget.queue("mpreg.rpc.calls")),
                "mpreg.");
        assertThatThrownBy(() -> fixture.client.execute(RpcRequest.of(step("a", "do"))))
                .hasMessageContaining("compensate")
                .hasMessageContaining("use submit");
        assertThatThrownBy(
                        () ->
                                fixture.client.execute(
                                        RpcRequest.of(Command.of("a", "do"))
                                                .onEnd(EndTarget.queue("q"))))
                .hasMessageContaining("onEnd");
    }

    private void assertRefused(RpcRequest request, String text) {
        assertThat(fixture.client.submitAsync(request).toCompletableFuture())
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining(text);
    }

    @Test
    void aRequestWithoutCommandsSucceeds() {
        CompletableFuture<RpcResult> result =
                fixture.client
                        .executeAsync(
                                RpcRequest.of()
                                        .summary(true)
                                        .intermediate(true)
                                        .delivery(Guarantee.AT_LEAST_ONCE))
                        .toCompletableFuture();
        fixture.drain();

        assertThat(result).isCompletedWithValueMatching(RpcResult::succeeded);
    }

    @Test
    void aCompensationRunsWhereTheResourcesOfItsCommandAre() {
        for (String store : List.of("east", "west", "north")) {
            for (String function : List.of("reserve", "release")) {
                fixture.engine
                        .client(fixture.context(Caller.local(store)))
                        .register(
                                FunctionSpec.named(function).resources(store),
                                call -> ran.add(function + " " + store));
            }
        }

        submit(
                RpcRequest.inOrder(
                        Command.of("w", "reserve").resources("west").compensate("release"),
                        Command.of("e", "reserve").resources("east").compensate("release"),
                        Command.of("n", "reserve").resources("north").compensate("release"),
                        Command.of("last", "fail")));

        assertThat(ran).endsWith("last", "release north", "release east", "release west");
    }

    @Test
    void aSkipMayBeRepeated() {
        submit(
                RpcRequest.inOrder(
                        Command.of("a", "do").compensate("fail"),
                        Command.of("b", "do").compensate("fail"),
                        step("c", "gone"),
                        step("d", "gone")));

        assertThat(skip("c")).isCompletedWithValue(true);
        assertThat(skip("c")).isCompletedWithValue(true);
        assertThat(skip("b")).as("it has run").isCompletedExceptionally();
        cancel();
        assertThat(skip("b")).isCompletedWithValue(true);
        assertThat(skip("b")).isCompletedWithValue(true);

        assertThat(status().step("a").compensation().orElseThrow().state())
                .isEqualTo(WorkflowStatus.CallState.RETRYING);
    }

    private CompletableFuture<Boolean> skip(String command) {
        CompletableFuture<Boolean> skipped = ((SessionRpc) fixture.client).skipAsync("r", command);
        fixture.drain();
        return skipped;
    }

    @Test
    void aRecoveredRequestThatOnlyWaitsKeepsItsEarliestTime() {
        submit(
                RpcRequest.of(
                                step("a", "do"),
                                Command.of("soon", "do").delay(Duration.ofSeconds(10)),
                                Command.of(
                                        "event",
                                        "do",
                                        Ref.event("never").within(Duration.ofSeconds(40))),
                                Command.of("late", "do").delay(Duration.ofDays(1)))
                        .deadline(fixture.time.instant().plusSeconds(20)));

        crash();
        pass(10);
        assertThat(ran).containsExactly("a", "soon");
        crash();
        pass(9);
        assertThat(ran).containsExactly("a", "soon");
        pass(1);

        assertThat(ran).containsExactly("a", "soon", "a.undo");
    }
}
