package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.Payload;
import io.mpreg.api.spi.Backoff;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.ReadySteps;
import io.mpreg.engine.rpc.history.Verdicts;
import io.mpreg.engine.rpc.history.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The permission to make the calls of one workflow: a turn, and a stored start. A start is stored
 * only if its call can follow at once, and is withdrawn if it does not. So a new owner that finds
 * one knows that the call may have begun, and that no other step has. Not thread-safe.
 */
final class Starts {

    /** The most starts in one record, which has little room beside its value. */
    private static final int PER_RECORD = 64;

    /**
     * The turn of a new suspect. It doubles with each crash, and has an end so that a long step
     * does not hold up the others.
     */
    private static final Backoff SUSPECT_TURN = new Backoff(60_000, 240_000);

    private final WorkflowServices services;
    private final WorkflowHost host;
    private final WorkflowHandle resident;
    private final LoadedCall call;
    private final History history;
    private final Waits waits;
    private final FactWriter writer;
    private final Calls calls;

    /** Whether the open starts are those of a former owner. */
    private boolean inherited;

    Starts(
            WorkflowServices services,
            WorkflowHost host,
            WorkflowHandle resident,
            LoadedCall call,
            History history,
            FactWriter writer,
            Calls calls,
            boolean continued) {
        this.services = services;
        this.host = host;
        this.resident = resident;
        this.call = call;
        this.history = history;
        this.waits = new Waits(history, call.request());
        this.writer = writer;
        this.calls = calls;
        // An activation does not end with an open start of its own.
        this.inherited = !resident.submittedHere && !continued && history.starts.count() > 0;
    }

    /** Returns a new workflow with the starts of its first steps. */
    static LoadedCall addFirst(LoadedCall call, WorkflowServices services, FunctionTurns turns) {
        return call.withStarts(first(call, services, turns));
    }

    /** Returns the steps that can start with the record of their stage. */
    static List<Integer> first(LoadedCall call, WorkflowServices services, FunctionTurns turns) {
        return ReadySteps.first(call.graph(), call.round().present().from()).stream()
                .filter(
                        step ->
                                History.mayHaveEffect(step)
                                        && turns.hasFree(step.command().function())
                                        && call.isProvided(step, services.requests().selector()))
                .limit(Math.min(PER_RECORD, services.host().settings().maxParallel()))
                .map(CommandPlan::index)
                .toList();
    }

    /** Returns the steps whose starts share the record of a fact, and takes their turns. */
    List<Integer> with(Fact fact) {
        List<Integer> steps = new ArrayList<>(1);
        int room = Math.min(PER_RECORD, room());
        for (CommandPlan step : new ReadySteps(history, waits).after(fact, this::succeeds)) {
            if (steps.size() < room
                    && lacksStart(step)
                    && isProvided(step)
                    && host.takeTurn(turnOf(step), false)) {
                steps.add(step.index());
            }
        }
        return steps;
    }

    private boolean succeeds(int step) {
        return writer.storesOutcome(outcome -> outcome.call() == step && outcome.succeeded());
    }

    private int room() {
        return services.host().settings().maxParallel()
                - calls.running()
                - writer.starting().size();
    }

    /** Returns whether a try is within the workflow's limit of parallel ones. */
    boolean hasRoom(CommandPlan plan) {
        return room() + (history.starts.isOpen(plan.index()) ? writer.starting().size() : 0) > 0;
    }

    /** Returns whether the function of a call must not be entered yet. */
    boolean lacksStart(CommandPlan plan) {
        return needsStart(plan) && !history.starts.isOpen(plan.index());
    }

    /* A compensation is never in doubt. Its start only counts crashes, so it is saved until there may have been one. */
    private boolean needsStart(CommandPlan plan) {
        return history.starts.areStored()
                && History.mayHaveEffect(plan)
                && !awaitsChild(plan)
                && (history.isCommand(plan.index())
                        || (history.onPurpose && !resident.submittedHere));
    }

