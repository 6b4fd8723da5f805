package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.graph.LazyJson;
import io.mpreg.engine.rpc.graph.StepCondition;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.rpc.DeadSteps;
import io.mpreg.wire.rpc.StagePlan;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one request that follows from its facts. It decides nothing and knows no clock, so
 * the same facts give the same state on any node. Not thread-safe.
 */
public final class History {

    /** The reference of a fact that has no record. */
    public static final long UNSTORED = 0;

    /** The value of a child's step if the child has ended, and does not wait for its parent. */
    public static final Payload ENDED_CHILD =
            Payload.json(Json.write(WorkflowState.SUCCEEDED.name()));

    /** The heap for values; the others are read when they are needed. */
    private static final int CACHED_BYTES = 64 << 10;

    /** A value in a record, and perhaps on the heap. */
    public record StoredValue(long ref, int size, @Nullable Payload cached) {}

    /** A message for an event. */
    public record Arrived(Fact.Arrival fact, StoredValue value) {}

    public final Graph graph;
    public final Round round;

    /** The beginning of its round. */
    public final long since;

    /** Whether only a refusal, a cancellation, a deadline or an expired wait ends it early. */
    public final boolean onPurpose;

    public final StoredStarts starts;
    private final boolean lateValues;
    private final LongFunction<Payload> reader;

    // Indexed by call.
    private final Fact.@Nullable Outcome[] outcomes;
    private final @Nullable StoredValue[] values;
    private final Fact.@Nullable Pause[] pauses;
    private final long[] pauseRefs;

    private final Map<Integer, StoredValue> edits = new HashMap<>();
    private final Map<Integer, List<Arrived>> arrivals = new HashMap<>();
    private final Map<Integer, Fact.WaitEnd> waitEnds = new HashMap<>();
    private final Map<String, WorkflowState> otherEnds = new HashMap<>();

    /** For each event, the number of commands that need it and have no outcome. */
    private final int[] waiting;

    private final Frontier frontier;

    /** All calls by their indexes. */
    private final List<CommandPlan> plans;

    /** The calls with an outcome, in the order of those. */
    private final List<CommandPlan> ended = new ArrayList<>();

    /** The open calls with a pause. */
    private final BitSet paused = new BitSet();

    /** The steps whose pauses the stop has ended, so that they are settled at once. */
    private final BitSet overtaken = new BitSet();

    /** The open commands of which a wait has ended by its time. */
    private final BitSet expired = new BitSet();

    /** The children that have ended for good, so that their steps cannot be undone. */
    private final BitSet endedChildren = new BitSet();

    private final Optional<Parent> parent;

    /** The value of the planning step that ends the graph. */
    private @Nullable StoredValue plan;

    private boolean planIsEmpty;

    /** The number of steps that have to succeed before a {@code repeat} makes the round final. */
    private int untilSettled;

    private Fact.@Nullable Stop stop;
    private Fact.@Nullable Outcome firstFailure;
    private int open;
    private int succeeded;
    private int cachedBytes;
    private long latest;

    /**
     * Creates the state of a request without facts.
     *
     * @param reader reads the value of a record
     */
    public History(
            Graph graph,
            Round round,
            StoredCall request,
            boolean lateValues,
            LongFunction<Payload> reader) {
        this.lateValues = lateValues;
        this.graph = graph;
        this.round = round;
        this.since = round.begunAt();
        this.parent = request.parent();
        // A node of 0.4.0 that has stored the option has also begun the workflow by its own rules.
        this.onPurpose = request.undoesOnPurpose() && request.starts().isPresent();
        this.starts = new StoredStarts(request.starts());
        this.reader = reader;
        outcomes = new Fact.Outcome[graph.calls()];
        values = new StoredValue[outcomes.length];
        pauses = new Fact.Pause[outcomes.length];
        pauseRefs = new long[outcomes.length];
        open = graph.commands().size();
        waiting = new int[graph.events().size()];
        graph.commands().forEach(command -> command.events().forEach(event -> waiting[event]++));
        latest = since;
        frontier = new Frontier(graph);
        plans = new ArrayList<>(graph.commands());
        plans.addAll(graph.compensations().values());
        untilSettled =
                graph.planningStep().filter(step -> StagePlan.repeats(step.command())).isPresent()
                        ? (int) graph.commands().stream().filter(this::precedesSettling).count()
                        : Integer.MAX_VALUE;
    }

