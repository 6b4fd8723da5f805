package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.graph.GraphBuilder;
import io.mpreg.engine.rpc.graph.StageRules;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.Round;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.provider.ProviderSelector;
import io.mpreg.wire.rpc.StagePlan;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A stored request with the graph of its round.
 *
 * @param first the request as it is stored
 * @param stored the same with the steps of its round
 * @param caller the submitter, with the permissions of today
 * @param begun the records of the stages that this activation has stored, by their references and
 *     without their plans. They spare each further stage their decoding
 */
record LoadedCall(
        StoredCall first,
        StoredCall stored,
        Round round,
        Graph graph,
        ClientContext caller,
        Map<Long, FactRecord> begun) {

    /**
     * Builds the graph of a request's first stage.
     *
     * @throws MpregException if it is no valid graph
     */
    static LoadedCall of(StoredCall first, WorkflowServices services) {
        return of(first, Round.first(first), services);
    }

    static LoadedCall of(StoredCall first, Round round, WorkflowServices services) {
        ClientContext caller = services.own().forCaller(first.caller());
        StoredCall stored = first.withSteps(stepsOf(first, round), round.number() == 1);
        return new LoadedCall(
                first,
                stored,
                round,
                GraphBuilder.ofStored(services.host().settings(), stored.request(), caller),
                caller,
                Map.of());
    }

    /* The last stage of a child stays open for as long as its parent may want it undone. */
    private static List<Command> stepsOf(StoredCall first, Round round) {
        List<Command> steps = round.commands();
        if (first.parent().isEmpty()
                || steps.stream().noneMatch(step -> step.compensation().isPresent())
                || (round.present().to() > round.present().from()
                        && StagePlan.plans(steps.getLast()))) {
            return steps;
        }
        List<Command> all = new ArrayList<>(steps);
        all.add(Command.of(StageRules.AWAIT_PARENT, WorkflowFunctions.AWAIT_PARENT));
        return all;
    }

    /** Returns a new workflow whose record has the starts of some steps. */
    LoadedCall withStarts(List<Integer> steps) {
        StoredCall started = first.withStarts(steps);
        return new LoadedCall(
                started,
                started.withSteps(request().commands(), true),
                round,
                graph,
                caller,
                begun);
    }

    /**
     * Returns this call once its last stage is stored.
     *
     * @param former the call of the stage before
     */
    LoadedCall storedAs(Round known, long ref, FactRecord record, LoadedCall former) {
        Map<Long, FactRecord> records = new HashMap<>(former.begun);
        records.values().removeIf(one -> former.round.stage(one.stage()).isEmpty());
        records.put(
                ref,
                new FactRecord(
                        record.requestId(),
                        record.since(),
                        record.fact(),
                        Payload.NULL,
                        record.starts(),
                        record.stage()));
        return new LoadedCall(first, stored, known, graph, caller, records);
    }

    RpcRequest request() {
        return stored.request();
    }

    /**
     * Returns the request by whose functions others may see and steer it: those of its first stage
     * and of its round.
     */
    RpcRequest guarded() {
        return round.number() == 1
                ? request()
                : StoredCall.withCommands(
                        request(),
                        Stream.concat(
                                        first.request().commands().stream(),
                                        request().commands().stream())
                                .toList());
    }

    /** Returns the reason why the submitter may not make a call now; empty if it may. */
    Optional<MpregException> denial(CommandPlan plan) {
        Permissions rights = caller.permissions();
        try {
            if ((rights.settings().secured() || !rights.isUnrestricted())
                    && !plan.isBuiltIn()
                    && !TriggeredCalls.includes(request())) {
                CallRights.authorizeCall(rights, plan.command().function());
            }
            return Optional.empty();
        } catch (MpregAccessException denied) {
            return Optional.of(denied);
        }
    }

    /** Returns whether a call would reach its function now. */
    boolean isProvided(CommandPlan plan, ProviderSelector selector) {
        return plan.isBuiltIn() || selector.fits(plan.requirements(), request().priority());
    }
}
