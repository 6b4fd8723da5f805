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
import io.mpreg.engine.rpc.graph.LazyJson;
import io.mpreg.engine.rpc.graph.RetryRules;
import io.mpreg.engine.rpc.graph.Template;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Previews;
import io.mpreg.engine.rpc.history.StepState;
import io.mpreg.engine.rpc.history.Verdicts;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.history.WorkflowView;
import io.mpreg.engine.rpc.provider.StepQuery;
import io.mpreg.engine.rpc.run.DrivenRequest;
import io.mpreg.engine.rpc.run.OpenRequest;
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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The tries of one workflow in this process, and the reports on its stored outcomes. Not
 * thread-safe.
 */
final class Calls {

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
            CommandPlan plan, StepState from, RequestMemory memory, WorkflowView.Running shown) {}

    private final Map<Integer, Try> running = new HashMap<>();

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
            noteRefusal(plan);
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
     * @param alone true if it must not reach its function while an earlier try of its step runs
     * @return the reason why its arguments cannot be made; empty if the listener will get its end
     */
    Optional<CommandEnd> start(CommandPlan plan, StepState from, boolean alone) {
        // The references of a compensation stand in the name of the command that it undoes.
        CommandPlan named = call.graph().commandOf(plan);
        Map<String, LazyJson> values = new HashMap<>();
        CallArguments arguments;
        try {
            arguments =
                    CallArguments.of(
                            plan,
                            name ->
                                    values.computeIfAbsent(
                                            name, first -> new LazyJson(value(named, first))),
                            services.ends().gate());
        } catch (Template.Unresolvable e) {
            return Optional.of(unresolvable(plan, e.getMessage()));
        } catch (MissingValue e) {
            return Optional.of(
                    unresolvable(
                            plan,
                            "it refers to '"
                                    + e.getMessage()
                                    + "', whose value could not be stored"));
        } catch (MpregException e) {
            if (e.code() != ErrorCode.PAYLOAD_TOO_LARGE && e.code() != ErrorCode.BAD_REQUEST) {
                throw e;
            }
            return Optional.of(new CommandEnd.Failed(e.code(), String.valueOf(e.getMessage())));
        }
        DrivenRequest driven = request();
        waits.timeLeft(plan).ifPresent(left -> driven.limit(plan, left));
        RequestMemory memory = new RequestMemory(services.host().requestMemory());
        memory.add(arguments.weight());
        running.put(
                plan.index(),
                new Try(
                        plan,
                        from,
                        memory,
                        new WorkflowView.Running(
                                store.now(resident),
                                Previews.of(arguments, Previews.length(call.graph().calls())))));
        int attempts = history.tries(plan.index()).attempts();
        if (plan.isBuiltIn()) {
            var unused =
                    builtIns.run(plan, arguments.args())
                            .thenAccept(end -> serial.offer(() -> ended(plan, TryEnd.of(end, 1))));
        } else if (alone) {
            whenAlone(plan, named, () -> driven.start(plan, arguments, attempts, terms(plan)));
        } else {
            driven.start(plan, arguments, attempts, terms(plan));
        }
        return Optional.empty();
    }

    private StepTry terms(CommandPlan plan) {
        return new StepTry(
                call.stored().run(),
                history.isCommand(plan.index()) ? StepTry.Purpose.CALL : StepTry.Purpose.UNDO,
                RetryRules.repeatedRefusals(plan.command(), history.tries(plan.index()).failures()),
                store.records.maxBytes() - Verdicts.FACT_BYTES);
    }

    private void whenAlone(CommandPlan plan, CommandPlan step, Runnable start) {
        StepQuery query =
                new StepQuery(
                        resident.id,
                        step.name(),
                        step.command().function(),
                        call.caller().caller().principal(),
                        request().timeOf(step.command()));
        var unused =
                services.peers()
                        .thenCompose(peers -> peers.stillRuns(query))
                        .handle(
                                (node, failure) ->
                                        failure == null
                                                ? node.map(
                                                        id ->
                                                                "an earlier try of the step may still run at node '"
                                                                        + id
                                                                        + "'")
                                                : Optional.of(
                                                        "an earlier try of the step may still run: "
                                                                + OpenRequest.failure(failure)
                                                                        .getMessage()))
                        .thenAccept(
                                obstacle ->
                                        serial.offer(
                                                () -> {
                                                    if (obstacle.isEmpty()
                                                            && isRunning(plan.index())
                                                            && store.records.isCurrent()) {
                                                        start.run();
                                                    } else {
                                                        ended(
                                                                plan,
                                                                TryEnd.of(
                                                                        new CommandEnd.Failed(
                                                                                ErrorCode
                                                                                        .PROVIDER_UNREACHABLE,
                                                                                obstacle.orElse(
                                                                                        "this node may start no call now")),
                                                                        history.tries(plan.index())
                                                                                .attempts()));
                                                    }
                                                }));
    }

    private static CommandEnd unresolvable(CommandPlan plan, @Nullable String reason) {
        return new CommandEnd.Failed(
                ErrorCode.UNRESOLVABLE_REFERENCE, "command '" + plan.name() + "': " + reason);
    }

    /** A reference to a command that has had its effect, and has no value. */
    private static final class MissingValue extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MissingValue(String command) {
            super(command, null, false, false);
        }
    }

    private Payload value(CommandPlan named, String name) {
        Integer command = call.graph().indexes().get(name);
        if (command == null) {
            return waits.value(call.graph().event(named, name));
        }
        if (!Objects.requireNonNull(history.outcome(command)).succeeded()) {
            throw new MissingValue(name);
        }
        return history.read(history.value(command));
    }

    private void ended(CommandPlan plan, TryEnd end) {
        Try over = running.remove(plan.index());
        if (over != null) {
            over.memory.close();
            listener.accept(
                    new Verdicts.Tried(
                            plan,
                            over.from,
                            end,
                            Optional.of(over.shown.arguments()),
                            store.now(resident)));
        }
    }

    Optional<WorkflowView.Running> shown(int index) {
        return Optional.ofNullable(running.get(index)).map(Try::shown);
    }

    boolean runs(String function) {
        for (Try one : running.values()) {
            if (one.plan.command().function().equals(function)) {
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
            fresh.forEach(this::noteRefusal);
            fresh.forEach(plan -> driven.ended(plan, end(plan, false)));
        }
    }

    private void noteRefusal(CommandPlan plan) {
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
        running.values().forEach(one -> one.memory.close());
        running.clear();
        if (request != null) {
            request.suspend();
            request = null;
        }
    }
}