    private boolean precedesSettling(CommandPlan step) {
        return !step.isSleep() && step.index() < graph.commands().size() - 1;
    }

    /** Adds a fact with its starts, and returns the record that it replaces. */
    public long add(FactRecord record, long ref) {
        long replaced =
                record.stage() == round.present().number()
                        ? add(record.fact(), ref, record.value())
                        : addEarlier(record, ref);
        for (int step : record.starts()) {
            starts.set(step, outcomes[step] == null);
        }
        return replaced;
    }

    /* The indexes of compensations follow those of the steps, so each stage has moved them. */
    private long addEarlier(FactRecord record, long ref) {
        int steps = round.stage(record.stage()).map(Round.Part::to).orElse(0);
        if (record.fact() instanceof Fact.Stop decision) {
            stop(
                    steps > 0
                            ? decision
                            : new Fact.Stop(
                                    decision.at(),
                                    Optional.empty(),
                                    decision.error(),
                                    List.of(),
                                    List.of()),
                    steps);
            return UNSTORED;
        }
        int added = graph.commands().size() - steps;
        return add(
                Fact.renumbered(record.fact(), call -> call < steps ? call : call + added),
                ref,
                record.value());
    }

    /** Ends the open steps below an index, but for those that the stop leaves to be settled. */
    private void stop(Fact.Stop decision, int steps) {
        if (stop == null) {
            stop = decision;
            for (int call = 0; call < steps; call++) {
                if (outcomes[call] == null && !decision.unsettled().contains(call)) {
                    end(stopped(call, decision, decision.at()));
                }
            }
            paused.stream().filter(step -> onPurpose || !isUndoable(step)).forEach(overtaken::set);
        }
    }

    /**
     * Adds a fact. One that comes twice, after a write with an unknown result, changes nothing.
     *
     * @return the record that the fact replaces; {@link #UNSTORED} for none
     */
    public long add(Fact fact, long ref, Payload value) {
        if (fact instanceof Fact.Start start) {
            starts.set(start.call(), !start.withdrawn() && outcomes[start.call()] == null);
            return starts.replace(start, ref);
        }
        if (fact instanceof Fact.Edit edit) {
            StoredValue replaced = edits.put(edit.call(), keep(ref, value));
            return replaced == null ? UNSTORED : replaced.ref;
        }
        if (fact instanceof Fact.Pause pause) {
            starts.set(pause.call(), false);
            overtaken.clear(pause.call());
            long replaced = pauseRefs[pause.call()];
            pauses[pause.call()] = pause;
            pauseRefs[pause.call()] = ref;
            paused.set(pause.call(), outcomes[pause.call()] == null);
            return replaced;
        }
        if (fact instanceof Fact.Outcome outcome && outcomes[outcome.call()] == null) {
            keepValue(outcome, ref, value);
            end(outcome);
            if (!outcome.succeeded() && isCommand(outcome.call())) {
                firstFailure = firstFailure == null ? outcome : firstFailure;
                skipDependants(outcome);
            }
        } else if (fact instanceof Fact.Arrival arrival
                && !hasArrived(arrival.event(), arrival.messageId())) {
            arrivals.computeIfAbsent(arrival.event(), first -> new ArrayList<>(1))
                    .add(new Arrived(arrival, keep(ref, value)));
            latest = Math.max(latest, arrival.at());
        } else if (fact instanceof Fact.WaitEnd end) {
            waitEnds.putIfAbsent(end.event(), end);
            for (CommandPlan command : graph.commands()) {
                if (outcomes[command.index()] == null && command.events().contains(end.event())) {
                    expired.set(command.index());
                }
            }
            latest = Math.max(latest, end.at());
        } else if (fact instanceof Fact.Stop decision) {
            stop(decision, graph.commands().size());
        } else if (fact instanceof Fact.Stage stage && stage.round().isEmpty()) {
            add(stage.planned(), UNSTORED, Payload.NULL);
        } else if (fact instanceof Fact.OtherEnd other) {
            otherEnds.putIfAbsent(other.workflow(), other.state());
        } else if (fact instanceof Fact.Gap gap) {
            starts.add(gap);
        } else if (fact instanceof Fact.Shutdown) {
            starts.excuse();
        }
        return UNSTORED;
    }

