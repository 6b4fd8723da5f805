package io.mpreg.engine.rpc.history;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.CommandStatus;
import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowStages;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.api.workflow.WorkflowStatus;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.EventPlan;
import io.mpreg.engine.rpc.graph.Graph;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** The description of one workflow for people. Not thread-safe. */
public final class WorkflowView {

    /** The time after which an obstacle needs an operator. */
    public static final long STUCK_MS = 60_000;

    /** The same for a step that keeps failing, and still has tries. */
    private static final long FAILING_MS = 300_000;

    private static final int MAX_TEXT = 300;

    /** The parts of a workflow's state that no fact has. */
    public interface Present {
        /** Returns whether a call runs, or its end is being stored. */
        boolean isBusy(int call);

        /** Returns the time of the next try after an obstacle. */
        long retryAt();

        /** Returns the try of a call that runs. */
        Optional<Running> running(int call);
    }

    /**
     * A try that has not ended.
     *
     * @param arguments the start of their JSON
     */
    public record Running(long since, String arguments) {}

    private final History history;
    private final Waits waits;
    private final Present present;

    /** The call whose outcome will be stored with the result; -1 if there is none. */
    private int hidden = -1;

    public WorkflowView(History history, Waits waits, Present present) {
        this.history = history;
        this.waits = waits;
        this.present = present;
    }

    /** Shows a call as running, because a crash could still take its outcome back. */
    public void hide(int call) {
        hidden = call;
    }

    public static WorkflowState state(History history, boolean working) {
        if (history.stop() != null && history.undoes()) {
            return WorkflowState.COMPENSATING;
        }
        return working ? WorkflowState.RUNNING : WorkflowState.WAITING;
    }

    /**
     * Returns the time of a call's next try; empty before its first, and never while it is held.
     */
    public OptionalLong nextTry(int call) {
        Fact.Pause pause = history.pause(call);
        if (history.hold(call).needsOperator()) {
            return OptionalLong.of(Waits.NEVER);
        }
        if (history.isOvertaken(call)) {
            return OptionalLong.of(0);
        }
        return pause == null
                ? OptionalLong.empty()
                : OptionalLong.of(pause.obstacle() ? present.retryAt() : pause.until());
    }

    /** Returns whether the pause of a call is its wait for another workflow. */
    private boolean onlyWaits(int call) {
        Fact.Pause pause = history.pause(call);
        return pause != null
                && history.plan(call).isBuiltIn()
                && pause.error().code().equals(ErrorCode.LIMIT_REACHED.id());
    }

    private boolean isStuck(int call, long now) {
        return stuckAt(call) <= now;
    }

    /** Returns the time from which a call is stuck, unless a try changes its state before. */
    private long stuckAt(int call) {
        Fact.Pause pause = history.pause(call);
        if (pause == null || history.outcome(call) != null || onlyWaits(call)) {
            return Waits.NEVER;
        }
        boolean keepsFailing = pause.tries().failures() >= Verdicts.STUCK_FAILURES;
        if (history.hold(call).needsOperator() || (keepsFailing && !history.isCommand(call))) {
            return Long.MIN_VALUE;
        }
        return Math.min(
                history.onPurpose && pause.doubt() && keepsFailing
                        ? later(waits.startAt(history.plan(call)), FAILING_MS)
                        : Waits.NEVER,
                pause.obstacle() ? later(pause.until(), STUCK_MS) : Waits.NEVER);
    }

    private static long later(long time, long millis) {
        return Math.min(time, Waits.NEVER - millis) + millis;
    }

    /** Returns the next time at which a call becomes stuck, which may be long before its try. */
    public long nextTrouble(long now) {
        return history.paused()
                .mapToLong(this::stuckAt)
                .filter(time -> time > now)
                .min()
                .orElse(Waits.NEVER);
    }

    /** The reason why a workflow needs an operator, and the advice for that. */
    public record Trouble(String reason, String remedy) {
        public String text() {
            return reason + "; " + remedy;
        }
    }

    /** Returns the trouble of the first call that is stuck. */
    public Optional<Trouble> trouble(long now) {
        return history.paused()
                .filter(call -> isStuck(call, now))
                .mapToObj(this::troubleOf)
                .findFirst();
    }

