package io.mpreg.wire.rpc;

import io.mpreg.api.rpc.RpcContext;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A function whose calls can wait for their turn without a thread. */
public interface DeferringHandler {

    /**
     * Is asked once before a call, which keeps its place among the function's running calls.
     *
     * @param terms empty unless the call is a step
     * @return a stage after which the call is to begin, and that never fails; empty to begin now
     */
    Optional<CompletionStage<?>> defer(RpcContext context, Optional<StepTry> terms);
}
