package example;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Decision;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.Step;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A parent and its children, which fail, are cancelled and are undone together. */
class ChildrenTest extends StageFixture {

    /**
     * Returns a child that makes a thing. One whose name begins with "slow" then waits for a day.
     */
    private Flow line(String what) {
        Flow child = mpreg().workflows().define("line", what);
        undoable(child, what);
        if (what.startsWith("slow")) {
            child.sleep(ofDays(1));
        }
        if (what.startsWith("late")) {
            child.sleep(ofMinutes(1));
            child.call(work::make, "no stock");
        }
        return child;
    }

    /** Starts a parent with a child for each line, and then a sleep of two days and a step. */
    private void order(String last, String... lines) {
        plan(
                "p",
                (next, number, given) -> {
                    if (number == 1) {
                        undoable(next, "own");
                        Step<?> first = next.sleep(Duration.ZERO);
                        Stream.of(lines).forEach(what -> next.child(line(what)).after(first));
                        return next.then(work::plan, 2, given);
                    }
                    next.sleep(ofDays(2));
                    next.call(work::make, last);
                    return next.last();
                });
    }

    private List<WorkflowState> states(String... ids) {
        return Stream.of(ids).map(this::state).toList();
    }

    @Test
    void childrenSucceedWithTheirParent() {
        start(1);
        order("bill", "a", "b");
        assertThat(states("p", "a", "b")).containsOnly(WorkflowState.WAITING);
        assertThat(report("p").status().step("s2-line").call().state())
                .isEqualTo(WorkflowStatus.CallState.SUCCEEDED);
        assertThat(stages("p").children())
                .containsExactly(
                        new WorkflowStages.Child("s2-line", "a"),
                        new WorkflowStages.Child("s2-line-2", "b"));
        restart();

        pass(ofDays(2));

        assertThat(calls).containsExactlyInAnyOrder("own", "a", "b", "bill");
        assertThat(states("p", "a", "b")).containsOnly(WorkflowState.SUCCEEDED);
        assertThat(stages("a").parent()).contains("p");
        assertThat(result("a").results()).containsOnlyKeys("make");
        assertThat(alerts("workflow_stuck")).isEmpty();
    }

    @Test
    void aChildThatIsDeclinedUndoesItsParentAndItsSiblings() {
        start(1);
        order("bill", "done", "slow", "late");
        pass(ofMinutes(1));

        assertThat(calls)
                .containsExactlyInAnyOrder(
                        "own", "done", "slow", "late", "-late", "-slow", "-done", "-own")
                .endsWith("-own");
        assertThat(states("p", "late")).containsOnly(WorkflowState.COMPENSATED);
        assertThat(states("done", "slow")).containsOnly(WorkflowState.CANCELLED);
        assertThat(report("p").status().reason())
                .contains("its child 'late' has ended as COMPENSATED", "no stock");
        assertThat(report("slow").status().reason()).contains("its parent 'p' has stopped");
        assertThat(result("p").stepsUnknown()).isEmpty();
        assertThat(result("p").stepsDone()).containsExactly("plan");
        assertThat(alerts("step_unknown")).isEmpty();
    }