    /* A plan has the arguments of steps, which not every reader of values may see. */
    private void keepValue(Fact.Outcome outcome, long ref, Payload value) {
        CommandPlan call = plan(outcome.call());
        values[call.index()] = call.plans() ? keep(UNSTORED, Payload.NULL) : keep(ref, value);
        if (call.plans() && outcome.succeeded() && call.index() == graph.commands().size() - 1) {
            plan = keep(ref, value);
            planIsEmpty = StagePlan.isEnd(value);
        }
        if (call.isChild() && value.equals(ENDED_CHILD)) {
            endedChildren.set(call.index());
        }
    }

    private StoredValue keep(long ref, Payload value) {
        boolean cached = ref == UNSTORED || cachedBytes + value.size() <= CACHED_BYTES;
        cachedBytes += cached ? value.size() : 0;
        return new StoredValue(ref, value.size(), cached ? value : null);
    }

    private void end(Fact.Outcome outcome) {
        outcomes[outcome.call()] = outcome;
        latest = Math.max(latest, outcome.at());
        ended.add(plan(outcome.call()));
        paused.clear(outcome.call());
        starts.set(outcome.call(), false);
        expired.clear(outcome.call());
        if (!isCommand(outcome.call())) {
            frontier.undone(graph.commandOf(plan(outcome.call())).index());
        } else {
            frontier.ended(outcome, undoOf(outcome.call()) != null);
            untilSettled -= outcome.succeeded() && precedesSettling(plan(outcome.call())) ? 1 : 0;
            open--;
            succeeded += outcome.succeeded() ? 1 : 0;
            graph.commands().get(outcome.call()).events().forEach(event -> waiting[event]--);
        }
    }

    private void skipDependants(Fact.Outcome failed) {
        CommandPlan plan = graph.commands().get(failed.call());
        CommandEnd skipped = new CommandEnd.Skipped(plan.name());
        ArrayDeque<Integer> pending = new ArrayDeque<>(plan.dependants());
        while (!pending.isEmpty()) {
            int next = pending.remove();
            if (outcomes[next] == null) {
                end(Fact.Outcome.of(next, failed.at(), skipped, Fact.Tries.NONE));
                pending.addAll(graph.commands().get(next).dependants());
            }
        }
    }

    /** Returns the outcome of a command that a stop has kept from its answer. */
    public Fact.Outcome stopped(int call, Fact.Stop decision, long at) {
        boolean interrupted = decision.interrupted().contains(call);
        Fact.Pause pause = pauses[call];
        boolean doubt =
                mayHaveEffect(plan(call)) && (interrupted || (pause != null && pause.doubt()));
        if (decision.command().isEmpty()) {
            return Fact.Outcome.failed(call, at, decision.error(), tries(call), doubt);
        }
        String failed = decision.command().get();
        return interrupted || tries(call).attempts() > 0
                ? Fact.Outcome.failed(
                        call,
                        at,
                        new CommandOutcome.Error(
                                ErrorCode.CANCELLED.id(),
                                "the workflow was stopped because step '"
                                        + failed
                                        + "' has failed"),
                        tries(call),
                        doubt)
                : Fact.Outcome.of(call, at, new CommandEnd.Skipped(failed), tries(call));
    }

