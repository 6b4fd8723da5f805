package io.mpreg.engine.rpc.durable;

import io.mpreg.api.rpc.RpcResult;
import java.util.concurrent.CompletableFuture;

/** A place for new durable requests. A repeated request is stored once. */
public interface CallStore {
    /** Yields the id of a request once it is stored. */
    CompletableFuture<String> submit(CallDraft draft);

    /** Stores a request and yields its result, or fails after its timeout. */
    CompletableFuture<RpcResult> execute(CallDraft draft);
}