    private Trouble troubleOf(int call) {
        Fact.Pause pause = Objects.requireNonNull(history.pause(call));
        Fact.Hold hold = history.hold(call);
        if (hold == Fact.Hold.LOOP) {
            return new Trouble(name(call) + " is held with " + text(pause.error()), hold.advice());
        }
        if (history.plan(call).plans() && history.stop() == null) {
            return new Trouble(
                    name(call)
                            + (hold.needsOperator() ? " has failed with " : " keeps failing with ")
                            + text(pause.error()),
                    "mend the cause or edit its arguments, and retry it; or cancel the workflow");
        }
        if (history.plan(call).isBuiltIn()) {
            return new Trouble(
                    name(call) + " keeps failing with " + text(pause.error()),
                    builtInRemedy(history.plan(call)));
        }
        return hold.needsOperator()
                ? new Trouble(name(call) + " has failed with " + text(pause.error()), hold.advice())
                : new Trouble(
                        name(call) + " keeps failing with " + text(pause.error()), remedy(pause));
    }

    /* The node's own steps take no edit and no verdict. */
    private String builtInRemedy(CommandPlan call) {
        return history.isCommand(call.index())
                        && history.stop() == null
                        && history.awaitedParent().isEmpty()
                ? "mend the cause, skip the step, or cancel the workflow"
                : "mend the cause, or skip the step";
    }

    private String remedy(Fact.Pause pause) {
        String code = pause.error().code();
        if (code.equals(ErrorCode.UNKNOWN_FUNCTION.id())) {
            return "start an application that provides its function, or give a verdict";
        }
        if (code.equals(ErrorCode.FORBIDDEN.id())) {
            return "give the workflow's starter the right to call its function, or give a verdict";
        }
        return pause.doubt() && history.isCommand(pause.call()) && history.stop() != null
                ? "it may have had its effect, and only a value or a refusal settles that; mend the cause, or find out and give a verdict"
                : "it is tried again; mend the cause or edit its arguments, or give a verdict";
    }

    /** Returns the steps that only a verdict can end. */
    public List<String> awaitsVerdict() {
        return history.paused()
                .filter(call -> history.hold(call) == Fact.Hold.VERDICT)
                .mapToObj(call -> history.plan(call).name())
                .toList();
    }

    /** Returns the kind of the {@link #reason}. */
    public Optional<StopCause> cause() {
        return cause(history, waits);
    }

    public static Optional<StopCause> cause(History history, Waits waits) {
        Fact.Stop stop = history.isUndone() ? history.stop() : null;
        if (stop != null && stop.command().isEmpty()) {
            return Optional.of(stop.isCancellation() ? StopCause.CANCELLED : StopCause.EXPIRED);
        }
        // A step in doubt stops a saga of an older edition before it has an outcome.
        Fact.Outcome failed =
                stop == null
                        ? history.firstFailure()
                        : history.outcome(
                                Objects.requireNonNull(
                                        history.graph.indexes().get(stop.command().get())));
        if (failed == null) {
            return stop == null ? Optional.empty() : Optional.of(StopCause.BROKEN);
        }
        if (failed.error().filter(CommandOutcome.Error::refusal).isPresent()) {
            return Optional.of(StopCause.DECLINED);
        }
        boolean expired =
                failed.status() == CommandStatus.TIMED_OUT
                        && waits.failure(history.plan(failed.call())).isPresent();
        return Optional.of(expired ? StopCause.EXPIRED : StopCause.BROKEN);
    }

    private String name(int call) {
        return (history.isCommand(call) ? "" : "the compensation of ")
                + "step '"
                + history.graph.commandOf(history.plan(call)).name()
                + "'";
    }

    /** Returns the cause of the request's failure; empty if there is none. */
    public String reason() {
        Fact.Stop stop = history.stop();
        Fact.Outcome failed = history.firstFailure();
        if (stop != null && history.isUndone()) {
            return stop.command().map(name -> "step '" + name + "': ").orElse("")
                    + text(stop.error())
                    + stop.command()
                            .map(history.graph.indexes()::get)
                            .map(this::earlierDoubt)
                            .orElse("");
        }
        return failed == null
                ? ""
                : name(failed.call())
                        + ": "
                        + failed.error().map(WorkflowView::text).orElse("")
                        + earlierDoubt(failed.call());
    }