    /**
     * Returns an operator's verdict that a call has had its effect. Its record carries the value.
     */
    public Fact.Outcome done(int call, long at) {
        return verdict(call, at, Optional.empty());
    }

    /** Returns an operator's verdict that a call has had no effect, and is not made again. */
    public Fact.Outcome notDone(int call, long at) {
        return verdict(
                call,
                at,
                Optional.of(
                        new CommandOutcome.Error(
                                ErrorCode.EXECUTION_FAILED.id(),
                                "an operator has found that it was not done",
                                CommandOutcome.Error.NOT_DONE,
                                false)));
    }

    private Fact.Outcome verdict(int call, long at, Optional<CommandOutcome.Error> error) {
        return new Fact.Outcome(
                call,
                at,
                error.isEmpty() ? CommandStatus.SUCCEEDED : CommandStatus.FAILED,
                error,
                Optional.empty(),
                error.isEmpty(),
                false,
                tries(call),
                true,
                false);
    }

    /** Returns false for a step that the node runs itself, unless it has a compensation. */
    public static boolean mayHaveEffect(CommandPlan plan) {
        return !plan.isBuiltIn() || plan.command().compensation().isPresent();
    }

    public boolean isUndoable(int step) {
        return graph.compensations().containsKey(step);
    }

    /**
     * Returns whether a saga of an older edition waits for a try of a step that it cannot undo. One
     * that is still in the format of 0.4.0 calls that step again instead.
     */
    public boolean awaitsLateValue(CommandPlan step) {
        return !onPurpose
                && lateValues
                && starts.areStored()
                && graph.isSaga()
                && isCommand(step.index())
                && !isUndoable(step.index())
                && mayHaveEffect(step);
    }

    /** Returns whether the stop has ended the pause of a step. */
    public boolean isOvertaken(int step) {
        return overtaken.get(step);
    }

    /** Returns the reason for which a call is not made when its pause is over. */
    public Fact.Hold hold(int call) {
        Fact.Pause pause = pauses[call];
        if (pause == null || outcomes[call] != null) {
            return Fact.Hold.NONE;
        }
        // After a stop, a step without a compensation is settled without entering its function.
        boolean lifted =
                pause.hold() == Fact.Hold.CRASHES
                        ? stop != null && isCommand(call) && !isUndoable(call)
                        : overtaken.get(call);
        return lifted ? Fact.Hold.NONE : pause.hold();
    }

    /** Returns the providers that may have died during the latest tries of a call. */
    public List<String> vanished(int call) {
        Fact.Pause pause = pauses[call];
        return pause == null ? List.of() : pause.vanished();
    }

    /** Returns whether a call has succeeded with a value that could be stored. */
    public boolean hasValue(int call) {
        Fact.Outcome outcome = outcomes[call];
        return outcome != null && outcome.succeeded() && outcome.error().isEmpty();
    }

    /** Returns whether the workflow has stopped, and not succeeded all the same. */
    public boolean isUndone() {
        return stop != null
                && !(onPurpose && succeeded == graph.commands().size() && !hasPlannedMore());
    }

    /**
     * Returns whether only sleeps are left before a {@code repeat}, so that the steps are final.
     */
    public boolean isSettled() {
        return untilSettled == 0;
    }

    /** Returns whether a stop would have anything to undo. */
    public boolean undoes() {
        return graph.isSaga() && !isSettled();
    }

    private @Nullable CommandPlan undoOf(int step) {
        return isSettled() || endedChildren.get(step) ? null : graph.compensations().get(step);
    }

    /** Returns the round of the rows and children that a step leaves; 0 without stages. */
    public int roundOf(CommandPlan step) {
        return round.isStaged() ? round.number() + (StagePlan.repeats(step.command()) ? 1 : 0) : 0;
    }

