package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.StepState;
import io.mpreg.engine.rpc.history.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;

/**
 * An operator's decisions about one workflow at one moment. Each future completes when its decision
 * is stored. Not thread-safe.
 *
 * @param busy tells the calls that run, or whose end is being stored
 */
record Decisions(
        WorkflowHandle resident,
        History history,
        Waits waits,
        FactWriter writer,
        Stopping stopping,
        IntPredicate busy,
        long now) {

    /** Stops the request. Yields false if it is too late. */
    CompletableFuture<Boolean> cancel() {
        return writer.underWay(Fact.End.class).findAny().isPresent()
                ? CompletableFuture.completedFuture(false)
                : stopping.cancel(now);
    }

    /** Ends all pauses. Yields false if there are none. */
    CompletableFuture<Boolean> retry() {
        List<CompletableFuture<Boolean>> writes = new ArrayList<>();
        resident.retryAt = 0;
        for (int call = 0; call < history.graph.calls(); call++) {
            Fact.Pause pause = history.pause(call);
            if (pause != null && history.outcome(call) == null && !busy.test(call)) {
                writes.add(
                        pause.obstacle()
                                ? CompletableFuture.completedFuture(true)
                                : writer.decide(pause.ended(now)));
            }
        }
        return Futures.allOf(writes).thenApply(stored -> !writes.isEmpty());
    }

    /** Goes on without the call of a command, or without its compensation. It may be repeated. */
    CompletableFuture<Boolean> skip(String name) {
        CommandPlan plan = callToSkip(name);
        Fact.Outcome outcome = history.outcome(plan.index());
        if (outcome != null && outcome.decided()) {
            return CompletableFuture.completedFuture(true);
        }
        if (outcome != null) {
            throw conflict(name, "it has ended");
        }
        if (busy.test(plan.index()) || stopping.isBeingStored()) {
            throw conflict(name, "it runs; try again when that try has ended");
        }
        if (!waits.isReached(plan)) {
            throw conflict(name, "it follows commands that have not ended");
        }
        boolean stopped = stopping.hasBegun();
        if (plan.command().compensation().isPresent()
                && stopping.stateOf(plan) == StepState.IN_DOUBT) {
            // A new owner's doubt has no record yet, and keeps the workflow from ending as undone.
            var unused =
                    writer.write(
                            new Fact.Pause(
                                    plan.index(),
                                    now,
                                    true,
                                    true,
                                    new CommandOutcome.Error(
                                            ErrorCode.PROVIDER_UNREACHABLE.id(), "it may have run"),
                                    history.tries(plan.index())),
                            Payload.NULL);
        }
        return writer.decide(
                new Fact.Outcome(
                        plan.index(),
                        now,
                        stopped ? CommandStatus.SKIPPED : CommandStatus.SUCCEEDED,
                        Optional.ofNullable(history.pause(plan.index()))
                                .filter(any -> stopped)
                                .map(Fact.Pause::error),
                        Optional.empty(),
                        false,
                        true,
                        history.tries(plan.index())));
    }

    private CommandPlan callToSkip(String name) {
        Integer command = history.graph.indexes().get(name);
        if (command == null) {
            throw MpregRequestException.notFound("command", name);
        }
        CommandPlan undo = history.graph.compensations().get(command);
        return undo != null
                        && (history.needsUndoing(command) || history.outcome(undo.index()) != null)
                ? undo
                : history.graph.commands().get(command);
    }

    private MpregException conflict(String command, String reason) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "command '" + command + "' cannot be skipped: " + reason,
                Map.of("requestId", resident.id, "command", command));
    }
}