    private String earlierDoubt(int call) {
        Fact.Outcome outcome = history.outcome(call);
        return outcome != null && outcome.isRefusedInDoubt()
                ? "; an earlier try was in doubt, and may have had its effect"
                : "";
    }

    public static String text(CommandOutcome.Error error) {
        String text =
                error.code()
                        + (error.type().isEmpty() ? "" : " (" + error.type() + ")")
                        + ": "
                        + error.message();
        return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text;
    }

    public WorkflowStages stages() {
        Round round = history.round;
        return new WorkflowStages(
                round.trail(round.stages().size() - 1),
                round.summary(round.present()),
                history.parent().map(Parent::id),
                history.graph.commands().stream()
                        .filter(CommandPlan::isChild)
                        .map(
                                step ->
                                        new WorkflowStages.Child(
                                                step.name(),
                                                step.args().getFirst().text().orElseThrow()))
                        .toList(),
                history.openRound() > round.number());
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
                                    .map(undo -> call(undo, due.contains(undo.index()), now)),
                            command.events().stream().map(this::waitOf).toList()));
        }
        return steps;
    }

    private WorkflowStatus.Wait waitOf(int index) {
        EventPlan event = history.graph.events().get(index);
        boolean open = waits.isOpen(index);
        return new WorkflowStatus.Wait(
                event.spec().pattern(),
                event.isSignal(),
                open,
                instant(open ? waits.expiry(index) : Waits.NEVER),
                instant(waits.closedAt(index)),
                history.arrivals(index).stream()
                        .map(one -> one.fact().messageId())
                        .reduce((earlier, later) -> later),
                SignalShape.fields(event));
    }

    private static Optional<Instant> instant(long time) {
        return time == Waits.NEVER ? Optional.empty() : Optional.of(Instant.ofEpochMilli(time));
    }

    private WorkflowStatus.Call call(CommandPlan plan, boolean due, long now) {
        int index = plan.index();
        WorkflowStatus.Call call = summary(plan, due, now);
        Fact.Outcome outcome = history.outcome(index);
        Fact.Pause pause = history.pause(index);
        Fact.Tries tries = outcome == null ? history.tries(index) : outcome.tries();
        Optional<Running> running = present.running(index).filter(any -> outcome == null);
        List<WorkflowStatus.Try> log = new ArrayList<>(tries.log());
        running.ifPresent(
                one ->
                        log.add(
                                new WorkflowStatus.Try(
                                        Instant.ofEpochMilli(one.since),
                                        Optional.empty(),
                                        "",
                                        Optional.empty())));
        return new WorkflowStatus.Call(
                call.function(),
                call.state(),
                call.failures(),
                call.stuck(),
                call.error(),
                call.dueAt(),
                (pause != null
                                && pause.doubt()
                                && (outcome == null ? !onlyWaits(index) : outcome.decided()))
                        || (outcome != null && outcome.doubt()),
                log,
                running.map(Running::arguments).or(tries::arguments),
                Optional.empty());
    }

    private WorkflowStatus.Call summary(CommandPlan plan, boolean due, long now) {
        int index = plan.index();
        String function = plan.requirements().function();
        Fact.Outcome outcome = history.outcome(index);
        if (outcome != null) {
            return new WorkflowStatus.Call(
                    function,
                    outcome.decided() || outcome.isOmitted()
                            ? WorkflowStatus.CallState.SKIPPED
                            : stateOf(outcome.status()),
                    outcome.tries().failures(),
                    false,
                    outcome.error().map(WorkflowView::text),
                    Optional.empty());
        }
        Fact.Pause pause = history.pause(index);
        boolean running = present.isBusy(index);
        if (pause != null && !onlyWaits(index)) {
            return new WorkflowStatus.Call(
                    function,
                    running ? WorkflowStatus.CallState.RUNNING : WorkflowStatus.CallState.RETRYING,
                    pause.tries().failures(),
                    isStuck(index, now),
                    Optional.of(text(pause.error())),
                    running
                            ? Optional.empty()
                            : instant(Math.max(now, nextTry(index).orElseThrow())));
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
                instant(dueAt));
    }

    public static WorkflowStatus.CallState stateOf(CommandStatus status) {
        return WorkflowStatus.CallState.valueOf(status.name());
    }
}
