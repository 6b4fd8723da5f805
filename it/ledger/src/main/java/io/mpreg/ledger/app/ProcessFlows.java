package io.mpreg.ledger.app;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.workflow.EndTarget;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Input;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.Step;
import io.mpreg.ledger.app.ProcessStage.Task;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The translation of a stage's shape into the steps of a flow. */
@ApplicationScoped
public class ProcessFlows {

    @Inject MpregClient mpreg;
    @Inject @MpregService ProcessSteps steps;

    /** Returns a process that has yet to be started. */
    public Flow define(long process) {
        Flow flow = mpreg.workflows().define("process", ProcessStage.workflow(process));
        flow.onEnd(EndTarget.queue(ProcessDesk.ENDS));
        add(flow, ProcessStage.first(process));
        return flow;
    }

    /** Adds the steps of a stage, and returns its end if that is a planning step. */
    public Optional<Stage> add(Flow flow, ProcessStage stage) {
        List<Step<?>> before = List.of();
        List<Step<Integer>> results = List.of();
        for (List<Task> layer : stage.layers()) {
            List<Step<?>> added = new ArrayList<>();
            List<Step<Integer>> valued = new ArrayList<>();
            for (Task task : layer) {
                Step<?> step =
                        switch (task.action()) {
                            case SLEEP -> flow.sleep(Duration.ofMillis(task.detail()));
                            case CHILD -> flow.child(define(task.detail()));
                            default -> {
                                valued.add(withValue(flow, task, results));
                                yield valued.getLast();
                            }
                        };
                if (task.hasUndo()) {
                    step.undo(steps::reverse, task);
                }
                // A join follows its paths through either.
                added.add(
                        task.action() == ProcessStage.Action.JOIN
                                ? step
                                : step.after(before.toArray(Step<?>[]::new)));
            }
            before = added;
            results = valued;
        }
        if (stage.link() == ProcessStage.Link.LAST) {
            return Optional.empty();
        }
        boolean endsWithWait =
                stage.waits() && stage.tasks().getLast().action() == ProcessStage.Action.WAIT;
        Input<Integer> signal = endsWithWait ? results.getFirst() : Input.of(0);
        long process = stage.process();
        return Optional.of(
                stage.link() == ProcessStage.Link.THEN
                        ? flow.then(
                                steps::plan, process, stage.number(), stage.planRefuses(), signal)
                        : flow.repeat(
                                steps::plan, process, stage.number(), stage.planRefuses(), signal));
    }

    private Step<Integer> withValue(Flow flow, Task task, List<Step<Integer>> before) {
        return switch (task.action()) {
            case WRITE -> flow.call(steps::write, task);
            case WRITE_DECLARED -> flow.call(steps::note, task, task.slot());
            case SUM -> flow.call(steps::sum, task, flow.all(before));
            case CHOOSE -> flow.call(steps::choose, task);
            case PATH ->
                    flow.call(steps::note, task, task.slot())
                            .when(before.getFirst(), (int) task.detail());
            case JOIN -> {
                Step<Integer> either = flow.either(before.getFirst(), before.getLast());
                yield flow.call(steps::note, task, either);
            }
            case TAKE -> flow.call(steps::note, task, before.getFirst());
            case WAIT -> await(flow, task);
            case SLEEP, CHILD -> throw new IllegalArgumentException(task + " has no value");
        };
    }

    /* Half of the signals also come by a queue, so that a process goes on while nobody attends it. */
    private Step<Integer> await(Flow flow, Task task) {
        if (task.slot() % 2 == 0) {
            mpreg.queues()
                    .send(
                            ProcessDesk.SIGNALS,
                            QueueMessage.of(task).delay(Duration.ofMillis(100L * task.slot())));
        }
        return flow.await(ProcessDesk.GO, Duration.ofDays(7));
    }
}
