package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Payload;
import io.mpreg.api.workflow.WorkflowInfo;
import io.mpreg.api.workflow.WorkflowReport;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Previews;
import io.mpreg.engine.rpc.history.StepArguments;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.history.WorkflowView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The descriptions of one open workflow, for operators and for the log. Not thread-safe. */
record Reports(
        WorkflowStore store,
        WorkflowHandle resident,
        LoadedCall call,
        History history,
        Waits waits,
        WorkflowView view,
        FactWriter writer,
        Arrivals arrivals) {

    /** Returns the reason why it needs an operator. */
    Optional<WorkflowView.Trouble> trouble(long now) {
        return writer.trouble()
                .map(
                        reason ->
                                new WorkflowView.Trouble(
                                        reason, "it goes on when the node can write again"))
                .or(() -> store.guard.trouble(resident).filter(any -> resident.stuck))
                .or(() -> view.trouble(now))
                .or(
                        () ->
                                arrivals.trouble(now)
                                        .map(
                                                reason ->
                                                        new WorkflowView.Trouble(
                                                                reason,
                                                                "you can also cancel the workflow, or send the signal if it waits for one")));
    }

    /** Returns the state of each step and compensation, for the log. */
    List<String> course() {
        return view.steps(store.now(resident)).stream()
                .map(
                        step ->
                                step.name()
                                        + " "
                                        + step.call().state()
                                        + step.compensation()
                                                .map(undo -> " (undo " + undo.state() + ")")
                                                .orElse(""))
                .toList();
    }

    WorkflowStages stages() {
        return view.stages();
    }

    /** Describes the request. */
    WorkflowReport report(WorkflowInfo info) {
        WorkflowStatus status =
                new WorkflowStatus(
                        info,
                        call.stored().correlationId(),
                        writer.trouble()
                                .or(
                                        () ->
                                                store.guard
                                                        .trouble(resident)
                                                        .map(WorkflowView.Trouble::text))
                                .or(() -> arrivals.trouble(store.now(resident)))
                                .orElseGet(view::reason),
                        Previews.withResults(view.steps(store.now(resident)), this::valueOf));
        Optional<WorkflowView.Trouble> trouble =
                resident.halt != null && info.stuck()
                        ? Optional.of(
                                new WorkflowView.Trouble(
                                        "its move to another node was interrupted",
                                        "start that node, or forget it and retry the workflow"))
                        : trouble(store.now(resident));
        return new WorkflowReport(
                status,
                view.cause(),
                view.cause().isPresent() ? history.staysDone() : List.of(),
                view.awaitsVerdict(),
                trouble.map(WorkflowView.Trouble::reason),
                trouble.map(WorkflowView.Trouble::remedy),
                new StepArguments(history, waits, store.services.ends().gate()).nextTries());
    }

    private Optional<Payload> valueOf(String step) {
        int index = Objects.requireNonNull(history.graph.indexes().get(step));
        return Optional.ofNullable(history.outcome(index))
                .filter(any -> history.hasValue(index))
                .map(any -> history.read(history.value(index)));
    }
}
