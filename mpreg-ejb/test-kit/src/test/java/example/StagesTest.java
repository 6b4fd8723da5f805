package example;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.CurrentCall;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowQuery;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The course of a workflow through its stages and rounds. */
class StagesTest extends StageFixture {

    /** Charges, sleeps for a day, and begins a new round, up to a number of them. */
    private Planner subscription(int rounds) {
        return (next, number, given) -> {
            if (number > rounds) {
                return Stage.END;
            }
            undoable(next, "charge " + number);
            next.sleep(ofDays(1));
            return next.repeat(work::plan, number + 1, given);
        };
    }

    private Planner awaitingPayments(int count) {
        return (next, number, given) -> {
            if (number > 1) {
                calls.add("got " + given);
            }
            return number > count
                    ? Stage.END
                    : next.repeat(work::plan, number + 1, next.await(PAID, ofDays(30)));
        };
    }

    @Test
    void eachStageHasStepsAndKeysOfItsOwn() {
        start(1);
        List<String> idempotencyKeys = new CopyOnWriteArrayList<>();
        before = what -> idempotencyKeys.add(CurrentCall.context().idempotencyKey());
        plan("s", subscription(3));
        pass(ofDays(3));

        assertThat(calls).containsExactly("charge 1", "charge 2", "charge 3");
        assertThat(idempotencyKeys).containsExactly("s:s2-make", "s:s3-make", "s:s4-make");
        assertThat(state("s")).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void aRefusalUndoesEarlierStagesInReverseOrder() {
        start(1);
        plan(
                "o",
                (next, number, given) -> {
                    undoable(next, number < 3 ? "hold " + number : "no stock");
                    return next.then(work::plan, number + 1, given);
                });

        assertThat(calls).containsExactly("hold 1", "hold 2", "-hold 2", "-hold 1");
        assertThat(result("o").state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(result("o").stepsDone()).containsExactly("plan", "s2-plan", "s3-plan");
    }

    @Test
    void theStepsOfAnEarlierStageAreUndoneSideBySideWithTheirOwnTimeouts() {
        start(1);
        List<Duration> times = new CopyOnWriteArrayList<>();
        before =
                what -> {
                    if (what.startsWith("-")) {
                        times.add(CurrentCall.context().timeLeft());
                    }
                    if (what.equals("-b")) {
                        throw new IllegalStateException("not yet");
                    }
                };
        plan(
                "o",
                (next, number, given) -> {
                    if (number > 1) {
                        throw new MpregRefusalException("Declined", "no credit");
                    }
                    Stream.of("a", "b", "c")
                            .forEach(line -> undoable(next, line).timeout(ofMinutes(9)).after());
                    return next.then(work::plan, 2, given);
                });

        assertThat(calls).containsExactlyInAnyOrder("a", "b", "c", "-a", "-c");
        assertThat(times)
                .isNotEmpty()
                .allSatisfy(time -> assertThat(time).isGreaterThan(ofMinutes(8)));
    }

    @Test
    void aCancellationBetweenTwoRoundsUndoesNothing() {
        start(1);
        plan("s", subscription(9));
        pass(ofDays(1));

        assertThat(mpreg().rpc().cancel("s")).isTrue();
        pass(ofDays(3));

        assertThat(calls).containsExactly("charge 1", "charge 2");
        assertThat(result("s").state()).isEqualTo(WorkflowState.CANCELLED);
        assertThat(report("s").staysDone()).containsExactly("s3-make");
    }

    @Test
    void aRefusalUndoesOnlyItsOwnRound() {
        start(1);
        plan(
                "s",
                (next, number, given) -> {
                    undoable(next, "charge " + number);
                    next.call(work::make, number < 3 ? "extend" : "no plan");
                    return next.repeat(work::plan, number + 1, given);
                });

        assertThat(calls)
                .containsExactly(
                        "charge 1", "extend", "charge 2", "extend", "charge 3", "-charge 3");
        assertThat(state("s")).isEqualTo(WorkflowState.COMPENSATED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStoppedWorkflowSucceedsOnlyIfItsLastStepPlansNothing(boolean plansMore) {
        start(1);
        planner =
                (next, number, given) -> {
                    mpreg().rpc().cancel("o");
                    if (!plansMore) {
                        return Stage.END;
                    }
                    next.call(work::make, "ship");
                    return next.last();
                };
        Flow flow = define("o");
        undoable(flow, "reserve");
        flow.then(work::plan, 1, "");
        flow.start();
        pass(ofSeconds(2));

        assertThat(state("o"))
                .isEqualTo(plansMore ? WorkflowState.CANCELLED : WorkflowState.SUCCEEDED);
        assertThat(calls)
                .isEqualTo(plansMore ? List.of("reserve", "-reserve") : List.of("reserve"));
    }

    @Test
    void earlySignalsGoToLaterStagesInTheirOrder() {
        start(1);
        planner = awaitingPayments(3);
        Flow flow = define("d");
        flow.sleep(ofMinutes(5));
        flow.then(work::plan, 1, "");
        flow.start();

        Stream.of("a", "b", "c")
                .forEach(one -> assertThat(mpreg().workflows().signal("d", PAID, one)).isFalse());
        restart();
        pass(ofMinutes(4).plusSeconds(35));

        assertThat(calls).containsExactly("got a", "got b", "got c");
        assertThat(state("d")).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void aRepeatedSignalCountsOnceInLaterRoundsAndAfterTheEnd() {
        start(1);
        plan("d", awaitingPayments(3));
        for (String id : List.of("p1", "p1", "p2", "p1", "p2", "p3", "p1", "p3")) {
            assertThat(mpreg().workflows().signal("d", PAID, id, id)).isTrue();
            restart();
        }

        assertThat(calls).containsExactly("got p1", "got p2", "got p3");
        assertRefused(
                ErrorCode.CONFLICT,
                "it has ended",
                () -> mpreg().workflows().signal("d", PAID, "p4", "p4"));
    }

    @Test
    void aSignalThatNoStageTakesRaisesAnAlertAndEndsAsADeadLetter() {
        start(1);
        plan("s", subscription(2));
        assertThat(mpreg().rpc().signal("s", "payed", "17")).isFalse();
        pass(Duration.ofHours(23));
        assertThat(alerts("workflow_stuck")).isEmpty();

        pass(Duration.ofHours(2));
        assertThat(alerts("workflow_stuck")).hasSize(1);
        assertThat(
                        report(
                                        mpreg().rpc()
                                                .workflows(WorkflowQuery.all().kind("mpreg.signal"))
                                                .workflows()
                                                .getFirst()
                                                .requestId())
                                .trouble()
                                .orElseThrow())
                .contains("no stage of workflow 's' has taken the signal 'payed'");

        pass(ofDays(1));
        assertThat(alerts("workflow_stuck")).isEmpty();
        assertThat(mpreg().queues().deadLetters("unroutable", 9)).hasSize(1);
    }

    @Test
    void theLastStageRefusesASignalThatItLacks() {
        start(1);
        plan(
                "o",
                (next, number, given) -> {
                    next.await(PAID, ofDays(1));
                    return next.last();
                });

        assertRefused(
                ErrorCode.CONFLICT,
                "its signals are [paid]",
                () -> mpreg().rpc().signal("o", "payed", "17"));
    }

    @Test
    void theDeadlineAndTheEndsTargetStay() {
        start(1);
        planner = subscription(9);
        mpreg().queues().create(QueueSpec.named("ends"));
        Flow flow =
                define("s")
                        .deadline(cluster.now().plus(Duration.ofHours(60)))
                        .onEnd(EndTarget.queue("ends"));
        flow.then(work::plan, 1, "");
        flow.start();
        pass(ofDays(4));

        assertThat(calls).containsExactly("charge 1", "charge 2", "charge 3");
        assertThat(report("s").cause()).contains(StopCause.EXPIRED);
        assertThat(mpreg().queues().info("ends").orElseThrow().stats().sent()).isEqualTo(1);
    }

    @Test
    void aLoopWithoutAWaitIsHeldUntilAnOperatorDecides() {
        keys.put("mpreg.rpc.max-commands", "20");
        start(1);
        plan(
                "l",
                (next, number, given) -> {
                    calls.add("turn");
                    next.sleepUntil(Instant.EPOCH);
                    return next.repeat(work::plan, number + 1, given);
                });
        restart();

        assertThat(calls).hasSize(19);
        assertThat(report("l").trouble().orElseThrow())
                .contains("MPREG-1429", "20 stages in a row without a wait");
        assertThat(alerts("workflow_stuck")).hasSize(1);

        assertThat(mpreg().rpc().retry("l")).isTrue();
        pass(ofSeconds(2));
        assertThat(calls).hasSize(39);
        mpreg().rpc().cancel("l");
        pass(ofSeconds(2));
        assertThat(state("l")).isEqualTo(WorkflowState.CANCELLED);
    }

    @Test
    void aLoopThatWaitsNowAndThenIsNotHeld() {
        keys.put("mpreg.rpc.max-commands", "20");
        start(1);
        plan(
                "l",
                (next, number, given) -> {
                    if (number % 15 == 0) {
                        next.sleep(ofSeconds(1));
                    }
                    return number == 100 ? Stage.END : next.repeat(work::plan, number + 1, given);
                });
        pass(ofSeconds(10));

        assertThat(state("l")).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void theTrailHasTheLatestStagesWhileItRunsAndAfterItsEnd() {
        start(1);
        plan("s", subscription(14));
        pass(ofDays(12));
        restart();

        WorkflowStages open = stages("s");
        assertThat(open.present().number()).isEqualTo(14);
        assertThat(open.present().round()).isEqualTo(13);
        assertThat(open.present().steps()).containsExactly("s14-make", "s14-sleep", "s14-plan");
        assertThat(open.trail())
                .extracting(WorkflowStages.Summary::number)
                .containsExactly(4, 5, 6, 7, 8, 9, 10, 11, 12, 13);
        assertThat(report("s").status().steps()).hasSize(3);

        pass(ofDays(2));
        restart();
        assertThat(state("s")).isEqualTo(WorkflowState.SUCCEEDED);
        assertThat(stages("s").trail().getLast()).isEqualTo(open.present());
        assertThat(mpreg().workflows().stages("other")).isEmpty();
    }

    @Test
    void aPlanningStepTakesAnEditButNoSkipAndNoPlan() {
        start(1);
        plan(
                "s",
                (next, number, given) -> {
                    if (given.equals("bad")) {
                        throw new IllegalStateException();
                    }
                    calls.add("planned " + given);
                    return number == 2 ? Stage.END : next.repeat(work::plan, 2, "bad");
                });

        pass(ofMinutes(6));
        assertThat(report("s").remedy().orElseThrow())
                .contains("retry it")
                .doesNotContain("verdict");
        assertRefused(
                ErrorCode.CONFLICT,
                "it plans the next stage",
                () -> mpreg().rpc().skip("s", "s2-plan"));
        for (Object value : Arrays.asList(null, Map.of("commands", List.of()))) {
            assertRefused(
                    ErrorCode.CONFLICT,
                    "which no verdict can",
                    () -> mpreg().rpc().decide("s", Decision.done("s2-plan", value)));
        }
        assertThat(
                        mpreg().rpc()
                                .decideAll(
                                        WorkflowQuery.all().kind("process"),
                                        Decision.argument("latest:plan", 1, "good"))
                                .done())
                .isEqualTo(1);
        pass(ofSeconds(2));

        assertThat(calls).containsExactly("planned ", "planned good");
        assertThat(state("s")).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void aVerdictOnThePlanningStepOfAStoppedWorkflowIsNoSuccess() {
        start(1);
        planner =
                (next, number, given) -> {
                    throw new IllegalStateException();
                };
        Flow flow = define("o");
        undoable(flow, "reserve");
        flow.then(work::plan, 1, "");
        flow.start();
        pass(ofSeconds(2));
        mpreg().rpc().cancel("o");
        pass(ofSeconds(2));
        assertThat(report("o").awaitsVerdict()).containsExactly("plan");
        assertRefused(
                ErrorCode.CONFLICT,
                "it has stopped",
                () -> mpreg().workflows().signal("o", PAID, "late"));

        mpreg().rpc().decide("o", Decision.done("plan", null));
        pass(ofSeconds(2));

        assertThat(state("o")).isEqualTo(WorkflowState.CANCELLED);
        assertThat(calls).containsExactly("reserve", "-reserve");
    }

    @Test
    void aVerdictOnTheLatestStepOfANameCanBeRepeatedAfterTheEnd() {
        start(1);
        before =
                what -> {
                    if (what.equals("b")) {
                        throw new IllegalStateException();
                    }
                };
        plan(
                "o",
                (next, number, given) -> {
                    next.call(work::make, number == 1 ? "a" : "b");
                    return number == 1 ? next.then(work::plan, 2, given) : next.last();
                });

        for (int time = 0; time < 2; time++) {
            assertThat(mpreg().rpc().decide("o", Decision.done("latest:make", "by hand"))).isTrue();
            pass(ofSeconds(2));
        }

        assertThat(result("o").result("s3-make").as(String.class)).isEqualTo("by hand");
    }

    @Test
    void anEditOfACompensationOutlastsLaterStages() {
        start(1);
        plan(
                "o",
                (next, number, given) -> {
                    undoable(next, number < 3 ? "hold " + number : "no stock");
                    next.sleep(ofDays(1));
                    return next.then(work::plan, number + 1, given);
                });
        mpreg().rpc().decide("o", Decision.arguments("s2-make", "edited").forCompensation());
        pass(ofDays(1));
        restart();
        pass(ofDays(1));

        assertThat(calls).containsExactly("hold 1", "hold 2", "-hold 2", "-edited");
    }

    @Test
    void aPlanningStepHasTheRuleOfItsStage() {
        start(1);
        plan(
                "o",
                (next, number, given) -> {
                    if (number == 1) {
                        return next.then(work::plan, 2, given)
                                .retry(Retry.attempts(2).backoff(ofSeconds(1)));
                    }
                    calls.add("try");
                    throw new IllegalStateException();
                });
        pass(ofMinutes(10));

        assertThat(calls).containsExactly("try", "try");
    }

    @Test
    void aWorkflowMovesBetweenItsStages() {
        start(3);
        plan("s", subscription(3));
        pass(ofSeconds(30));
        String first = report("s").status().info().node();

        cluster.node(first).stop();
        cluster.skip(ofDays(1));
        pass(ofMinutes(1));

        assertThat(report("s").status().info().node()).isNotEqualTo(first);
        assertThat(calls).containsExactly("charge 1", "charge 2");
        assertThat(stages("s").trail()).hasSize(2);
    }
}