    @Test
    void aLaterRefusalUndoesChildrenThatAreDone() {
        start(1);
        order("no credit", "a", "b");
        restart();
        pass(ofDays(2));

        assertThat(calls)
                .containsExactlyInAnyOrder("own", "a", "b", "-a", "-b", "-own")
                .endsWith("-own");
        assertThat(states("p", "a", "b"))
                .containsExactly(
                        WorkflowState.COMPENSATED,
                        WorkflowState.CANCELLED,
                        WorkflowState.CANCELLED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aCancelledParentCancelsItsChildren(int nodes) {
        keys.put("mpreg.queue.replicas", nodes == 1 ? "1" : "auto");
        start(nodes);
        order("bill", "a", "slow");

        mpreg().rpc().cancel("p");
        pass(ofSeconds(3));

        assertThat(calls)
                .containsExactlyInAnyOrder("own", "a", "slow", "-a", "-slow", "-own")
                .endsWith("-own");
        assertThat(states("p", "a", "slow")).containsOnly(WorkflowState.CANCELLED);
    }

    @Test
    void aCancelledChildStopsItsParentUnlessItIsDone() {
        start(1);
        order("bill", "a", "slow");

        assertRefused(
                ErrorCode.CONFLICT,
                "only its parent 'p' can undo them",
                () -> mpreg().rpc().cancel("a"));
        assertThat(mpreg().rpc().cancel("slow")).isTrue();
        pass(ofSeconds(3));

        assertThat(states("p", "a", "slow"))
                .containsExactly(
                        WorkflowState.COMPENSATED,
                        WorkflowState.CANCELLED,
                        WorkflowState.CANCELLED);
    }

    @Test
    void theDeadlineOfAChildEndsWithItsSteps() {
        start(1);
        Flow parent = define("p");
        parent.child(line("a").deadline(cluster.now().plus(ofDays(1))));
        parent.sleep(ofDays(2));
        parent.start();
        pass(ofDays(2).plusMinutes(1));

        assertThat(calls).containsExactly("a");
        assertThat(states("p", "a")).containsOnly(WorkflowState.SUCCEEDED);
    }

    @Test
    void aChildWithNothingToUndoEndsAtOnceAndStaysDone() {
        start(1);
        Flow child = define("c");
        child.call(work::make, "letter");
        Flow parent = define("p");
        parent.child(child);
        parent.sleep(ofDays(3));
        parent.call(work::make, "no credit");
        parent.start();
        pass(ofSeconds(2));
        assertThat(state("c")).isEqualTo(WorkflowState.SUCCEEDED);

        pass(ofDays(3));

        assertThat(calls).containsExactly("letter");
        assertThat(result("p").state()).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(result("p").stepsDone()).containsExactly("process");
    }

    @Test
    void theChildrenOfARoundAreFinalWithIt() {
        start(1);
        plan(
                "p",
                (next, number, given) -> {
                    next.child(line("month " + number));
                    next.sleep(ofDays(30));
                    return next.repeat(work::plan, number + 1, given);
                });
        assertThat(state("month 1")).isEqualTo(WorkflowState.SUCCEEDED);

        mpreg().rpc().cancel("p");
        pass(ofSeconds(3));

        assertThat(calls).containsExactly("month 1");
        assertThat(state("p")).isEqualTo(WorkflowState.CANCELLED);
    }

    @Test
    void aChildWithStagesAndChildrenOfItsOwnIsUndoneWhole() {
        start(1);
        plan(
                "p",
                (next, number, given) ->
                        switch (number) {
                            case 1 -> {
                                Flow child = define("c");
                                child.then(work::plan, 2, given);
                                next.child(child);
                                next.sleep(ofMinutes(5));
                                next.call(work::make, "no credit");
                                yield next.last();
                            }
                            case 2 -> {
                                undoable(next, "of child");
                                next.child(line("of grandchild"));
                                yield next.then(work::plan, 3, given);
                            }
                            default -> Stage.END;
                        });
        restart();
        pass(ofMinutes(5));

        assertThat(calls)
                .containsExactly("of child", "of grandchild", "-of grandchild", "-of child");
        assertThat(states("p", "c", "of grandchild"))
                .containsExactly(
                        WorkflowState.COMPENSATED,
                        WorkflowState.CANCELLED,
                        WorkflowState.CANCELLED);
    }

    @Test
    void anIdThatIsTakenFailsTheParentAndLeavesThatWorkflowAlone() {
        start(1);
        line("slow").start();
        order("bill", "slow");

        assertThat(state("p")).isEqualTo(WorkflowState.COMPENSATED);
        assertThat(report("p").status().reason())
                .contains("MPREG-1409", "another workflow has the id 'slow'");
        assertThat(state("slow")).isEqualTo(WorkflowState.WAITING);
    }

    @Test
    void aParentFailsIfAnOperatorGivesUpUndoingItsChild() {
        start(1);
        before =
                what -> {
                    if (what.equals("-slow")) {
                        throw new IllegalStateException();
                    }
                };
        order("bill", "slow");
        mpreg().rpc().cancel("p");
        pass(ofMinutes(2));
        assertThat(states("p", "slow")).containsOnly(WorkflowState.COMPENSATING);

        mpreg().rpc().skip("slow", "make");
        pass(ofSeconds(3));

        assertThat(states("p", "slow")).containsOnly(WorkflowState.FAILED);
        assertThat(result("p").stepsUnknown()).containsExactly("s2-line");
    }

    @Test
    void aChildWhoseStepIsSkippedStaysDoneAndItsParentDoesNotCountAsUndone() {
        start(1);
        order("no money", "slow");

        mpreg().rpc().skip("p", "s2-line");
        pass(ofDays(2).plusMinutes(1));

        assertThat(calls).containsExactly("own", "slow", "-own");
        assertThat(states("p", "slow"))
                .containsExactly(WorkflowState.FAILED, WorkflowState.SUCCEEDED);
        assertThat(result("p").stepsUnknown()).containsExactly("s2-line");
    }

    @Test
    void theStepOfAChildTakesNoVerdictAndNoEdit() {
        start(1);
        order("bill", "slow");

        for (Decision decision :
                List.of(
                        Decision.done("s2-line", null),
                        Decision.notDone("s2-line"),
                        Decision.argument("s2-line", 0, "other"))) {
            assertRefused(
                    ErrorCode.CONFLICT, "'s2-line'", () -> mpreg().rpc().decide("p", decision));
        }

        assertThat(states("p", "slow")).containsOnly(WorkflowState.WAITING);
    }

    @Test
    void aParentIsStuckIfAnOperatorHasEndedTheChildThatItMustUndo() {
        start(1);
        order("bill", "a");
        mpreg().rpc().skip("a", "await-parent");
        pass(ofSeconds(3));

        mpreg().rpc().cancel("p");
        pass(ofMinutes(2));

        assertThat(states("p", "a"))
                .containsExactly(WorkflowState.COMPENSATING, WorkflowState.SUCCEEDED);
        assertThat(report("p").trouble().orElseThrow())
                .contains("undo its remaining steps by hand");
    }

    @Test
    void aParentCanAwaitTheEndOfAChildThatAwaitsIt() {
        start(1);
        Flow parent = define("p");
        parent.child(line("a"));
        parent.run(work::takeState, parent.awaitEnd("a"));
        parent.start();
        pass(ofSeconds(3));

        assertThat(calls).containsExactly("a", "took SUCCEEDED");
    }

    @Test
    void aParentThatFillsTheLimitWithItsChildrenIsStuckAndCanBeCancelled() {
        keys.put("mpreg.rpc.durable-calls", "3");
        start(1);
        order("bill", "a", "b", "c", "d", "e");
        pass(ofMinutes(2));
        assertThat(report("p").trouble().orElseThrow()).contains("mpreg.rpc.durable-calls");

        mpreg().rpc().cancel("p");
        pass(ofMinutes(2));

        assertThat(state("p")).isEqualTo(WorkflowState.CANCELLED);
        assertThat(calls.stream().filter(call -> call.startsWith("-")).count() * 2)
                .isEqualTo(calls.size());
    }

    @Test
    void theStepOfAChildRefusesOptionsThatWouldNotAct() {
        start(1);
        Flow parent = define("p");
        Flow child = line("a");
        Step<Void> step = parent.child(child);

        assertRefused(ErrorCode.BAD_REQUEST, "timeout", () -> step.timeout(ofDays(1)));
        assertRefused(ErrorCode.BAD_REQUEST, "retry", () -> step.retry(Retry.attempts(2)));
        assertRefused(ErrorCode.BAD_REQUEST, "undo", () -> step.undo(work::unmake, "a"));
        assertRefused(ErrorCode.BAD_REQUEST, "a child already", child::start);
        assertRefused(ErrorCode.BAD_REQUEST, "a child already", () -> child.call(work::make, "b"));
        assertRefused(
                ErrorCode.BAD_GRAPH,
                "only the node calls it",
                () ->
                        mpreg().rpc()
                                .submit(
                                        RpcRequest.of(
                                                Command.of(
                                                        "undo",
                                                        "mpreg.workflow.undo-child",
                                                        "a"))));
        parent.discard();
    }
}
