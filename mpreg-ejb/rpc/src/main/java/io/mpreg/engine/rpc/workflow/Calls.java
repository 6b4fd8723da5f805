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
import io.mpreg.engine.rpc.graph.Template;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.run.DrivenRequest;
import io.mpreg.engine.rpc.run.RequestMemory;
import io.mpreg.engine.rpc.run.TryEnd;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The tries of one workflow in this process, and the reports on its stored outcomes. Not
 * thread-safe.
 */
final class Calls {

    private final WorkflowStore store;
    private final WorkflowServices services;
    private final Resident resident;
    private final LoadedCall call;
    private final History history;
    private final Waits waits;
    private final SerialExecutor<Runnable> serial;
    private final BiConsumer<CommandPlan, TryEnd> listener;

    /** The heap of the arguments of each running call. */
    private final Map<Integer, RequestMemory> running = new HashMap<>();

    private final BitSet reported = new BitSet();
    private @Nullable DrivenRequest request;

    Calls(
            WorkflowStore store,
            Resident resident,
            LoadedCall call,
            History history,
            Waits waits,
            SerialExecutor<Runnable> serial,
            BiConsumer<CommandPlan, TryEnd> listener) {
        this.store = store;
        this.services = store.services;
        this.resident = resident;
        this.call = call;
        this.history = history;
        this.waits = waits;
        this.serial = serial;
        this.listener = listener;
        for (int i = 0; i < call.graph().calls(); i++) {
            reported.set(i, history.outcome(i) != null);
        }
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
        forEachPlan(
                plan -> {
                    if (reported.get(plan.index())) {
                        opened.restore(plan, end(plan, values));
                    }
                });
        return opened;
    }

    /* A command comes before its dependants, so that their events keep that order. */
    private void forEachPlan(Consumer<CommandPlan> action) {
        call.graph()
                .levels()
                .forEach(
                        level -> level.forEach(i -> action.accept(call.graph().commands().get(i))));
        call.graph().compensations().values().forEach(action);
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
     * @param named the command in whose name the references stand: itself, or the one that it
     *     undoes
     * @return the reason why its arguments cannot be made; empty if the listener will get its end
     */
    Optional<CommandEnd> start(CommandPlan plan, CommandPlan named) {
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
        RequestMemory memory = new RequestMemory(services.host().requestMemory());
        memory.add(arguments.weight());
        running.put(plan.index(), memory);
        driven.start(plan, arguments, history.tries(plan.index()).attempts());
        return Optional.empty();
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

    private void ended(CommandPlan plan, TryEnd tried) {
        RequestMemory memory = running.remove(plan.index());
        if (memory != null) {
            memory.close();
            listener.accept(plan, tried);
        }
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
        for (int i = reported.nextClearBit(0);
                i < call.graph().calls();
                i = reported.nextClearBit(i + 1)) {
            if (history.outcome(i) != null) {
                if (hasRefusal()) {
                    request().refused();
                }
                forEachPlan(this::report);
                return;
            }
        }
    }

    private boolean hasRefusal() {
        return call.graph().commands().stream()
                .map(plan -> history.outcome(plan.index()))
                .anyMatch(
                        outcome ->
                                outcome != null
                                        && outcome.error()
                                                .filter(CommandOutcome.Error::refusal)
                                                .isPresent());
    }

    private void report(CommandPlan plan) {
        if (!reported.get(plan.index()) && history.outcome(plan.index()) != null) {
            request().ended(plan, end(plan, false));
            reported.set(plan.index());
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
        running.values().forEach(RequestMemory::close);
        running.clear();
        if (request != null) {
            request.suspend();
            request = null;
        }
    }
}
