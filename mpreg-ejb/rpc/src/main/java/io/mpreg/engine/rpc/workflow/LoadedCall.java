package io.mpreg.engine.rpc.workflow;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.engine.gate.CallRights;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.rpc.graph.CommandPlan;
import io.mpreg.engine.rpc.graph.Graph;
import io.mpreg.engine.rpc.graph.GraphBuilder;
import io.mpreg.engine.rpc.history.Fact;
import io.mpreg.engine.rpc.history.FactRecord;
import io.mpreg.engine.rpc.history.History;
import io.mpreg.engine.rpc.history.StoredCall;
import io.mpreg.engine.rpc.provider.ProviderSelector;
import io.mpreg.engine.rpc.spi.RpcSettings;
import io.mpreg.wire.rpc.TriggeredCalls;
import java.util.Optional;

/**
 * A stored request with its graph.
 *
 * @param caller the submitter, with the permissions of today
 */
record LoadedCall(StoredCall stored, Graph graph, ClientContext caller) {

    /**
     * Builds the graph of a request.
     *
     * @throws MpregException if it is no valid graph
     */
    static LoadedCall of(StoredCall stored, WorkflowServices services) {
        RpcSettings settings = services.host().settings();

        ClientContext caller = services.own().forCaller(stored.caller());
        return new LoadedCall(
                stored, GraphBuilder.ofStored(settings, stored.request(), caller), caller);
    }

    RpcRequest request() {
        return stored.request();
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

    /** Reads the facts of the request. */
    History history(WorkflowHandle resident, WorkflowStore store) {
        History history =
                new History(
                        graph,
                        stored,
                        store.services.settings().awaitsLateValues(),
                        ref -> store.fact(ref).value());
        long shift = 0;
        for (long ref : resident.facts()) {
            FactRecord record = store.fact(ref);
            if (record.fact() instanceof Fact.Shift move) {
                shift += move.millis();
            } else {
                history.add(record, ref);
            }
        }
        resident.shift = shift;
        return history;
    }
}
