package io.mpreg.engine.rpc.history;

import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** The description of one workflow for people. Not thread-safe. */
public final class WorkflowView {

    /** The time after which an obstacle needs an operator. */
    public static final long STUCK_MS = 60_000;

    private static final int MAX_TEXT = 300;

    private final LongSupplier retryAt;
    private final History history;
    private final Waits waits;
    private final IntPredicate busy;

    /** The call whose outcome will be stored with the result; -1 if there is none. */
    private int hidden = -1;

    /**
     * Creates a view.
     *
     * @param busy tells the calls that run, or whose end is being stored
     * @param retryAt gives the time of the next try after an obstacle
     */
    public WorkflowView(History history, Waits waits, IntPredicate busy, LongSupplier retryAt) {
        this.retryAt = retryAt;
        this.history = history;
        this.waits = waits;
        this.busy = busy;
    }

    /** Shows a call as running, because a crash could still take its outcome back. */
    public void hide(int call) {
        hidden = call;
    }

    public WorkflowState state(boolean working) {
        if (history.stop() != null && history.graph.isSaga()) {
            return WorkflowState.COMPENSATING;
        }
        return working ? WorkflowState.RUNNING : WorkflowState.WAITING;
    }

    /** Returns the time of a call's next try; empty before its first. */
    public OptionalLong nextTry(int call) {
        Fact.Pause pause = history.pause(call);
        return pause == null
                ? OptionalLong.empty()
                : OptionalLong.of(pause.obstacle() ? retryAt.getAsLong() : pause.until());
    }

    private boolean isStuck(int call, long now) {
        Fact.Pause pause = history.pause(call);
        if (pause == null || history.outcome(call) != null) {
            return false;
        }
        return (pause.obstacle() && now - pause.until() >= STUCK_MS)
                || (!history.isCommand(call)
                        && pause.tries().failures() >= Verdicts.STUCK_FAILURES);
    }

    /** Returns the reason why the request needs an operator; empty if it does not. */
    public Optional<String> trouble(long now) {
        for (int call = 0; call < history.graph.calls(); call++) {
            if (isStuck(call, now)) {
                return Optional.of(
                        name(call)
                                + " keeps failing with "
                                + text(Objects.requireNonNull(history.pause(call)).error()));
            }
        }
        return Optional.empty();
    }

    private String name(int call) {
        if (history.isCommand(call)) {
            return "command '" + history.graph.commands().get(call).name() + "'";
        }
        return history.graph.compensations().values().stream()
                .filter(undo -> undo.index() == call)
                .map(
                        undo ->
                                "the compensation of command '"
                                        + history.graph.commandOf(undo).name()
                                        + "'")
                .findFirst()
                .orElseThrow();
    }

    /** Returns the cause of the request's failure; empty if there is none. */
    public String reason() {
        Fact.Stop stop = history.stop();
        Fact.Outcome failed = history.firstFailure();
        if (stop != null) {
            return stop.command().map(name -> "command '" + name + "': ").orElse("")
                    + text(stop.error());
        }
        return failed == null
                ? ""
                : name(failed.call()) + ": " + failed.error().map(WorkflowView::text).orElse("");
    }

    public static String text(CommandOutcome.Error error) {
        String text =
                error.code()
                        + (error.type().isEmpty() ? "" : " (" + error.type() + ")")
                        + ": "
                        + error.message();
        return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text;
    }

    /** Describes the commands as far as they are stored. */
    public List<WorkflowStatus.Step> steps(long now) {
        return steps(now, hidden);
    }

    /** Describes the commands of a complete request. */
    List<WorkflowStatus.Step> finalSteps(long now) {
        return steps(now, -1);
    }

    private List<WorkflowStatus.Step> steps(long now, int unstored) {
        Graph graph = history.graph;
        Set<Integer> due =
                history.dueCompensations().stream()
                        .map(CommandPlan::index)
                        .collect(Collectors.toSet());
        List<WorkflowStatus.Step> steps = new ArrayList<>(graph.commands().size());
        for (CommandPlan command : graph.commands()) {
            int index = command.index();
            boolean open = history.outcome(index) == null;
            steps.add(
                    new WorkflowStatus.Step(
                            command.name(),
                            command.level(),
                            command.dependencies().stream()
                                    .map(other -> graph.commands().get(other).name())
                                    .toList(),
                            command.events().stream()
                                    .filter(event -> open && waits.isOpen(event))
                                    .map(event -> graph.events().get(event).spec().pattern())
                                    .toList(),
                            index == unstored
                                    ? plain(command, WorkflowStatus.CallState.RUNNING, Waits.NEVER)
                                    : call(command, open && waits.isReached(command), now),
                            Optional.ofNullable(graph.compensations().get(index))
                                    .map(undo -> call(undo, due.contains(undo.index()), now))));
        }
        return steps;
    }

    private WorkflowStatus.Call call(CommandPlan plan, boolean due, long now) {
        int index = plan.index();
        String function = plan.requirements().function();
        Fact.Outcome outcome = history.outcome(index);
        if (outcome != null) {
            return new WorkflowStatus.Call(
                    function,
                    outcome.decided()
                            ? WorkflowStatus.CallState.SKIPPED
                            : stateOf(outcome.status()),
                    outcome.tries().failures(),
                    false,
                    outcome.error().map(WorkflowView::text),
                    Optional.empty());
        }
        Fact.Pause pause = history.pause(index);
        boolean running = busy.test(index);
        if (pause != null) {
            return new WorkflowStatus.Call(
                    function,
                    running ? WorkflowStatus.CallState.RUNNING : WorkflowStatus.CallState.RETRYING,
                    pause.tries().failures(),
                    isStuck(index, now),
                    Optional.of(text(pause.error())),
                    running
                            ? Optional.empty()
                            : Optional.of(
                                    Instant.ofEpochMilli(
                                            Math.max(now, nextTry(index).orElseThrow()))));
        }
        if (running || !due) {
            return plain(
                    plan,
                    running ? WorkflowStatus.CallState.RUNNING : WorkflowStatus.CallState.PENDING,
                    Waits.NEVER);
        }
        return plain(
                plan,
                WorkflowStatus.CallState.WAITING,
                waits.isTimed(plan) ? waits.startAt(plan) : Waits.NEVER);
    }

    private WorkflowStatus.Call plain(
            CommandPlan plan, WorkflowStatus.CallState state, long dueAt) {
        return new WorkflowStatus.Call(
                plan.requirements().function(),
                state,
                history.tries(plan.index()).failures(),
                false,
                Optional.empty(),
                dueAt == Waits.NEVER ? Optional.empty() : Optional.of(Instant.ofEpochMilli(dueAt)));
    }

    public static WorkflowStatus.CallState stateOf(CommandStatus status) {
        return WorkflowStatus.CallState.valueOf(status.name());
    }
}
