package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.RpcResult;
import io.mpreg.concurrent.SerialExecutor;
import io.mpreg.engine.rpc.graph.CallArguments;
import io.mpreg.engine.rpc.graph.CommandEnd;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.FailureType;
import io.mpreg.engine.rpc.graph.RetryRules;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Previews;
import io.mpreg.engine.rpc.history.StepArguments;
import io.mpreg.engine.rpc.history.StepState;
import io.mpreg.engine.rpc.history.Verdicts;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.history.WorkflowView;
import io.mpreg.engine.rpc.peer.WorkflowPeers;
import io.mpreg.engine.rpc.provider.AttemptEnd;
import io.mpreg.engine.rpc.run.DrivenRequest;
import io.mpreg.engine.rpc.run.RequestMemory;
import io.mpreg.engine.rpc.run.TryEnd;
import io.mpreg.wire.rpc.StepTry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tries of one workflow in this process, and the reports on its stored outcomes. Not
 * thread-safe.
 */
final class Calls {

    private static final CallArguments NO_ARGUMENTS = new CallArguments(List.of(), Map.of());

    private final WorkflowStore store;
    private final WorkflowServices services;
    private final WorkflowHandle resident;
    private final LoadedCall call;
    private final History history;
    private final Waits waits;
    private final SerialExecutor<Runnable> serial;
    private final Consumer<Verdicts.Tried> listener;
    private final BuiltInSteps builtIns;

    /**
     * A try that has not ended.
     *
     * @param memory the heap of its arguments
     */
    private record Try(
            CommandPlan plan,
            RequestMemory memory,
            WorkflowView.Running shown,
            Consumer<TryEnd> listener) {}

    private final Map<Integer, Try> running = new HashMap<>();

    /** The searches for earlier tries, by the calls that wait for them. */
    private final Map<Integer, CompletableFuture<?>> searches = new HashMap<>();

    /** The number of the history's outcomes that have been reported. */
    private int reported;

    private @Nullable DrivenRequest request;

    Calls(
            WorkflowStore store,
            WorkflowHandle resident,
            LoadedCall call,
            History history,
            Waits waits,
            SerialExecutor<Runnable> serial,
            BuiltInSteps builtIns,
            Consumer<Verdicts.Tried> listener) {
        this.builtIns = builtIns;
        this.store = store;
        this.services = store.services;
        this.resident = resident;
        this.call = call;
        this.history = history;
        this.waits = waits;
        this.serial = serial;
        this.listener = listener;
        this.reported = history.ended().size();
    }

    private DrivenRequest request() {
        if (request != null) {
            return request;
        }
        DrivenRequest opened =
                services.requests()
                        .drive(
                                call.request(),
                                call.graph(),
                                Duration.ofMillis(
                                        Math.max(0, store.now(resident) - resident.since)),
                                call.caller(),
                                serial,
                                this::ended);
        request = opened;
        if (!resident.begun) {
            resident.begun = true;
            opened.started();
        }
        // Only the events of levels need the values.
        boolean values = call.request().progress() && call.request().intermediate();
        for (CommandPlan plan : inOrder(history.ended().subList(0, reported))) {
            opened.restore(plan, end(plan, values));
            noteIntent(plan);
        }
        return opened;
    }

    /* A command comes before its dependants, so that their events keep that order. */
    private List<CommandPlan> inOrder(List<CommandPlan> plans) {
        List<CommandPlan> sorted = new ArrayList<>(plans);
        sorted.sort(
                Comparator.<CommandPlan>comparingInt(
                                plan ->
                                        history.isCommand(plan.index())
                                                ? plan.level()
                                                : Integer.MAX_VALUE)
                        .thenComparingInt(CommandPlan::index));
        return sorted;
    }

    private CommandEnd end(CommandPlan plan, boolean withValue) {
        Fact.Outcome outcome = Objects.requireNonNull(history.outcome(plan.index()));
        String message = outcome.error().map(CommandOutcome.Error::message).orElse("");
        return switch (outcome.status()) {
            case SUCCEEDED ->
                    new CommandEnd.Succeeded(
                            withValue ? history.read(history.value(plan.index())) : Payload.NULL);
            case SKIPPED -> new CommandEnd.Skipped(outcome.skippedBecause().orElse(""));
            case TIMED_OUT -> new CommandEnd.TimedOut(message);
            case CANCELLED -> new CommandEnd.Cancelled(message);
            case FAILED -> {
                CommandOutcome.Error error = outcome.error().orElseThrow();
                yield new CommandEnd.Failed(
                        ErrorCode.of(error.code()).orElse(ErrorCode.EXECUTION_FAILED),
                        message,
                        new FailureType(
                                error.type().isEmpty() ? List.of() : List.of(error.type()),
                                error.refusal()));
            }
        };
    }

