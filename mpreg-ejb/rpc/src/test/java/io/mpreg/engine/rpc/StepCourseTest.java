package io.mpreg.engine.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionHandler;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.rpc.spi.SavedRequest;
import io.mpreg.engine.rpc.spi.SessionRpc;
import io.mpreg.wire.rpc.ResultForm;
import io.mpreg.wire.rpc.StepHandler;
import io.mpreg.wire.rpc.StepTry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The course of failing steps in both editions, on a node that crashes and restarts. */
class StepCourseTest {

    private static final Command RESERVE = Command.of("reserve", "do").compensate("do");
    private static final Command PAY = Command.of("pay", "pay");
    private static final Command MAIL = Command.of("mail", "do");

    private final RpcFixture fixture = RpcFixture.onJournal(5, 256 << 10);
    private final List<String> ran = new ArrayList<>();
    private final CompletableFuture<String> slow = new CompletableFuture<>();
    private String edition = "0.5";

    /** The function of the step that pays; null while its provider is away. */
    private FunctionHandler pay = throwing(new IllegalStateException("locked"));

    /** The answer to an inquiry; null for a provider without rows. */
    private FunctionHandler row;

    private static FunctionHandler throwing(Exception failure) {
        return call -> {
            throw failure;
        };
    }

    private SessionRpc rpc() {
        return fixture.engine.client(
                new ClientContext(
                        Caller.local("app"),
                        Codecs.inEdition(
                                new ApplicationCodec.Unbound(Codecs.plain()), Edition.of(edition)),
                        new Gate(GateSettings.defaults()),
                        fixture.scheduler));
    }

    private void deploy() {
        rpc().register(FunctionSpec.named("do"), call -> ran.add(call.command()));
        FunctionHandler paying =
                call -> {
                    ran.add(call.command());
                    return pay.invoke(call);
                };
        if (pay != null) {
            rpc().register(
                            FunctionSpec.named("pay"),
                            row == null
                                    ? paying
                                    : StepHandler.of(
                                            paying, terms -> terms.isInquiry() ? row : paying));
        }
        fixture.drain();
    }

    private <T> T now(CompletionStage<T> stage) {
        fixture.drain();
        assertThat(stage).isDone();
        return stage.toCompletableFuture().join();
    }

    private void start(Command... steps) {
        deploy();
        submit("r", steps);
    }

    private void submit(String id, Command... steps) {
        now(rpc().submitAsync(RpcRequest.inOrder(steps).requestId(id)));
    }

    private void crash() {
        fixture.crash();
        deploy();
    }

    private void pass(int seconds) {
        IntStream.range(0, seconds).forEach(any -> fixture.advance(Duration.ofSeconds(1)));
    }

    private void passHours(int hours) {
        IntStream.range(0, 12 * hours).forEach(any -> fixture.advance(Duration.ofMinutes(5)));
    }

    private void cancel() {
        assertThat(now(rpc().cancelAsync("r"))).isTrue();
    }

    private RpcResult ended(WorkflowState state) {
        assertThat(rpc().result("r").map(RpcResult::state)).contains(state);
        return rpc().result("r").orElseThrow();
    }

    private void assertStuck() {
        assertThat(fixture.engine.stuckRequests()).containsExactly("r");
        assertThat(ran).doesNotContain("reserve.undo");
    }

    private int payments() {
        return Collections.frequency(ran, "pay");
    }

    @Test
    void aFailingStepHasTwentyTriesOverADayAndThenWaitsForAnOperator() {
        start(RESERVE, PAY);
        pass(200);
        assertThat(fixture.engine.stuckRequests()).isEmpty();
        passHours(20);
        assertThat(payments()).isLessThan(20);
        assertStuck();
        passHours(20);
        crash();
        assertThat(payments()).isEqualTo(20);
        assertStuck();

        pay = call -> "paid";
        now(rpc().retryAsync("r"));
        assertThat(ended(WorkflowState.SUCCEEDED).stepsDone()).containsExactly("reserve", "pay");
    }

