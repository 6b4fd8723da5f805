package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Parent;
import io.mpreg.engine.rpc.history.StepState;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.wire.text.LogText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The stop of one workflow by a failure, a cancellation or its deadline. From then on no step
 * starts, and those in doubt are settled. Not thread-safe.
 */
final class Stopping {

    private final WorkflowHandle resident;

    private final History history;
    private final Waits waits;
    private final FactWriter writer;
    private final Calls calls;
    private final Starts starts;
    private final UnrecordedSteps unrecorded;

    /** The write of the stop; null unless this activation has begun it. */
    private @Nullable CompletableFuture<Boolean> write;

    Stopping(
            WorkflowHandle resident,
            History history,
            Waits waits,
            FactWriter writer,
            Calls calls,
            Starts starts,
            UnrecordedSteps unrecorded) {
        this.unrecorded = unrecorded;
        this.starts = starts;

        this.resident = resident;

        this.history = history;
        this.waits = waits;
        this.writer = writer;
        this.calls = calls;
    }

    boolean hasBegun() {
        return write != null || history.stop() != null;
    }

    boolean isBeingStored() {
        return write != null && history.stop() == null;
    }

    /** Returns whether a command that does not run now may have had its effect. */
    boolean isInDoubt(CommandPlan command) {
        if (!History.mayHaveEffect(command)) {
            return false;
        }
        Fact.Pause pause = history.pause(command.index());
        long gapUntil = Math.max(resident.uncertainUntil, history.starts.gapUntil());
        return starts.isInherited(command.index())
                || (hasBegun() && unrecorded.includes(command))
                || (pause == null
                        ? waits.startAt(command) <= gapUntil
                        : pause.doubt() || pause.until() <= gapUntil);
    }

    /** Returns whether a stop leaves a command open: one in doubt, or a wait before such ones. */
    boolean leavesOpen(CommandPlan command) {
        return isInDoubt(command) || isUnrecorded(command);
    }

    private boolean isUnrecorded(CommandPlan command) {
        return (History.mayHaveEffect(command)
                        || command.command().function().equals(WorkflowFunctions.VALUE))
                && unrecorded.includes(command);
    }

    /** Returns the state from which a call is tried. */
    StepState stateOf(CommandPlan call) {
        if (!history.isCommand(call.index())) {
            return StepState.UNDOING;
        }
        if (!isInDoubt(call)) {
            return StepState.OPEN;
        }
        if (history.hold(call.index()) == Fact.Hold.ANSWER) {
            return StepState.AWAITED;
        }
        if (!hasBegun()) {
            return StepState.IN_DOUBT;
        }
        // A step that perhaps nobody has begun must not run after the stop.
        if (history.isUndoable(call.index()) && (call.isBuiltIn() || !unrecorded.includes(call))) {
            return StepState.SETTLING;
        }
        return history.onPurpose ? StepState.INQUIRED : StepState.AWAITED;
    }

    /** Stops the request if it has to, and else returns the time at which it will have to. */
    long beginIfDue(long now) {
        if (hasBegun()) {
            return Waits.NEVER;
        }
        Fact.Outcome failed = history.firstFailure();
        long deadline = waits.deadline();
        if (failed != null && history.mustStop()) {
            var unused =
                    begin(
                            Optional.of(history.graph.commands().get(failed.call()).name()),
                            failed.error().orElseThrow(),
                            now);
        } else if (history.parent().filter(Parent::stopped).isPresent()) {
            var unused = undoForParent(now);
        } else if (deadline <= now) {
            var unused =
                    begin(
                            ErrorCode.CALL_TIMED_OUT,
                            "the workflow's deadline, "
                                    + Instant.ofEpochMilli(deadline)
                                    + ", has passed",
                            now);
        }
        return hasBegun() ? Waits.NEVER : deadline;
    }

    /** Stops the request, and yields true once that is stored; false if all commands have ended. */
    CompletableFuture<Boolean> cancel(long now) {
        Optional<Parent> parent = history.awaitedParent().filter(any -> !hasBegun());
        if (parent.isPresent()) {
            // The parent may have gone on already, and would succeed with a child that is undone.
            throw MpregException.of(
                    ErrorCode.CONFLICT,
                    "workflow '"
                            + LogText.of(resident.id)
                            + "' has done its steps, and only its parent '"
                            + LogText.of(parent.get().id())
                            + "' can undo them; cancel that",
                    Map.of("requestId", resident.id));
        }
        return cancel("the workflow was cancelled", now);
    }

    /** Works like {@link #cancel} for a child whose parent has stopped. */
    CompletableFuture<Boolean> undoForParent(long now) {
        return cancel(
                "its parent '"
                        + LogText.of(history.parent().map(Parent::id).orElse(""))
                        + "' has stopped",
                now);
    }

    private CompletableFuture<Boolean> cancel(String reason, long now) {
        if (history.stop() != null) {
            return CompletableFuture.completedFuture(true);
        }
        if (write != null) {
            return write;
        }
        return history.isComplete()
                ? CompletableFuture.completedFuture(false)
                : begin(ErrorCode.CANCELLED, reason, now);
    }

    private CompletableFuture<Boolean> begin(ErrorCode code, String message, long now) {
        return begin(Optional.empty(), new CommandOutcome.Error(code.id(), message), now);
    }

    /**
     * Stores the stop. An older edition cancels the running steps that have no compensation.
     *
     * @param cause the command that has failed
     */
    CompletableFuture<Boolean> begin(Optional<String> cause, CommandOutcome.Error error, long now) {
        resident.stoppedHere = true;
        calls.dropSearching();
        List<Integer> unsettled = new ArrayList<>();
        List<Integer> interrupted = new ArrayList<>();
        for (CommandPlan command : history.graph.commands()) {
            int index = command.index();
            if (history.outcome(index) != null) {
                continue;
            }
            boolean mayHaveRun = calls.isRunning(index) || isInDoubt(command);
            boolean settled = history.onPurpose || history.isUndoable(index);
            if ((settled || history.awaitsLateValue(command))
                    && (mayHaveRun || writer.concerns(index) || isUnrecorded(command))) {
                unsettled.add(index);
            }
            if (!settled && mayHaveRun) {
                interrupted.add(index);
            }
            if (!settled && calls.isRunning(index)) {
                calls.interrupt(index, error.message());
            }
        }
        write = writer.decide(new Fact.Stop(now, cause, error, unsettled, interrupted));
        return write;
    }
}
