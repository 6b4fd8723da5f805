package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.engine.rpc.graph.StageRules;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Round;
import io.mpreg.engine.rpc.history.Verdicts;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.StepTry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The change from one stage of a workflow to the next. It is written while nothing else of the
 * workflow is under way. The activation then replaces the workflow by that of the new stage, and
 * questions wait for that one. Not thread-safe.
 */
final class Stages {

    /** The shortest time that counts as the wait of a loop. */
    private static final long WAIT_MS = 1_000;

    /** A plan that has passed its check, with the graph that it leads to. */
    private record Checked(Payload plan, List<Command> steps, LoadedCall next) {}

    private final WorkflowStore store;
    private final WorkflowHandle resident;
    private final LoadedCall call;
    private final History history;
    private final Waits waits;
    private final FactWriter writer;
    private final FunctionTurns turns;

    private @Nullable Checked checked;

    private boolean changing;

    private @Nullable LoadedCall stored;

    Stages(
            WorkflowStore store,
            WorkflowHandle resident,
            LoadedCall call,
            History history,
            Waits waits,
            FactWriter writer,
            FunctionTurns turns) {
        this.store = store;
        this.resident = resident;
        this.call = call;
        this.history = history;
        this.waits = waits;
        this.writer = writer;
        this.turns = turns;
    }

    /** Turns a try of a planning step into a fault, if its value is no plan that can run. */
    Verdicts.Tried checked(Verdicts.Tried tried) {
        CommandEnd end = tried.end().end();
        if (end instanceof CommandEnd.Failed failed
                && failed.type().equals(FailureType.UNSENDABLE_VALUE)) {
            return failed(tried, failed.code(), failed.message());
        }
        try {
            end.value().ifPresent(this::check);
            return tried;
        } catch (MpregException e) {
            return failed(tried, ErrorCode.BAD_GRAPH, "its plan is refused: " + e.getMessage());
        }
    }

    private static Verdicts.Tried failed(Verdicts.Tried tried, ErrorCode code, String message) {
        return tried.endingWith(new CommandEnd.Failed(code, message));
    }

    private Checked check(Payload plan) {
        if (checked != null && checked.plan.equals(plan)) {
            return checked;
        }
        CommandPlan step = call.graph().planningStep().orElseThrow();
        PlanLimits limits = PlanLimits.of(call, step, store);
        if (plan.size() > limits.maxBytes()) {
            throw MpregException.of(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "it has "
                            + plan.size()
                            + " bytes, and "
                            + limits.maxBytes()
                            + " are left in its round; see mpreg.journal.segment-size");
        }
        StepTry.Planning terms = limits.terms();
        List<Command> steps = StageRules.read(plan, terms);
        // The graph depends on no more of the fact than whether it begins a round.
        Round round =
                call.round()
                        .and(
                                new Fact.Stage(
                                        terms.stage(),
                                        history.done(step.index(), 0),
                                        0,
                                        Optional.of(call.round().past())
                                                .filter(any -> StagePlan.repeats(step.command()))),
                                steps,
                                plan.size());
        LoadedCall next = LoadedCall.of(call.first(), round, store.services);
        StageRules.checkPlan(
                store.services.host().settings(),
                next.graph(),
                next.graph().commands().subList(round.present().from(), round.present().to()),
                terms,
                next.caller());
        checked = new Checked(plan, steps, next);
        return checked;
    }

    /** Returns the pause that holds a planning step whose loop has long gone without a wait. */
    Optional<Fact.Pause> brake(CommandPlan step, long now) {
        int count = call.round().withoutWait() + 1;
        if (count % store.services.host().settings().maxCommands() != 0
                || history.pause(step.index()) != null
                || history.stop() != null
                || hasWaited()) {
            return Optional.empty();
        }
        return Optional.of(
                new Fact.Pause(
                        step.index(),
                        now,
                        false,
                        false,
                        new CommandOutcome.Error(
                                ErrorCode.LIMIT_REACHED.id(),
                                "the workflow has run "
                                        + count
                                        + " stages in a row without a wait (mpreg.rpc.max-commands)"),
                        Fact.Tries.NONE,
                        List.of(),
                        Fact.Hold.LOOP));
    }

    private boolean hasWaited() {
        Round.Part stage = call.round().present();
        return call.graph().commands().subList(stage.from(), stage.to()).stream()
                .anyMatch(step -> waits.hasWaited(step, WAIT_MS));
    }

    /** Returns whether a planning step has left a stage that has yet to begin. */
    boolean isDue() {
        if (changing || !history.hasPlannedMore()) {
            return false;
        }
        Fact.Stop stop = history.stop();
        return stop == null || mayHaveRunElsewhere(stop);
    }

    /* A stop after a recovery has to ask about the steps that a lost node may have made of the plan. */
    private boolean mayHaveRunElsewhere(Fact.Stop stop) {
        UnrecordedSteps unrecorded = store.unrecorded(resident, history, waits);
        if (stop.at() < unrecorded.until()
                || !unrecorded.includes(call.graph().planningStep().orElseThrow())) {
            return false;
        }
        try {
            return !check(history.planned()).steps.isEmpty();
        } catch (MpregException noPlan) {
            return false;
        }
    }

    /**
     * Stores the stage that is due.
     *
     * @param mayStart whether its first steps can start with its record
     * @param progress that of the workflow so far
     * @param onRefusal gets the first refusal of the write
     */
    void change(boolean mayStart, long progress, Consumer<MpregException> onRefusal) {
        Checked plan = check(history.planned());
        CommandPlan step = call.graph().planningStep().orElseThrow();
        Fact.Stage stage =
                new Fact.Stage(
                        call.round().present().number() + 1,
                        Objects.requireNonNull(history.outcome(step.index())),
                        hasWaited() ? 0 : call.round().withoutWait() + 1,
                        StagePlan.repeats(step.command())
                                ? Optional.of(past(step, progress))
                                : Optional.empty());
        Round round = call.round().and(stage, plan.steps, plan.plan.size());
        changing = true;
        writer.writeStage(
                stage,
                plan.plan,
                mayStart && history.stop() == null
                        ? Starts.first(plan.next, store.services, turns)
                        : List.of(),
                onRefusal,
                (record, ref) -> stored = plan.next.storedAs(round, ref, record, call));
    }

    private Fact.Past past(CommandPlan step, long progress) {
        List<String> signals = new ArrayList<>();
        for (EventPlan wait : call.graph().events()) {
            if (wait.isSignal()) {
                history.arrivals(wait.index())
                        .forEach(
                                one ->
                                        signals.add(
                                                Round.signalMark(
                                                        wait.spec().pattern(),
                                                        one.fact().messageId())));
            }
        }
        return call.round()
                .end(
                        store.unrecorded(resident, history, waits).earliestEnd(step),
                        progress,
                        signals);
    }

    /** Returns the new stage, once it is stored. */
    Optional<LoadedCall> stored() {
        return Optional.ofNullable(stored);
    }
}
