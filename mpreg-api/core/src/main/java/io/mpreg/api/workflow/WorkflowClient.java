package io.mpreg.api.workflow;

import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.spi.FlowHost;
import io.mpreg.api.spi.PlanningCall;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Workflows with types. {@link RpcClient} has their results and states, and an operator's
 * decisions.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.4
 */
public final class WorkflowClient {
    private final RpcClient rpc;

    /** Creates the workflows of a client. */
    public WorkflowClient(RpcClient rpc) {
        this.rpc = rpc;
    }

    /**
     * Begins the definition of a workflow.
     *
     * @param kind the name by which tools list and count it
     * @param id its id among the workflows of all kinds
     */
    public Flow define(String kind, String id) {
        Signal.checkName("kind", kind);
        return new Flow(rpc, kind, Objects.requireNonNull(id, "id"));
    }

    /**
     * Begins the next stage of the workflow whose planning step runs on this thread. That step
     * returns the flow's {@code then}, {@code repeat} or {@link Flow#last}.
     *
     * @throws io.mpreg.api.MpregException if no planning step runs
     * @since 0.6
     */
    public Flow next() {
        return new Flow(rpc, PlanningCall.current());
    }

    /**
     * Returns the stages, the parent and the children of a workflow; empty if it is unknown. It
     * needs the rights of {@link RpcClient#status}.
     *
     * @since 0.6
     */
    public Optional<WorkflowStages> stages(String id) {
        return FlowHost.of(rpc).stages(id);
    }

    /**
     * Lists the workflows of a query that were started with all of some {@linkplain
     * io.mpreg.api.carrier.Carrier carried values}. The page's counts are of those workflows too.
     *
     * <pre>{@code
     * mpreg.workflows().find(WorkflowQuery.all().onlyStuck(), Map.of("tenant", "acme"));
     * }</pre>
     *
     * @since 0.6
     */
    public WorkflowOverview find(WorkflowQuery query, Map<String, String> carried) {
        return FlowHost.of(rpc).find(query, carried);
    }

    /** Sends a signal as {@link RpcClient#signal(String, String, Object)} does. */
    public <T> boolean signal(String id, Signal<T> signal, T payload) {
        return rpc.signal(id, signal.name(), payload);
    }

    /**
     * Sends a signal that is safe to repeat, as {@link RpcClient#signal(String, String, Object,
     * String)} does.
     *
     * @since 0.5
     */
    public <T> boolean signal(String id, Signal<T> signal, T payload, String signalId) {
        return rpc.signal(id, signal.name(), payload, signalId);
    }
}
