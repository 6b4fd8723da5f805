package io.mpreg.engine.rpc.durable;

import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.workflow.MoveStep;
import java.util.concurrent.CompletableFuture;

/** The store that takes over the requests of a node's own, and the callers that wait for them. */
public interface Successor extends CallStore, MoveStep.Target {

    /** Yields the result of a request that has moved there. */
    CompletableFuture<RpcResult> awaitResult(String id, ClientContext caller);
}
