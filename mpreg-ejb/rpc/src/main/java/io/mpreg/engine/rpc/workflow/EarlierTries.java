package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.StepState;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.provider.LateValues;
import io.mpreg.engine.rpc.provider.StepQuery;
import io.mpreg.engine.rpc.run.OpenRequest;
import io.mpreg.engine.rpc.run.TryEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The search for a try that may still run, or has returned after its workflow stopped waiting for
 * it. It asks the whole cluster, so a healthy step makes none.
 */
record EarlierTries(
        WorkflowHandle resident,
        StoredCall call,
        History history,
        CompletableFuture<WorkflowPeers> peers) {

    /** Returns the calls of which no try may run when a call is tried from a state. */
    List<CommandPlan> toAwait(CommandPlan plan, StepState from) {
        if (from == StepState.OPEN) {
            return List.of();
        }
        if (from != StepState.UNDOING) {
            return (history.onPurpose ? !hasAnswered(plan) : from != StepState.IN_DOUBT)
                    ? List.of(plan)
                    : List.of();
        }
        List<CommandPlan> late = new ArrayList<>(2);
        CommandPlan step = history.graph.commandOf(plan);
        if (gapUntil() > 0
                || history.pause(step.index()) != null
                || Objects.requireNonNull(history.outcome(step.index())).tries().attempts() > 1) {
            late.add(step);
        }
        if (history.onPurpose
                && (history.pause(plan.index()) == null
                        ? mayHaveBegunUndoing()
                        : !hasAnswered(plan))) {
            late.add(plan);
        }
        return late;
    }

    private boolean mayHaveBegunUndoing() {
        return !resident.submittedHere && !(resident.stoppedHere && gapUntil() == 0);
    }

    private long gapUntil() {
        return Math.max(resident.uncertainUntil, history.starts.gapUntil());
    }

    /* Each try has waited for those before it, so none runs if the function has failed in the last. */
    private boolean hasAnswered(CommandPlan plan) {
        Fact.Pause pause = history.pause(plan.index());
        return pause != null
                && !pause.obstacle()
                && pause.until() > gapUntil()
                && pause.error().code().equals(ErrorCode.EXECUTION_FAILED.id());
    }

    /**
     * Yields an obstacle if one of some calls may still run, or the late value of the call that is
     * to be tried; empty if its try may begin. The future never fails.
     */
    CompletableFuture<Optional<TryEnd>> search(
            CommandPlan plan, List<CommandPlan> awaited, Duration timeout) {
        int attempts = history.tries(plan.index()).attempts();
        CompletableFuture<Optional<TryEnd>> found =
                CompletableFuture.completedFuture(Optional.empty());
        for (CommandPlan one : awaited) {
            StepQuery query =
                    new StepQuery(
                            resident.id,
                            one.name(),
                            one.command().function(),
                            call.caller().principal(),
                            timeout);
            found =
                    orElse(
                            found,
                            all ->
                                    all.stillRuns(query)
                                            .thenApply(
                                                    node ->
                                                            node.map(
                                                                    id ->
                                                                            stillRuns(
                                                                                    " at node '"
                                                                                            + id
                                                                                            + "'",
                                                                                    attempts))));
            if (one.index() == plan.index()) {
                found =
                        orElse(
                                found,
                                all ->
                                        all.lateValue(
                                                        LateValues.key(
                                                                query.principal(),
                                                                call.run(),
                                                                query.key()))
                                                .thenApply(
                                                        late ->
                                                                late.map(
                                                                        value ->
                                                                                returned(
                                                                                        value,
                                                                                        attempts))));
            }
        }
        return found.exceptionally(
                failure ->
                        Optional.of(
                                stillRuns(
                                        ": " + OpenRequest.failure(failure).getMessage(),
                                        attempts)));
    }

    private CompletableFuture<Optional<TryEnd>> orElse(
            CompletableFuture<Optional<TryEnd>> first,
            Function<WorkflowPeers, CompletableFuture<Optional<TryEnd>>> next) {
        return first.thenCompose(end -> end.isPresent() ? first : peers.thenCompose(next));
    }

    private static TryEnd returned(LateValues.Found late, int attempts) {
        return new TryEnd(
                new CommandEnd.Succeeded(late.value()),
                late.node(),
                Math.max(1, attempts),
                0,
                false,
                Optional.empty(),
                0,
                Optional.empty());
    }

    private static TryEnd stillRuns(String detail, int attempts) {
        return TryEnd.of(
                new CommandEnd.Failed(
                        ErrorCode.PROVIDER_UNREACHABLE,
                        "an earlier try of the step may still run" + detail),
                attempts);
    }
}