    /** Returns the first round that is not final; 0 without stages. */
    public int openRound() {
        return round.isStaged() ? round.number() + (isSettled() ? 1 : 0) : 0;
    }

    /**
     * Returns whether its planning step has returned anything but the end. A child that can be
     * undone has still to wait for its parent.
     */
    public boolean hasPlannedMore() {
        return plan != null && (!planIsEmpty || (parent.isPresent() && undoes()));
    }

    /** Returns the value of a planning step that {@linkplain #hasPlannedMore has planned more}. */
    public Payload planned() {
        return read(Objects.requireNonNull(plan));
    }

    /** Returns whether a further stage can come, unless the workflow stops. */
    public boolean expectsStage() {
        return hasPlannedMore()
                || graph.planningStep().filter(step -> outcomes[step.index()] == null).isPresent();
    }

    /** Returns the parent of a child whose steps are done, and which only that parent can stop. */
    public Optional<Parent> awaitedParent() {
        int last = graph.commands().size() - 1;
        return parent.filter(
                any ->
                        stop == null
                                && succeeded == last
                                && open == 1
                                && plan(last).is(WorkflowFunctions.AWAIT_PARENT));
    }

    public Optional<Parent> parent() {
        return parent;
    }

    /** Returns the steps whose effects no compensation has undone or will undo. */
    public List<String> staysDone() {
        return graph.commands().stream().filter(this::staysDone).map(CommandPlan::name).toList();
    }

    private boolean staysDone(CommandPlan step) {
        Fact.Outcome outcome = outcomes[step.index()];
        CommandPlan undo = undoOf(step.index());
        Fact.Outcome undone = undo == null ? null : outcomes[undo.index()];
        return outcome != null
                && outcome.effect()
                && mayHaveEffect(step)
                && (undo == null || (undone != null && !undone.succeeded()));
    }

    public boolean isCommand(int call) {
        return call < graph.commands().size();
    }

    public Fact.@Nullable Outcome outcome(int call) {
        return outcomes[call];
    }

    /** Returns the value of a call that has succeeded. */
    public StoredValue value(int call) {
        return Objects.requireNonNull(values[call]);
    }

    public Payload read(StoredValue value) {
        return value.cached != null ? value.cached : reader.apply(value.ref);
    }

    public Fact.@Nullable Pause pause(int call) {
        return pauses[call];
    }

    public Fact.Tries tries(int call) {
        Fact.Pause pause = pauses[call];
        return pause == null ? Fact.Tries.NONE : pause.tries();
    }

    public List<Arrived> arrivals(int event) {
        return arrivals.getOrDefault(event, List.of());
    }

    /** Returns whether a command without an outcome needs an event. */
    public boolean isAwaited(int event) {
        return waiting[event] > 0;
    }

    public boolean hasArrived(int event, String messageId) {
        return arrivals(event).stream().anyMatch(one -> one.fact.messageId().equals(messageId));
    }

    public Fact.@Nullable WaitEnd waitEnd(int event) {
        return waitEnds.get(event);
    }

    /** Returns the final state in which this workflow has seen another one. */
    public Optional<WorkflowState> endOf(String workflow) {
        return Optional.ofNullable(otherEnds.get(workflow));
    }

    public Fact.@Nullable Stop stop() {
        return stop;
    }

    /** Returns the first stored outcome of a command that is no success. */
    public Fact.@Nullable Outcome firstFailure() {
        return firstFailure;
    }

    /** Returns the number of commands without an outcome. */
    public int openCommands() {
        return open;
    }

    /** Returns the latest time at which a command may have become ready. */
    public long latest() {
        return latest;
    }

    /** Returns whether a command has had an effect that is still to be undone. */
    public boolean needsUndoing(int command) {
        CommandPlan undo = undoOf(command);
        Fact.Outcome outcome = outcomes[command];
        return isUndone()
                && undo != null
                && outcome != null
                && outcome.effect()
                && outcomes[undo.index()] == null;
    }

