package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.ResultComposer;
import io.mpreg.engine.rpc.history.StepState;
import io.mpreg.engine.rpc.history.Verdicts;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.history.WorkflowView;
import io.mpreg.engine.rpc.peer.SentSignal;
import io.mpreg.engine.rpc.peer.SignalAddress;
import io.mpreg.engine.rpc.peer.WorkflowCopy;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.run.OpenRequests;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The course of one submitted request. After each task, {@link #advance} looks at the stored facts
 * and does whatever they call for, so a request goes on after a crash exactly as it does after any
 * step.
 *
 * <p><b>Threads.</b> All methods run on the serial executor of its activation.
 */
final class Workflow implements WorkflowView.Present {

    private static final long FIRST_PAUSE_MS = 1_000;
    private static final long MAX_PAUSE_MS = 60_000;

    /** The first pause for a cancelled try, which usually ends at once. */
    private static final long FIRST_LOOK_MS = 20;

    /** The time after which a node that may not start calls looks again. */
    private static final long HOLD_MS = 200;

    /**
     * The parts that the workflows of a store share.
     *
     * @param rouse wakes one of them, without keeping its activation on the heap until then
     */
    record Shared(
            WorkflowStore store,
            Watches watches,
            Endings endings,
            FunctionTurns turns,
            Consumer<WorkflowHandle> rouse,
            Consumer<WorkflowHandle> lineUp) {}

    private final Shared all;
    private final WorkflowHost activation;
    private final WorkflowStore store;
    private final WorkflowHandle resident;
    private final LoadedCall call;
    private final Graph graph;
    private final History history;
    private final Waits waits;
    private final Verdicts verdicts;
    private final FactWriter writer;
    private final Calls calls;
    private final Starts starts;
    private final Arrivals arrivals;
    private final AwaitedEnds otherEnds;
    private final WorkflowView view;

    private final Stopping stopping;
    private final Stages stages;
    final Reports reports;

    private @Nullable CompletableFuture<Boolean> idle;

    /**
     * Yields the workflow of the next stage, or fails if its write is refused; null until the
     * change begins.
     */
    private @Nullable CompletableFuture<Workflow> successor;

    private boolean finishing;
    private long wakeAt;

    Workflow(
            Shared all,
            WorkflowHost activation,
            WorkflowHandle resident,
            LoadedCall call,
            History history,
            boolean continued,
            BuiltInSteps builtIns,
            AwaitedEnds otherEnds) {
        this.otherEnds = otherEnds;
        this.all = all;
        this.activation = activation;
        this.store = all.store;
        this.resident = resident;
        this.call = call;
        this.graph = call.graph();
        this.history = history;
        this.waits = new Waits(history, call.request());
        DurableSettings settings = store.services.settings();
        this.verdicts =
                new Verdicts(
                        history,
                        store.services.retries(),
                        store.services.requests().selector()::isListed,
                        TriggeredCalls.includes(call.request())
                                ? settings.triggeredLifetimeMs()
                                : settings.lifetime().toMillis(),
                        settings.triggeredLifetimeMs(),
                        store.records.maxBytes());
        this.writer =
                new FactWriter(store, resident, history, activation.serial(), this::startsWith);
        this.calls =
                new Calls(
                        store,
                        resident,
                        call,
                        history,
                        waits,
                        activation.serial(),
                        builtIns,
                        this::tryEnded);
        this.arrivals =
                new Arrivals(
                        history,
                        waits,
                        writer,
                        resident,
                        all.watches.sourceOf(resident, history.onPurpose),
                        () -> all.rouse.accept(resident),
                        call.stored().oneEventEach());
        this.view = new WorkflowView(history, waits, this);
        this.reports = new Reports(store, resident, call, history, waits, view, writer, arrivals);
        this.starts =
                new Starts(
                        store.services,
                        activation,
                        resident,
                        call,
                        history,
                        writer,
                        calls,
                        continued);
        this.stages = new Stages(store, resident, call, history, waits, writer, all.turns);
        this.stopping =
                new Stopping(
                        resident,
                        history,
                        waits,
                        writer,
                        calls,
                        starts,
                        store.unrecorded(resident, history, waits));
    }

    /** Does all that is due, and returns the time at which more will be. */
    long advance() {
        wakeAt = Waits.NEVER;
        if (successor != null) {
            markTrouble(store.now(resident));
            return wakeAt;
        }
        if (!finishing
                && isIdle()
                && store.postpones(resident, () -> all.lineUp.accept(resident))) {
            Optional.ofNullable(idle).ifPresent(move -> move.complete(false));
            return wakeAt;
        }
        long now = store.now(resident);
        if (!finishing
                && resident.halt == null
                && history.isComplete()
                && isIdle()
                && !stages.isDue()) {
            finish();
        }
        CompletableFuture<Boolean> awaited = idle;
        if (awaited != null && (finishing || isIdle())) {
            idle = null;
            awaited.complete(!finishing);
        }
        if (resident.halt != null) {
            return wakeAt;
        }
        if (!finishing && store.guard.holds(resident, wakeUp(all, resident))) {
            if (starts.isTakenOver()) {
                starts.withdrawUnused();
            }
            return wakeAt;
        }
        if (!finishing) {
            calls.report();
            boolean mayStart = starts.takeOver(verdicts, now);
            dueAt(stopping.beginIfDue(now));
            all.watches.retain(resident, this::awaitsEvent);
            if (stages.isDue()) {
                changeStageIfIdle();
            } else if (mayStart && !stopping.isBeingStored()) {
                dueAt(activation.expectsMore() ? Waits.NEVER : arrivals.expire(now));
                if (resident.hurried && isIdle()) {
                    resident.hurried = false;
                    resident.retryAt = 0;
                    otherEnds.lookAgain();
                }
                history.forEachDue(command -> advance(command, now));
                history.dueCompensations().forEach(undo -> startIfDue(undo, 0, now));
                dueAt(otherEnds.look(now, this::isBusy));
            }
            starts.withdrawUnused();
            dueAt(starts.nextTurnEnd(now));
        }
        resident.state =
                WorkflowView.state(history, finishing || calls.running() > 0 || !writer.isIdle());
        resident.cause = view.cause().orElse(null);
        if (resident.moveTo(history, stopping.hasBegun())) {
            store.services.announce(resident.id);
        }
        markTrouble(now);
        dueAt(view.nextTrouble(now));
        return wakeAt;
    }

    private void markTrouble(long now) {
        store.services
                .counts()
                .mark(resident, reports.trouble(now).map(WorkflowView.Trouble::text));
    }

    /* Only the first stage has events, and a later round uses their indexes again. */
    private boolean awaitsEvent(int event) {
        return call.round().number() == 1 && waits.isOpen(event);
    }

    private void changeStageIfIdle() {
        if (isIdle()) {
            CompletableFuture<Workflow> next = new CompletableFuture<>();
            stages.change(idle == null, progressOfSteps(), next::completeExceptionally);
            successor = next;
        }
    }

    /** Returns its next stage, once that is stored and {@link #handOver} is due. */
    Optional<LoadedCall> nextStage() {
        return stages.stored();
    }

    /** Ends this stage, and passes those who wait to the workflow of the next. */
    void handOver(Supplier<Workflow> loader) {
        CompletableFuture<Workflow> awaited = Objects.requireNonNull(successor);
        Workflow next;
        try {
            calls.report();
            calls.suspend();
            // A loop would otherwise collect an entry for each wait and each child.
            resident.overdue = Map.of();
            store.services.expectations().forget(resident);
            next = loader.get();
        } catch (RuntimeException e) {
            awaited.completeExceptionally(e);
            Optional.ofNullable(idle).ifPresent(move -> move.complete(false));
            throw e;
        }
        next.idle = idle;
        if (next.arrivals.awaitsSignals()) {
            store.services.announce(resident.id);
        }
        awaited.complete(next);
    }

    /** Puts a question to this workflow, or to that of the next stage if the change has begun. */
    <T> CompletableFuture<T> inItsStage(Function<Workflow, CompletableFuture<T>> question) {
        return successor == null ? question.apply(this) : successor.thenCompose(question);
    }

    long planBytes() {
        return call.round().planBytes();
    }

    /* It is static, so that a hold does not keep the history on the heap. */
    private static Runnable wakeUp(Shared all, WorkflowHandle resident) {
        return () -> all.lineUp.accept(resident);
    }

    private void dueAt(long time) {
        wakeAt = Math.min(wakeAt, time);
    }

    /** Returns whether it keeps its turn for a function. */
    boolean needsTurn(String function) {
        return starts.needsTurn(function, store.now(resident));
    }

    /* A workflow that is to move or to stop begins no further step. */
    private List<Integer> startsWith(Fact fact) {
        return idle != null || resident.halt != null || stopping.hasBegun() || !starts.isTakenOver()
                ? List.of()
                : starts.with(fact);
    }

    @Override
    public long retryAt() {
        return resident.retryAt;
    }

    @Override
    public Optional<WorkflowView.Running> running(int index) {
        return calls.shown(index);
    }

    @Override
    public boolean isBusy(int index) {
        return calls.isRunning(index)
                || writer.concerns(index)
                || writer.edits(index)
                || starts.isInherited(index);
    }

    private void advance(CommandPlan command, long now) {
        int index = command.index();
        if (history.outcome(index) != null || isBusy(index)) {
            return;
        }
        Fact.Stop stop = history.stop();
        Optional<CommandEnd> failure = waits.failure(command);
        Optional<String> omitted =
                waits.isReached(command) ? history.omittedBy(command) : Optional.empty();
        if (omitted.isPresent()) {
            write(Fact.Outcome.omitted(index, now, omitted.get()), Payload.NULL);
        } else if (stop != null && !stopping.leavesOpen(command)) {
            write(history.stopped(index, stop, now), Payload.NULL);
        } else if (failure.isPresent()
                && (command.conditions().isEmpty() || waits.isReached(command))) {
            write(Fact.Outcome.of(index, now, failure.get(), Fact.Tries.NONE), Payload.NULL);
        } else {
            long start = waits.startAt(command);
            if (start != Waits.NEVER && !awaitsCancellation(command, start, now)) {
                Optional<Fact.Pause> brake =
                        command.plans() ? stages.brake(command, now) : Optional.empty();
                brake.ifPresentOrElse(
                        pause -> write(pause, Payload.NULL),
                        () -> startIfDue(command, waits.isTimed(command) ? start : 0, now));
            }
        }
    }

    /* Whoever cancels within a delay expects that its step does not begin. */
    private boolean awaitsCancellation(CommandPlan command, long start, long now) {
        if (start > now
                || !waits.isTimed(command)
                || history.stop() != null
                || history.pause(command.index()) != null
                || WorkflowFunctions.serves(resident.origin.kind())) {
            return false;
        }
        OptionalLong look = arrivals.endDelay(command.index(), start, now);
        look.ifPresent(this::dueAt);
        return look.isPresent();
    }

    private void startIfDue(CommandPlan plan, long first, long now) {
        if (isBusy(plan.index())) {
            return;
        }
        long due =
                FamilyNews.waits(history, plan.index())
                        ? resident.news()
                                .nextLook(
                                        history,
                                        plan.index(),
                                        now,
                                        store.services.peersSay(WorkflowPeers::isAlone))
                        : view.nextTry(plan.index()).orElse(first);
        if (due > now) {
            dueAt(due);
        } else if (!store.records.isCurrent() || store.services.waiting().isFull()) {
            dueAt(now + HOLD_MS);
        } else if (starts.hasRoom(plan)) {
            StepState state = stopping.stateOf(plan);
            if ((state == StepState.AWAITED || isAllowed(plan, now))
                    && starts.takeTurn(plan, now)) {
                start(plan, state, now);
            }
        }
    }

    private void start(CommandPlan plan, StepState state, long now) {
        boolean lacksStart = state.callsFunction() && starts.lacksStart(plan);
        if (lacksStart && starts.isProvided(plan)) {
            starts.store(plan);
        } else {
            calls.start(plan, state, lacksStart)
                    .ifPresent(
                            end ->
                                    write(
                                            verdicts.unresolvable(
                                                    plan, end, state.isInDoubt(), now),
                                            Payload.NULL));
        }
    }

    /** Pauses a call that its author may not make now. */
    private boolean isAllowed(CommandPlan plan, long now) {
        Optional<MpregException> denial = call.denial(plan);
        if (denial.isPresent()) {
            pause(
                    verdicts.denied(
                            plan,
                            denial.get(),
                            history.isCommand(plan.index()) && stopping.isInDoubt(plan),
                            now),
                    now);
            dueAt(resident.retryAt);
        }
        return denial.isEmpty();
    }

    private void tryEnded(Verdicts.Tried tried) {
        CommandPlan plan = tried.plan();
        int index = plan.index();
        if ((tried.end().end() instanceof CommandEnd.Cancelled && !history.awaitsLateValue(plan))
                || history.outcome(index) != null
                || store.isClosed()) {
            return;
        }
        long now = tried.now();
        if (plan.isChild() && stopping.hasBegun() && tried.from() != StepState.SETTLING) {
            // The stop came during this try, so the child has yet to hear of it.
            resident.news().add(index);
        }
        // After a stop no plan runs, so any value settles its step.
        Verdicts.Verdict verdict =
                verdicts.of(
                        plan.plans() && !stopping.hasBegun() ? stages.checked(tried) : tried,
                        stopping.hasBegun());
        if (verdict.fact() instanceof Fact.Pause pause) {
            pause(pause, now);
            if (verdict.stopsRequest()) {
                var unused = stopping.begin(Optional.of(plan.name()), pause.error(), now);
            }
        } else if (isLast(verdict.fact())) {
            // The result or the next stage holds this outcome, which saves a write.
            history.add(verdict.fact(), History.UNSTORED, verdict.value());
            view.hide(index);
            if (stages.isDue()) {
                changeStageIfIdle();
            }
        } else {
            write(verdict.fact(), verdict.value());
        }
    }

    private boolean isLast(Fact fact) {
        return history.openCommands() == 1
                && !stopping.hasBegun()
                && !history.mustStop()
                && calls.running() == 0
                && writer.isIdle()
                && fact instanceof Fact.Outcome outcome
                && outcome.succeeded();
    }

    private void pause(Fact.Pause pause, long now) {
        Fact.Pause earlier = history.pause(pause.call());
        resident.noteObstacle(pause.error().message());
        if (pause.obstacle() && !FamilyNews.isWait(history, pause)) {
            long first = pause.hold() == Fact.Hold.ANSWER ? FIRST_LOOK_MS : FIRST_PAUSE_MS;
            boolean looksFirst =
                    pause.hold() == Fact.Hold.ANSWER
                            && history.hold(pause.call()) != Fact.Hold.ANSWER;
            resident.retryAt =
                    looksFirst
                            ? 0
                            : now
                                    + Math.min(
                                            MAX_PAUSE_MS, Math.max(0, now - pause.until()) + first);
        } else if (!pause.obstacle() && !history.isCommand(pause.call())) {
            store.services.counts().failedCompensations.increment();
        }
        // A function that stays away for a day costs one write.
        if (earlier == null
                || !pause.obstacle()
                || !earlier.obstacle()
                || earlier.doubt() != pause.doubt()
                || !earlier.vanished().equals(pause.vanished())
                || earlier.hold() != pause.hold()
                || history.starts.isOpen(pause.call())
                || history.isOvertaken(pause.call())
                || !earlier.error().code().equals(pause.error().code())) {
            write(pause, Payload.NULL);
        }
    }

    private void write(Fact fact, Payload value) {
        var unused = writer.write(fact, value);
    }

    private void finish() {
        ResultComposer composer =
                new ResultComposer(call.stored(), resident.origin, history, call.caller().codec());
        Endings.Announcement announcement = all.endings.prepare(call.stored());
        ResultComposer.Composed result =
                composer.compose(view, announcement.id(), store.now(), store.records.maxBytes());
        finishing = true;
        writer.writeEnd(
                result.end(),
                result.record(),
                ref -> {
                    all.endings.ended(resident, call.stored(), result, ref, announcement);
                    calls.finish(result.result());
                });
    }

    boolean isIdle() {
        return calls.running() == 0 && writer.isIdle() && starts.isIdle();
    }

    /**
     * Yields true on this executor when no call or write is under way; false if the request ends
     * first.
     */
    CompletableFuture<Boolean> whenIdle() {
        if (idle == null || idle.isDone()) {
            idle = new CompletableFuture<>();
        }
        return idle;
    }

    /** Returns its {@link WorkflowCopy#progress}. */
    long progress() {
        return history.stop() != null ? WorkflowCopy.STOPPING : progressOfSteps();
    }

    private long progressOfSteps() {
        return call.round().past().progress()
                + WorkflowCopy.progressOf(
                        graph.events().stream()
                                .mapToLong(event -> history.arrivals(event.index()).size())
                                .sum(),
                        history.ended().size());
    }

    void suspend() {
        resident.countIn(store.services.fit().remaining(), history);
        Optional.ofNullable(successor)
                .ifPresent(next -> next.completeExceptionally(OpenRequests.stopping()));
        calls.suspend();
    }

    /** Takes a message for an event. The future completes when its effect is stored. */
    CompletableFuture<Boolean> offer(int event, UnifiedMessage message) {
        return stopping.hasBegun() || call.round().number() > 1
                ? CompletableFuture.completedFuture(false)
                : arrivals.offer(event, message, store.now(resident));
    }

    /**
     * Stores the end of a workflow for which a later step waits. The next look finds it again if
     * this one is moving.
     */
    void offer(Fact.OtherEnd end) {
        if (!finishing
                && successor == null
                && idle == null
                && resident.halt == null
                && otherEnds.isNew(end)) {
            write(end, Payload.NULL);
        }
    }

    /** Yields true once a wait has a signal, and false if it cannot tell yet which one will. */
    CompletableFuture<Boolean> signal(SentSignal signal, Permissions by) {
        CallRights.authorizeSignal(by, signal.name(), call.stored().caller(), call.guarded());
        if (resident.halt != null) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "the workflow is moving to another node");
        }
        if (signal.name().equals(SignalAddress.UNDO)
                && by.caller().origin() == Caller.Origin.NODE) {
            return finishing
                    ? CompletableFuture.completedFuture(false)
                    : stopping.undoForParent(store.now(resident));
        }
        return arrivals.signal(signal, stopping.hasBegun(), store.now(resident));
    }

    /** Returns the decisions that are open to a caller, or refuses a caller who may not cancel. */
    Decisions decisions(Permissions by) {
        CallRights.authorizeCancel(by, call.stored().caller(), call.guarded());
        return new Decisions(
                resident,
                history,
                waits,
                writer,
                stopping,
                calls::voidRow,
                new DecisionChecks(
                        history,
                        call,
                        by,
                        store.services.fit().functions(),
                        store.records.maxBytes() - Verdicts.FACT_BYTES),
                this::isBusy,
                store.now(resident));
    }
}