    @ParameterizedTest
    @CsvSource({"IOException,3", "SQLException,1"})
    void anOwnRuleSeesCausesAndUndoesNothingAtItsEnd(String type, int tries) {
        pay = throwing(new UncheckedIOException(new ConnectException()));
        start(RESERVE, PAY.retry(Retry.attempts(3).on(type)));
        pass(10);
        assertThat(payments()).isEqualTo(tries);
        assertStuck();
    }

    @Test
    void anOlderEditionSeesNoCauses() {
        edition = "0.4";
        pay = throwing(new UncheckedIOException(new ConnectException()));
        start(RESERVE, PAY.retry(Retry.attempts(3).on(IOException.class)));
        assertThat(ran).containsExactly("reserve", "pay", "reserve.undo");
    }

    @ParameterizedTest
    @CsvSource({"0.5,true", "0.5,false", "0.4,true", "0.4,false"})
    void aRefusalAfterATryInDoubtNamesItsStep(String release, boolean saga) {
        edition = release;
        pay = throwing(new SocketTimeoutException());
        start(saga ? RESERVE : MAIL, PAY.retry(Retry.attempts(2)));
        pay = throwing(new MpregRefusalException("NO_FUNDS", "no funds"));
        pass(200);

        RpcResult result = ended(saga ? WorkflowState.COMPENSATED : WorkflowState.FAILED);
        assertThat(result.stepsUnknown()).containsExactly("pay");
        assertThat(result.outcomes().get("pay").error().orElseThrow().refusal()).isTrue();
        assertThat(now(rpc().reportAsync("r")).orElseThrow().status().reason())
                .contains("an earlier try was in doubt");
        pass(120);
        crash();
        assertThat(fixture.engine.unknownSteps().get("r:pay")).isGreaterThanOrEqualTo(120);
    }

    @Test
    void aRefusalUndoesAndTheResultNamesWhatStaysDone() {
        pay = throwing(new MpregRefusalException("NO_FUNDS", "no funds"));
        start(RESERVE, MAIL, PAY);
        RpcResult result = ended(WorkflowState.COMPENSATED);
        assertThat(result.stepsUnknown()).isEmpty();
        assertThat(ResultForm.withState(result)).containsEntry("stepsDone", List.of("mail"));
        assertThat(now(rpc().reportAsync("r")).orElseThrow().status().reason())
                .endsWith("no funds");
        assertThat(fixture.engine.unknownSteps()).isEmpty();
    }

    @Test
    void aStartAfterItsDeadlineEndsAsExpiredAndCanBeRepeated() {
        deploy();
        RpcRequest late = RpcRequest.inOrder(RESERVE, PAY).requestId("r").deadline(Instant.EPOCH);

        now(rpc().submitAsync(late));
        now(rpc().submitAsync(late));

        assertThat(ran).isEmpty();
        assertThat(ended(WorkflowState.COMPENSATED).stepsUnknown()).isEmpty();
        assertThat(now(rpc().reportAsync("r")).orElseThrow().cause()).contains(StopCause.EXPIRED);
    }

    @Test
    void aProviderMayStayAwayForSixtyHours() {
        pay = null;
        start(RESERVE, PAY);
        passHours(60);
        assertStuck();
        rpc().register(FunctionSpec.named("pay"), call -> "paid");
        pass(60);
        ended(WorkflowState.SUCCEEDED);
    }