    /**
     * Begins a try.
     *
     * @param unprovided true if it has no stored start for lack of a provider, and so must not
     *     reach one that has come since
     * @return the reason why its arguments cannot be made; empty if the listener will get its end
     */
    Optional<CommandEnd> start(CommandPlan plan, StepState from, boolean unprovided) {
        CallArguments arguments;
        try {
            arguments =
                    from.callsFunction()
                            ? new StepArguments(history, waits, services.ends().gate()).of(plan)
                            : NO_ARGUMENTS;
        } catch (MpregException e) {
            if (!StepArguments.isFinal(e)) {
                throw e;
            }
            return Optional.of(new CommandEnd.Failed(e.code(), String.valueOf(e.getMessage())));
        }
        DrivenRequest driven = request();
        waits.timeLeft(plan).ifPresent(left -> driven.limit(plan, left));
        Duration timeout = driven.timeOf(plan.command());
        Optional<String> shown =
                from.callsFunction()
                        ? Optional.of(Previews.of(arguments, Previews.length(call.graph().calls())))
                        : history.tries(plan.index()).arguments();
        open(
                plan,
                arguments,
                shown,
                end ->
                        listener.accept(
                                new Verdicts.Tried(
                                        plan, from, end, shown, timeout, store.now(resident))));
        if (plan.isBuiltIn()) {
            var unused =
                    builtIns.run(plan, arguments.args())
                            .thenAccept(end -> serial.offer(() -> ended(plan, end)));
        } else {
            whenAlone(plan, from, timeout, () -> invoke(plan, from, arguments, unprovided));
        }
        return Optional.empty();
    }

    private void open(
            CommandPlan plan,
            CallArguments arguments,
            Optional<String> shown,
            Consumer<TryEnd> onEnd) {
        RequestMemory memory = new RequestMemory(services.host().requestMemory());
        memory.add(arguments.weight());
        running.put(
                plan.index(),
                new Try(
                        plan,
                        memory,
                        new WorkflowView.Running(store.now(resident), shown.orElse("")),
                        onEnd));
    }

    private void whenAlone(CommandPlan plan, StepState from, Duration timeout, Runnable invoke) {
        EarlierTries earlier = new EarlierTries(resident, call.stored(), history, services.peers());
        List<CommandPlan> awaited = earlier.toAwait(plan, from);
        if (awaited.isEmpty()) {
            invoke.run();
            return;
        }
        CompletableFuture<Optional<TryEnd>> search = earlier.search(plan, awaited, timeout);
        searches.put(plan.index(), search);
        Consumer<Optional<TryEnd>> goOn =
                found -> {
                    if (searches.remove(plan.index(), search)) {
                        found.ifPresentOrElse(end -> ended(plan, end), invoke);
                    }
                };
        var unused = search.thenAccept(found -> serial.offer(() -> goOn.accept(found)));
    }

    private void invoke(
            CommandPlan plan, StepState from, CallArguments arguments, boolean unprovided) {
        if (from == StepState.AWAITED) {
            endUncalled(plan, AttemptEnd.unknown("its last try has left no value").outcome());
        } else if (unprovided) {
            endUncalled(
                    plan,
                    new CommandEnd.Failed(
                            ErrorCode.UNKNOWN_FUNCTION,
                            services.requests()
                                    .selector()
                                    .noProviderMessage(plan.requirements(), resident.priority)));
        } else if (plan.plans() && !services.peersSay(WorkflowPeers::runsStages)) {
            // A node of 0.5.0 may have stored the workflow, as it cannot tell a planning step.
            endUncalled(
                    plan,
                    new CommandEnd.Failed(
                            ErrorCode.PROVIDER_UNREACHABLE,
                            "a planning step waits until all nodes run release 0.6"));
        } else if (!store.records.isCurrent()) {
            endUncalled(
                    plan,
                    new CommandEnd.Failed(
                            ErrorCode.PROVIDER_UNREACHABLE, "this node may start no call now"));
        } else {
            request()
                    .start(
                            plan,
                            arguments,
                            history.tries(plan.index()).attempts(),
                            terms(plan, from));
        }
    }

    private void endUncalled(CommandPlan plan, CommandEnd end) {
        serial.offer(() -> ended(plan, TryEnd.of(end, history.tries(plan.index()).attempts())));
    }

