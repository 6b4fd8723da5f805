package example;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency.Operator;
import io.mpreg.api.rpc.Ref;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Step;
import io.mpreg.api.workflow.WorkflowState;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two paths of a workflow, and the step after them. */
class JoinedPathsTest extends StageFixture {

    private Flow twoPaths(String way, BiConsumer<Flow, List<Step<String>>> join) {
        Flow flow = define("o");
        Step<String> chosen = flow.call(work::make, way);
        join.accept(
                flow,
                List.of(
                        flow.call(work::make, "by van").when(chosen, "van"),
                        flow.call(work::make, "by ship").when(chosen, "ship")));
        return flow;
    }

    private void either(Flow flow, List<Step<String>> paths) {
        flow.run(work::take, flow.either(paths.get(0), paths.get(1)));
    }

    private void both(Flow flow, List<Step<String>> paths) {
        flow.run(work::takeAll, flow.all(paths));
    }

    @ParameterizedTest
    @ValueSource(strings = {"van", "ship"})
    void aStepTakesWhicheverRan(String way) {
        keys.put("mpreg.client.compatibility", "0.6");
        start(1);
        twoPaths(way, this::either).start();
        pass(ofSeconds(2));

        assertThat(calls).containsExactly(way, "by " + way, "took by " + way);
        assertThat(state("o")).isEqualTo(WorkflowState.SUCCEEDED);
    }

    @Test
    void theWorkflowIsStuckIfNeitherRan() {
        start(1);
        twoPaths("air", this::either).start();
        pass(ofSeconds(2));

        assertThat(calls).containsExactly("air");
        assertThat(report("o").trouble().orElseThrow())
                .contains("none of the steps [make-2, make-3] has run");
        assertThat(report("o").remedy())
                .contains("mend the cause, skip the step, or cancel the workflow");
    }

    @Test
    void aPlanningStepGetsNullForASkippedStep() {
        start(1);

        twoPaths("ship", (flow, paths) -> flow.then(work::endWith, flow.all(paths))).start();
        pass(ofSeconds(2));

        assertThat(calls).containsExactly("ship", "by ship", "took [null, by ship]");
    }

    @Test
    void editionSixRefusesAStepThatNeedsBoth() {
        keys.put("mpreg.client.compatibility", "0.6");
        start(1);

        assertRefused(
                ErrorCode.BAD_GRAPH,
                "step 'takeAll' can never run",
                twoPaths("van", this::both)::request);
        assertRefused(
                ErrorCode.BAD_GRAPH,
                "step 'join' can never run",
                () ->
                        mpreg().rpc()
                                .submit(
                                        RpcRequest.of(
                                                Command.of(
                                                        "join",
                                                        "work.take",
                                                        Ref.to("again"),
                                                        Ref.to("large")),
                                                Command.of("size", "work.make", "7"),
                                                Command.of("small", "work.make", "a")
                                                        .when(Ref.to("size"), Operator.LESS, 5),
                                                Command.of("again", "work.make", Ref.to("small")),
                                                Command.of("large", "work.make", "b")
                                                        .when(
                                                                Ref.to("size"),
                                                                Operator.GREATER,
                                                                5))));
    }

    @Test
    void anOlderEditionWarnsAndSkipsIt() {
        start(1);
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger("io.mpreg.api.spi.Advice");
        log.setFilter(line -> lines.add(line.getMessage()));
        try {
            twoPaths("van", this::both).start();
        } finally {
            log.setFilter(null);
        }
        pass(ofSeconds(2));

        assertThat(lines)
                .singleElement()
                .asString()
                .contains("step 'takeAll' can never run", "flow.either");
        assertThat(calls).containsExactly("van", "by van");
        assertThat(state("o")).isEqualTo(WorkflowState.SUCCEEDED);
    }
}
