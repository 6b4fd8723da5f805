package io.mpreg.engine.rpc.durable;

import io.mpreg.api.rpc.RpcResult;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.rpc.peer.MoveStep;
import java.util.concurrent.CompletableFuture;

/** The stores that take over the requests of a node's own, and the callers that wait for them. */
public interface Successors extends MoveStep.Stores {

    /** Checks the repetition of a request that has moved to a store, and yields its id. */
    CompletableFuture<String> repeat(String store, CallDraft draft);

    /** Yields the result of a request that has moved to a store. */
    CompletableFuture<RpcResult> awaitResult(String store, String id, ClientContext caller);
}