    private StepTry terms(CommandPlan plan, StepState from) {
        if (from == StepState.INQUIRED) {
            return StepTry.inquiry(call.stored().run()).inRound(history.roundOf(plan));
        }
        Optional<PlanLimits> limits =
                plan.plans() ? Optional.of(PlanLimits.of(call, plan, store)) : Optional.empty();
        return new StepTry(
                call.stored().run(),
                from == StepState.UNDOING ? StepTry.Purpose.UNDO : StepTry.Purpose.CALL,
                from == StepState.SETTLING
                        ? List.of()
                        : RetryRules.repeatedRefusals(
                                plan.command(), history.tries(plan.index()).failures()),
                limits.map(PlanLimits::maxBytes)
                        .orElse(store.records.maxBytes() - Verdicts.FACT_BYTES),
                false,
                from == StepState.UNDOING
                        ? List.of()
                        : store.unrecorded(resident, history, waits).compensations(),
                history.onPurpose,
                history.onPurpose && from == StepState.SETTLING,
                history.roundOf(plan),
                limits.map(PlanLimits::terms));
    }

    /**
     * Asks for the row of a call of which no try runs any more, and voids it if there is none. The
     * call counts as running until the future completes, on the workflow's executor.
     */
    CompletableFuture<CommandEnd> voidRow(CommandPlan plan) {
        CompletableFuture<CommandEnd> answer = new CompletableFuture<>();
        DrivenRequest driven = request();
        Fact.Tries tries = history.tries(plan.index());
        open(plan, NO_ARGUMENTS, tries.arguments(), end -> answer.complete(end.end()));
        Runnable ask =
                () ->
                        driven.start(
                                plan,
                                NO_ARGUMENTS,
                                tries.attempts(),
                                StepTry.voiding(call.stored().run())
                                        .inRound(history.roundOf(plan)));
        Consumer<Optional<TryEnd>> goOn =
                found -> {
                    if (!answer.isDone()) {
                        found.ifPresentOrElse(end -> ended(plan, end), ask);
                    }
                };
        var unused =
                new EarlierTries(resident, call.stored(), history, services.peers())
                        .search(plan, List.of(plan), driven.timeOf(plan.command()))
                        .thenAccept(found -> serial.offer(() -> goOn.accept(found)));
        return answer;
    }

    private void ended(CommandPlan plan, TryEnd end) {
        Try over = running.remove(plan.index());
        if (over != null) {
            over.memory.close();
            over.listener.accept(end);
        }
    }

    /** Drops the tries that still search for earlier ones, and so have called nothing. */
    void dropSearching() {
        searches.keySet()
                .forEach(index -> Objects.requireNonNull(running.remove(index)).memory.close());
        searches.clear();
    }

    Optional<WorkflowView.Running> shown(int index) {
        return Optional.ofNullable(running.get(index)).map(Try::shown);
    }

    boolean runs(Predicate<CommandPlan> test) {
        for (Try one : running.values()) {
            if (test.test(one.plan)) {
                return true;
            }
        }
        return false;
    }

    boolean isRunning(int index) {
        return running.containsKey(index);
    }

    int running() {
        return running.size();
    }

    void interrupt(int index, String reason) {
        request().interrupt(index, reason);
    }

    /** Reports the outcomes that have come since the last time. */
    void report() {
        List<CommandPlan> all = history.ended();
        if (reported < all.size()) {
            DrivenRequest driven = request();
            List<CommandPlan> fresh = inOrder(all.subList(reported, all.size()));
            reported = all.size();
            fresh.forEach(this::noteIntent);
            fresh.forEach(plan -> driven.ended(plan, end(plan, false)));
        }
    }

    private void noteIntent(CommandPlan plan) {
        Fact.Stop stop = history.stop();
        if (stop != null && stop.isCancellation()) {
            request().cancelledOnPurpose();
        }
        if (history.isCommand(plan.index())
                && Objects.requireNonNull(history.outcome(plan.index()))
                        .error()
                        .filter(CommandOutcome.Error::refusal)
                        .isPresent()) {
            request().refused();
        }
    }

    /** Reports the end of the request. */
    void finish(RpcResult result) {
        report();
        request().finish(result);
        request = null;
    }

    /** Cancels the tries, and leaves the open requests of the node. */
    void suspend() {
        dropSearching();
        List.copyOf(running.values())
                .forEach(
                        one ->
                                ended(
                                        one.plan,
                                        TryEnd.of(
                                                new CommandEnd.Cancelled("the node is stopping"),
                                                0)));
        if (request != null) {
            request.suspend();
            request = null;
        }
    }
}