    /* Its pause already says that the child may run, so a further look costs no write. */
    private boolean awaitsChild(CommandPlan plan) {
        Fact.Pause pause = history.pause(plan.index());
        return plan.isChild() && pause != null && pause.doubt();
    }

    /** Stores the start of a try in a record of its own. */
    void store(CommandPlan plan) {
        write(
                new Fact.Start(
                        plan.index(),
                        false,
                        services.requests()
                                .selector()
                                .inThisProcess(plan.requirements(), resident.priority)));
    }

    boolean isProvided(CommandPlan plan) {
        return call.isProvided(plan, services.requests().selector());
    }

    /** Takes the turn for a try. Without it, the workflow advances again when there is one. */
    boolean takeTurn(CommandPlan plan, long now) {
        String turn = turnOf(plan);
        return !(turn.equals(FunctionTurns.SUSPECTS) && needsTurn(turn, now))
                && host.takeTurn(turn, true);
    }

    /* Innocent steps run beside the one that kills its server. Suspects take turns, so that the next crash shows the culprit. */
    private String turnOf(CommandPlan plan) {
        return history.vanished(plan.index()).size() >= Verdicts.SUSPECT_CRASHES
                ? FunctionTurns.SUSPECTS
                : plan.command().function();
    }

    private long turnEnd(int index) {
        int further = history.vanished(index).size() - Verdicts.SUSPECT_CRASHES;
        return further < 0
                ? Waits.NEVER
                : calls.shown(index)
                        .map(one -> one.since() + SUSPECT_TURN.millis(further))
                        .orElse(Waits.NEVER);
    }

    /** Returns the time at which a running suspect gives up its turn. */
    long nextTurnEnd(long now) {
        return history.paused()
                .mapToLong(this::turnEnd)
                .filter(end -> end > now)
                .min()
                .orElse(Waits.NEVER);
    }

    /** Returns whether the workflow keeps a turn. */
    boolean needsTurn(String turn, long now) {
        Predicate<CommandPlan> uses =
                plan -> turnOf(plan).equals(turn) && now < turnEnd(plan.index());
        for (int starting : writer.starting()) {
            if (uses.test(history.plan(starting))) {
                return true;
            }
        }
        // A successor without a start takes its turn only after the outcome, and often has the same
        // function.
        return calls.runs(uses)
                || writer.storesOutcome(
                        outcome ->
                                uses.test(history.plan(outcome.call()))
                                        && !needsStart(history.plan(outcome.call())));
    }

    /** Returns whether a former owner has left a try of a call that has no pause yet. */
    boolean isInherited(int index) {
        return inherited && history.starts.isOpen(index);
    }

    boolean isTakenOver() {
        return !inherited;
    }

    /** Stores what is known of the tries of former owners. Returns false while no try may start. */
    boolean takeOver(Verdicts verdicts, long now) {
        for (int index = history.starts.next(0);
                inherited && index >= 0;
                index = history.starts.next(index + 1)) {
            // A start may have overtaken a refused write that it has counted on.
            write(
                    waits.startAt(history.plan(index)) == Waits.NEVER
                            ? new Fact.Start(index, true)
                            : verdicts.cutShort(index, now));
        }
        inherited = false;
        boolean hasGap =
                history.starts.areStored()
                        ? resident.uncertainUntil > history.starts.gapUntil()
                        : calls.running() == 0;
        if (hasGap && writer.isIdle()) {
            write(new Fact.Gap(resident.uncertainUntil));
        }
        return !hasGap;
    }

    /** Takes back the starts after which no call could be made. */
    void withdrawUnused() {
        for (int index = history.starts.next(0);
                index >= 0;
                index = history.starts.next(index + 1)) {
            if (!calls.isRunning(index) && !writer.concerns(index)) {
                write(new Fact.Start(index, true));
            }
        }
        resident.trying = history.starts.count() > 0 || !writer.starting().isEmpty();
    }

    /** Returns whether no start of this owner waits for its call. */
    boolean isIdle() {
        return inherited || history.starts.count() == 0;
    }

    private void write(Fact fact) {
        var unused = writer.write(fact, Payload.NULL);
    }
}
