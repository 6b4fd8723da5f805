package example;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregServices;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.Step;
import io.mpreg.api.workflow.WorkflowState;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Plans that are refused before their step commits, so that mended code can go on. */
class BadPlansTest extends StageFixture {

    /** Starts a workflow with a bad plan, and expects that it goes on once the code is mended. */
    private void assertFault(Planner bad, String... texts) {
        plan(
                "o",
                (next, number, given) ->
                        number == 1
                                ? next.then(work::plan, 2, given)
                                : bad.plan(next, number, given));
        assertThat(error("o", "s2-plan")).contains(texts);
        assertThat(calls).isEmpty();

        planner =
                (next, number, given) -> {
                    next.call(work::make, "mended");
                    return next.last();
                };
        mpreg().rpc().retry("o");
        pass(ofSeconds(2));
        assertThat(calls).containsExactly("mended");
        assertThat(state("o")).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void aHundredThousandItems() {
        start(1);
        assertFault(
                (next, number, given) -> {
                    IntStream.range(0, 100_000)
                            .forEach(item -> next.call(work::make, "item").after());
                    return next.last();
                },
                "more than the 998 steps that are left in its round",
                "repeat");
    }

    @Test
    void aPlanThatIsTooLarge() {
        start(1);
        assertFault(
                (next, number, given) -> {
                    IntStream.range(0, 200)
                            .forEach(item -> next.call(work::make, "x".repeat(100_000)));
                    return next.last();
                },
                "bytes");
    }

    @Test
    void aCycle() {
        start(1);
        assertFault(
                (next, number, given) -> {
                    Step<String> first = next.call(work::make, "a");
                    first.after(next.call(work::make, "b"));
                    return next.last();
                },
                "it depends on itself");
    }

    @Test
    void aMethodThatWasRemoved() {
        start(1);
        Gone gone = MpregServices.proxy(mpreg(), Gone.class);
        cluster.nodes().getFirst().restartWith(Worker.class);
        pass(ofSeconds(30));
        assertFault(
                (next, number, given) -> {
                    next.run(gone::away, "a");
                    return next.last();
                },
                "function 'gone.away' was removed or renamed");
    }

    @Test
    void aMethodThatOnlyTheLatestInstanceLacksCanStillBePlanned() {
        start(2);
        Gone gone = MpregServices.proxy(mpreg(), Gone.class);
        cluster.nodes().getLast().restartWith(Worker.class);
        pass(ofSeconds(30));

        plan(
                "o",
                (next, number, given) -> {
                    next.run(gone::away, "a");
                    return next.last();
                });

        assertThat(calls).containsExactly("away a");
    }

    @Test
    void aPlannedMethodThatARolloutThenRemovesIsReportedAndRunsOnceItIsBack() {
        start(2);
        Gone gone = MpregServices.proxy(mpreg(), Gone.class);
        cluster.nodes().getLast().restartWith(Worker.class);
        pass(ofSeconds(30));
        plan(
                "o",
                (next, number, given) -> {
                    next.sleep(ofMinutes(2));
                    next.run(gone::away, "a");
                    return next.last();
                });

        cluster.nodes().getFirst().restartWith(Worker.class);
        pass(ofMinutes(1));
        assertThat(alerts("workflow_misfit")).singleElement().asString().contains("gone.away");
        pass(ofMinutes(1));
        assertThat(calls).isEmpty();

        cluster.nodes().getLast().restartWith(Worker.class, Leaving.class);
        pass(ofMinutes(1));
        assertThat(calls).containsExactly("away a");
        assertThat(state("o")).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void stepsThatAreNotReturned() {
        start(1);
        assertFault(
                (next, number, given) -> {
                    next.call(work::make, "forgotten");
                    return Stage.END;
                },
                "it has defined steps that it does not return");
    }

    @Test
    void aChildThatIsDefinedAndDropped() {
        start(1);
        assertFault(
                (next, number, given) -> {
                    define("c").call(work::make, "forgotten");
                    return next.last();
                },
                "it has defined workflow 'c' and dropped it; pass it to next.child");
    }

    @Test
    void noStage() {
        start(1);
        assertFault((next, number, given) -> null, "it has returned null; return Stage.END");
    }

    @Test
    void theStageOfAnotherWorkflow() {
        start(1);
        assertFault(
                (next, number, given) -> define("other").then(work::plan, 3, given),
                "does not come from workflows().next()");
    }

    @Test
    void aChildThatStartsItsParent() {
        start(1);
        plan(
                "p",
                (next, number, given) -> {
                    Flow child = define(number == 1 ? "c" : "p");
                    child.then(work::plan, 2, given);
                    next.child(child);
                    return next.last();
                });

        assertThat(error("c", "plan"))
                .contains("'p' is the id of this workflow or one of its parents");
        assertThat(state("p")).isEqualTo(WorkflowState.WAITING);
    }

    @Test
    void childrenOfChildrenWithoutAnEnd() {
        start(1);
        plan(
                "c0",
                (next, number, given) -> {
                    Flow child = define("c" + number);
                    child.then(work::plan, number + 1, given);
                    next.child(child);
                    return next.last();
                });
        pass(ofSeconds(10));

        assertThat(error("c9", "plan")).contains("at most 10 workflows");
    }

    @Test
    void twoChildrenWithOneId() {
        start(1);
        assertFault(
                (next, number, given) -> {
                    for (int i = 0; i < 2; i++) {
                        Flow child = define("c");
                        child.call(work::make, "line");
                        next.child(child);
                    }
                    return next.last();
                },
                "'c' is the id of another child");
    }

    @Test
    void aMethodThatNobodyHasEverProvidedRaisesAnAlert() {
        start(1);
        Unwritten unwritten = MpregServices.proxy(mpreg(), Unwritten.class);
        plan(
                "o",
                (next, number, given) -> {
                    next.run(unwritten::ship);
                    return next.last();
                });
        pass(ofMinutes(2));

        assertThat(alerts("workflow_stuck")).hasSize(1);
        assertThat(report("o").trouble().orElseThrow())
                .contains("nobody provides the function 'unwritten.ship'");
    }

    @MpregService("unwritten")
    public interface Unwritten {
        void ship();
    }

    @Test
    void aLaterStageRefusesWhatBelongsToItsWorkflow() {
        start(1);
        plan(
                "o",
                (next, number, given) -> {
                    assertRefused(
                            ErrorCode.BAD_REQUEST,
                            "a later stage is part of its workflow",
                            next::start);
                    assertRefused(
                            ErrorCode.BAD_REQUEST, "deadline", () -> next.deadline(Instant.MAX));
                    assertRefused(
                            ErrorCode.BAD_REQUEST, "onEnd", () -> next.onEnd(EndTarget.queue("q")));
                    Stage last = next.last();
                    assertRefused(
                            ErrorCode.BAD_REQUEST,
                            "the stage has ended",
                            () -> next.call(work::make, "late"));
                    assertRefused(
                            ErrorCode.BAD_REQUEST,
                            "no planning step",
                            () -> last.timeout(ofDays(1)));
                    return last;
                });

        assertThat(state("o")).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void aPlanningMethodIsNoOrdinaryStep() {
        start(1);
        Flow flow = define("o");

        assertRefused(
                ErrorCode.BAD_REQUEST,
                "add it with then or repeat",
                () -> flow.call(work::plan, 1, ""));
        assertRefused(ErrorCode.BAD_REQUEST, "workflows().next()", flow::last);
        assertRefused(
                ErrorCode.CONFLICT, "no planning step runs", () -> mpreg().workflows().next());
        flow.discard();
    }

    @Test
    void anOlderEditionHasNoStages() {
        keys.put("mpreg.client.compatibility", "0.4");
        keys.remove("mpreg.client.outbox");
        start(1);
        Flow flow = define("o");

        assertRefused(
                ErrorCode.BAD_REQUEST, "need edition 0.5", () -> flow.then(work::plan, 1, ""));
        flow.discard();
    }
}
