package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.workflow.Decision;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.history.ArgumentEdits;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.LatestStep;
import io.mpreg.engine.rpc.history.StepEnd;
import io.mpreg.engine.rpc.history.StepState;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.wire.rpc.EncodedDecision;
import io.mpreg.wire.rpc.StepTry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * An operator's decisions about one workflow at one moment. Each future completes when its decision
 * is stored. Not thread-safe.
 *
 * @param rows yields the answer of a call's row in the application's database, and voids an absent
 *     one
 * @param busy tells the calls that run, or whose end is being stored
 */
record Decisions(
        WorkflowHandle resident,
        History history,
        Waits waits,
        FactWriter writer,
        Stopping stopping,
        Function<CommandPlan, CompletableFuture<CommandEnd>> rows,
        DecisionChecks checks,
        IntPredicate busy,
        long now) {

    /** Stops the request. Yields false if it is too late. */
    CompletableFuture<Boolean> cancel() {
        return writer.underWay(Fact.End.class).findAny().isPresent()
                ? CompletableFuture.completedFuture(false)
                : stopping.cancel(now);
    }

    /**
     * Stores a decision, which may be a repetition. Yields false if there is nothing to try now.
     */
    CompletableFuture<Boolean> take(EncodedDecision decision) {
        return switch (decision.kind()) {
            case TRY_NOW -> endPauses(history.paused().filter(busy.negate()).toArray());
            case EDIT -> edit(callOf(decision), decision);
            case DONE, NOT_DONE -> judge(callOf(decision), decision);
            case SKIP -> skip(callOf(decision), decision);
        };
    }

    private CompletableFuture<Boolean> endPauses(int... calls) {
        List<CompletableFuture<Boolean>> writes = new ArrayList<>();
        resident.retryAt = 0;
        for (int call : calls) {
            Fact.Pause pause = history.pause(call);
            if (FamilyNews.waits(history, call)) {
                resident.news().add(call);
            } else if (pause != null && !pause.obstacle()) {
                writes.add(writer.decide(pause.ended(now)));
            }
        }
        return Futures.allOf(writes).thenApply(stored -> calls.length > 0);
    }

    private CompletableFuture<Boolean> edit(CommandPlan plan, EncodedDecision edit) {
        checks.authorize(plan);
        ArgumentEdits earlier = history.edits(plan.index());
        ArgumentEdits edits = earlier.and(edit);
        if (edits.equals(earlier)
                && (history.outcome(plan.index()) != null || busy.test(plan.index()))
                && !writer.edits(plan.index())) {
            return CompletableFuture.completedFuture(true);
        }
        requireIdle(plan, edit);
        checks.checkArguments(plan, edits);
        return writer.decide(new Fact.Edit(plan.index(), now), edits.encode())
                .thenCombine(endPauses(plan.index()), Boolean::logicalAnd);
    }

    private CompletableFuture<Boolean> judge(CommandPlan plan, EncodedDecision verdict) {
        int call = plan.index();
        boolean done = verdict.kind() == Decision.Kind.DONE;
        if (done) {
            checks.authorize(plan);
        }
        Fact.Outcome outcome = history.outcome(call);
        if (outcome != null) {
            boolean returned = outcome.effect() && history.hasValue(call);
            StepEnd.of(
                            outcome.error(),
                            returned
                                    ? Optional.of(history.read(history.value(call)))
                                    : Optional.empty())
                    .confirm(resident.id, verdict);
            return CompletableFuture.completedFuture(true);
        }
        requireIdle(plan, verdict);
        if (history.pause(call) == null) {
            throw conflict(verdict, "it has not been tried; skip it, or cancel the workflow");
        }
        if (done && plan.plans()) {
            checkWithoutPlan(verdict);
        } else if (done) {
            checks.checkValue(plan, verdict.payload());
        }
        return settle(plan, verdict);
    }

    /* Without a plan the workflow would end as if it had succeeded, and only the application may make one. */
    private void checkWithoutPlan(EncodedDecision verdict) {
        if (!verdict.payload().equals(Payload.NULL) || !stopping.hasBegun()) {
            throw conflict(
                    verdict,
                    stopping.hasBegun()
                            ? "it is a planning step, so give no value"
                            : "it plans the next stage, which no verdict can; retry it, edit its arguments, say that it is not done, or cancel the workflow");
        }
    }

    /** Ends a call by a verdict or a skip, once its row has been asked. */
    private CompletableFuture<Boolean> settle(CommandPlan plan, EncodedDecision verdict) {
        int call = plan.index();
        // A step that no try has reached has no row.
        return plan.isBuiltIn()
                        || (history.isCommand(call)
                                && history.tries(call).attempts() == 0
                                && !stopping.isInDoubt(plan))
                ? store(call, verdict)
                : rows.apply(plan).thenCompose(row -> weigh(plan, verdict, row));
    }

    /** Stores a verdict, unless the row of its call tells another outcome, which then wins. */
    private CompletableFuture<Boolean> weigh(
            CommandPlan plan, EncodedDecision verdict, CommandEnd row) {
        int call = plan.index();
        requireIdle(plan, verdict);
        if (isBlank(row) || (lacksProvider(row) && !mayHideEffect(plan, verdict))) {
            return store(call, verdict);
        }
        StepEnd known = StepEnd.of(row.error(), row.value());
        if (!known.notDone() && !row.succeeded()) {
            if (verdict.kind() == Decision.Kind.SKIP && skipsUnread(row)) {
                return store(call, verdict);
            }
            throw conflict(
                    verdict,
                    "its provider cannot tell now whether a try has had an effect: "
                            + row.error().map(CommandOutcome.Error::message).orElse("")
                            + (lacksProvider(row)
                                    ? "; deploy its function, or skip the step"
                                    : "; try again, or skip the step once its function is undeployed"));
        }
        row.value().ifPresent(checks::checkSize);
        Fact.Outcome outcome =
                row.succeeded()
                        ? history.done(call, now)
                        : Fact.Outcome.of(call, now, row, history.tries(call));
        return writer.decide(outcome, row.value().orElse(Payload.NULL))
                .thenApply(
                        stored -> {
                            if (verdict.kind() == Decision.Kind.SKIP
                                    || !known.agreesWith(verdict)) {
                                throw conflict(
                                        verdict,
                                        "its provider has recorded "
                                                + (row.succeeded()
                                                        ? "its effect and its value"
                                                        : "a refusal")
                                                + ", and the workflow goes on with that");
                            }
                            return true;
                        });
    }

    /* Older editions can always skip, and a starter whom the function denies would never get its row. */
    private boolean skipsUnread(CommandEnd row) {
        return !history.onPurpose
                || (row instanceof CommandEnd.Failed failed
                        && failed.code() == ErrorCode.FORBIDDEN);
    }

    /** Returns whether a provider keeps no rows, or has only a void one. */
    private static boolean isBlank(CommandEnd row) {
        return row instanceof CommandEnd.Failed failed
                && (failed.type().isUnknown() || failed.type().is(StepTry.NOT_DONE));
    }

    private static boolean lacksProvider(CommandEnd row) {
        return row instanceof CommandEnd.Failed failed
                && failed.code() == ErrorCode.UNKNOWN_FUNCTION;
    }

    /* A function may be gone for good, so a verdict needs no provider. But a try in a frozen server could still commit after "not done", unless a provider has voided its row. */
    private boolean mayHideEffect(CommandPlan plan, EncodedDecision verdict) {
        return verdict.kind() == Decision.Kind.NOT_DONE && stopping.stateOf(plan).isInDoubt();
    }

    private CompletableFuture<Boolean> store(int call, EncodedDecision verdict) {
        if (verdict.kind() == Decision.Kind.SKIP) {
            return storeSkip(history.plan(call));
        }
        return writer.decide(
                verdict.kind() == Decision.Kind.DONE
                        ? history.done(call, now)
                        : history.notDone(call, now),
                verdict.payload());
    }

    /** Goes on without a call. */
    private CompletableFuture<Boolean> skip(CommandPlan plan, EncodedDecision skip) {
        Fact.Outcome outcome = history.outcome(plan.index());
        if (outcome != null && outcome.decided()) {
            return CompletableFuture.completedFuture(true);
        }
        requireIdle(plan, skip);
        if (plan.plans()) {
            throw conflict(
                    skip,
                    "it plans the next stage; retry it, edit its arguments, give a verdict, or cancel the workflow");
        }
        if (!waits.isReached(plan)) {
            throw conflict(skip, "it follows steps that have not ended");
        }
        checks.authorizeSkip(plan, waits);
        return settle(plan, skip);
    }

    private CompletableFuture<Boolean> storeSkip(CommandPlan plan) {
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

    private void requireIdle(CommandPlan plan, EncodedDecision decision) {
        if (history.outcome(plan.index()) != null || history.isComplete()) {
            throw conflict(decision, "it has ended");
        }
        if (busy.test(plan.index()) || stopping.isBeingStored()) {
            throw conflict(decision, "it runs; try again when that try has ended");
        }
    }

    private CommandPlan callOf(EncodedDecision decision) {
        Integer step = LatestStep.find(history.graph, decision.step()).orElse(null);
        if (step == null) {
            throw MpregException.of(
                    ErrorCode.NOT_FOUND,
                    "step '" + decision.step() + "' does not exist",
                    Map.of("kind", "command", "name", decision.step()));
        }
        CommandPlan undo = history.graph.compensations().get(step);
        if (decision.kind() == Decision.Kind.SKIP) {
            return undo != null
                            && (history.needsUndoing(step) || history.outcome(undo.index()) != null)
                    ? undo
                    : history.plan(step);
        }
        CommandPlan call = decision.compensation() ? undo : history.plan(step);
        if (call == null || call.isBuiltIn()) {
            throw conflict(
                    decision,
                    call == null
                            ? "the step has none"
                            : "the node runs it itself; it can be skipped");
        }
        return call;
    }

    private MpregException conflict(EncodedDecision decision, String reason) {
        return StepEnd.conflict(resident.id, decision, reason);
    }
}
