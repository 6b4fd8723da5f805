package io.mpreg.api.workflow;

import io.mpreg.api.rpc.RpcClient;
import java.util.Objects;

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