    @ParameterizedTest
    @CsvSource({"0.4,1", "0.5,1", "0.5,3"})
    void aValueAfterTheTimeoutCounts(String release, int attempts) {
        edition = release;
        pay = call -> slow;
        start(RESERVE, PAY.retry(Retry.attempts(attempts)), MAIL);
        pass(45);
        slow.complete("paid");
        pass(30);
        assertThat(ended(WorkflowState.SUCCEEDED).result("pay").as(String.class)).isEqualTo("paid");
        assertThat(ran).containsExactly("reserve", "pay", "mail");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOlderEditionNamesAStepThatStaysUnknown(boolean hangs) {
        edition = "0.4";
        pay = hangs ? call -> slow : throwing(new IOException("closed"));
        start(RESERVE, PAY);
        pass(200);
        assertThat(ResultForm.withState(ended(WorkflowState.COMPENSATED)))
                .containsEntry("stepsUnknown", List.of("pay"));
        assertThat(fixture.engine.unknownSteps()).containsOnlyKeys("r:pay");
        crash();
        assertThat(fixture.engine.unknownSteps()).containsOnlyKeys("r:pay");
        passHours(1);
        assertThat(fixture.engine.unknownSteps()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0.4,CANCELLED,pay", "0.5,SUCCEEDED,reserve pay"})
    void aCancellationAwaitsTheLastStep(String release, WorkflowState state, String done) {
        edition = release;
        pay = call -> slow;
        start(RESERVE, PAY);
        cancel();
        pass(5);
        assertThat(ran).containsExactly("reserve", "pay");
        slow.complete("paid");
        pass(10);
        assertThat(ended(state).stepsDone()).containsExactly(done.split(" "));
    }

    @Test
    void aStopDoesNotCallAStepInDoubtThatCannotBeUndone() {
        deploy();
        now(rpc().submitAsync(RpcRequest.of(RESERVE, PAY).requestId("r")));
        cancel();
        crash();
        passHours(1);
        assertThat(payments()).isOne();
        assertStuck();

        now(rpc().skipAsync("r", "pay"));
        assertThat(ended(WorkflowState.FAILED).stepsUnknown()).containsExactly("pay");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itsRowSettlesSuchAStep(boolean committed) {
        row =
                committed
                        ? call -> "paid"
                        : throwing(new MpregRefusalException(StepTry.NOT_DONE, "void"));
        start(RESERVE, PAY, MAIL);
        cancel();
        RpcResult result = ended(WorkflowState.CANCELLED);
        assertThat(ran).containsExactly("reserve", "pay", "reserve.undo");
        assertThat(result.stepsDone()).hasSize(committed ? 1 : 0);
        assertThat(result.stepsUnknown()).isEmpty();
    }

    @Test
    void aStopCallsAStepInDoubtAtOnceIfItCanBeUndone() {
        start(RESERVE, PAY.compensate("do").retry(Retry.attempts(1)), MAIL);
        assertStuck();
        pay = call -> "paid";
        cancel();
        assertThat(ran).containsExactly("reserve", "pay", "pay", "pay.undo", "reserve.undo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void aStepThatNeverHadAProviderIsNotInDoubt(String release) {
        edition = release;
        pay = null;
        start(RESERVE, PAY.compensate("do"));
        crash();
        cancel();
        assertThat(ended(WorkflowState.CANCELLED).stepsUnknown()).isEmpty();
    }

    @Test
    void theStepsThatOnlyWaitedForTheirTurnAreNotInDoubt() {
        pay = call -> slow;
        deploy();
        List<String> ids = IntStream.range(0, 100).mapToObj(i -> "r" + i).toList();
        for (String id : ids) {
            var unused = rpc().submitAsync(RpcRequest.of(PAY).requestId(id));
        }
        pass(3);
        assertThat(payments()).isBetween(1, 99);
        pay = null;
        crash();
        pass(3);
        assertThat(ids)
                .filteredOn(
                        id -> now(rpc().statusAsync(id)).orElseThrow().step("pay").call().inDoubt())
                .hasSize(payments());
    }

    @Test
    void anOlderEditionCountsNoCrashes() {
        edition = "0.4";
        pay = call -> slow;
        start(RESERVE, PAY);
        submit("s", PAY);
        for (int i = 0; i < 9; i++) {
            crash();
        }
        assertThat(payments()).isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4", "0.5"})
    void onlyAnOlderEditionSkipsAStepWhoseRowCannotBeRead(String release) {
        edition = release;
        row = throwing(MpregException.of(ErrorCode.PROVIDER_UNREACHABLE, "no database"));
        start(PAY.retry(Retry.attempts(2)));
        CompletableFuture<Boolean> skipped = rpc().skipAsync("r", "pay");
        fixture.drain();
        assertThat(skipped).isDone();
        assertThat(skipped.isCompletedExceptionally()).isEqualTo(release.equals("0.5"));
    }

    @Test
    void aStepThatKillsItsNodeIsHeldAndItsNeighboursAreNot() {
        pay =
                call -> {
                    CompletableFuture<String> end = new CompletableFuture<>();
                    fixture.time.schedule(Duration.ofSeconds(1), () -> end.complete("paid"));
                    return call.requestId().equals("r") ? slow : end;
                };
        start(RESERVE, PAY);
        submit("s", Command.of("innocent", "pay"));
        for (int i = 0; i < Math.min(9, payments()); i++) {
            crash();
            pass(payments() > i + 1 ? 0 : 2);
        }
        pass(100);
        assertThat(payments()).as("the first try, and five that count").isEqualTo(6);
        assertStuck();
        assertThat(rpc().result("s").orElseThrow().succeeded()).isTrue();
    }

    @Test
    void aSuspectThatRunsLongHoldsUpTheNextForAMinute() {
        pay = call -> slow;
        start(PAY.timeout(Duration.ofHours(1)));
        submit("s", PAY.timeout(Duration.ofHours(1)));
        crash();
        crash();
        ran.clear();
        crash();
        pass(59);
        assertThat(payments()).isOne();
        pass(1);
        assertThat(payments()).isEqualTo(2);
    }

    @Test
    void aCompensationThatKillsItsNodeIsHeld() {
        pay = call -> slow;
        start(Command.of("book", "do").compensate("pay"), MAIL.delay(Duration.ofDays(1)));
        cancel();
        for (int i = 0; i < 9; i++) {
            crash();
        }
        assertThat(Collections.frequency(ran, "book.undo")).isEqualTo(6);
        assertStuck();
    }

    @Test
    void orderlyStopsAndOutagesAreNoCrashes() {
        pay = call -> slow;
        start(RESERVE, PAY);
        for (int i = 0; i < 7; i++) {
            fixture.restart();
            deploy();
        }
        pay = throwing(MpregException.of(ErrorCode.PROVIDER_UNREACHABLE, "no database"));
        crash();
        passHours(1);
        pay = call -> "paid";
        pass(60);
        ended(WorkflowState.SUCCEEDED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2 << 20})
    void aMissingFieldOrATooLargeValueHoldsOnlyTheStepThatNeedsIt(int size) {
        pay = call -> "x".repeat(size);
        start(RESERVE, PAY, MAIL, Command.of("file", "do", Ref.to("pay").field("number")));
        passHours(1);
        assertThat(ran).containsExactly("reserve", "pay", "mail");
        assertStuck();
        cancel();
        assertThat(ended(WorkflowState.CANCELLED).stepsDone()).containsExactly("pay", "mail");
    }

    @Test
    void theStartsOfAHealthySagaNeedNoRecordOfTheirOwn() {
        pay = call -> slow;
        start(RESERVE, Command.of("mail", "do", Ref.event("go").within(Duration.ofDays(1))), PAY);
        fixture.publish("go", "1", Headers.NONE);
        SavedRequest saved =
                now(fixture.engine
                                .backups()
                                .readers(Set.of())
                                .get(0)
                                .apply(new SavedRequest.Query(Caller.NODE, "")))
                        .requests()
                        .get(0);
        assertThat(payments()).isOne();
        assertThat(saved.records()).as("the request, two outcomes and the event").hasSize(4);
    }
}