    /** Returns the compensations whose turn it is: all dependants have ended, and are undone. */
    public List<CommandPlan> dueCompensations() {
        if (!isUndone() || !undoes() || (onPurpose && open > 0)) {
            return List.of();
        }
        List<CommandPlan> due = new ArrayList<>(1);
        frontier.undoable.stream()
                .forEach(
                        command ->
                                due.add(
                                        Objects.requireNonNull(
                                                graph.compensations().get(command))));
        return due;
    }

    /** Passes on the open commands that may have something to do. */
    public void forEachDue(Consumer<CommandPlan> action) {
        frontier.reached.stream().forEach(command -> action.accept(plan(command)));
        expired.stream()
                .filter(command -> !frontier.reached.get(command))
                .forEach(command -> action.accept(plan(command)));
    }

    /** Returns the changes that operators have made to the arguments of a call. */
    public ArgumentEdits edits(int call) {
        StoredValue stored = edits.get(call);
        return stored == null
                ? new ArgumentEdits(plan(call).args().size(), Map.of())
                : ArgumentEdits.decode(read(stored));
    }

    /** Returns a call with its edited arguments. */
    public CommandPlan edited(CommandPlan call) {
        return edits.containsKey(call.index()) ? edits(call.index()).applyTo(call) : call;
    }

    public CommandPlan plan(int call) {
        return plans.get(call);
    }

    /** Returns a view of the calls with an outcome, in the order of those. */
    public List<CommandPlan> ended() {
        return Collections.unmodifiableList(ended);
    }

    /** Returns the open calls that will be tried again. */
    public IntStream paused() {
        return paused.stream();
    }

    /**
     * Returns the step because of whose result a command with finished dependencies is left out.
     */
    public Optional<String> omittedBy(CommandPlan command) {
        for (StepCondition condition : command.conditions()) {
            if (isOmitted(condition.on())
                    || (hasValue(condition.on())
                            && !condition
                                    .test()
                                    .holds(new LazyJson(read(value(condition.on())))))) {
                return Optional.of(plan(condition.on()).name());
            }
        }
        for (int other : command.dependencies()) {
            if (isOmitted(other)
                    && !DeadSteps.takesSkipped(command.command())
                    && command.refersTo(plan(other).name())) {
                return Optional.of(plan(other).name());
            }
        }
        return Optional.empty();
    }

    private boolean isOmitted(int command) {
        return Objects.requireNonNull(outcomes[command]).isOmitted();
    }

    /* An operator has given up a compensation, or skipped a step that may have had its effect, here or in a child. */
    private boolean leavesEffect(Fact.Outcome end) {
        if (!isCommand(end.call())) {
            return !end.succeeded();
        }
        if (plan(end.call()).isChild() && end.doubt()) {
            return true;
        }
        Fact.Pause pause = pauses[end.call()];
        return end.decided()
                && (!end.succeeded()
                        || (pause != null
                                && pause.doubt()
                                && graph.compensations().containsKey(end.call())));
    }

    /** Returns whether a saga has failed and not yet stopped. */
    public boolean mustStop() {
        return stop == null && firstFailure != null && graph.isSaga();
    }

    public boolean isComplete() {
        return open == 0
                && !mustStop()
                && dueCompensations().isEmpty()
                && (stop != null || !hasPlannedMore());
    }

    /** Returns the state of a complete request. */
    public WorkflowState finalState() {
        if (stop == null || !isUndone()) {
            return firstFailure == null ? WorkflowState.SUCCEEDED : WorkflowState.FAILED;
        }
        if (Arrays.stream(outcomes).anyMatch(end -> end != null && leavesEffect(end))) {
            return WorkflowState.FAILED;
        }
        if (stop.isCancellation()) {
            return WorkflowState.CANCELLED;
        }
        return undoes() ? WorkflowState.COMPENSATED : WorkflowState.FAILED;
    }
}
