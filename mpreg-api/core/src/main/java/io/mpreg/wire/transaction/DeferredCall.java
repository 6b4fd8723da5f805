package io.mpreg.wire.transaction;

import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.rpc.CallReader;
import io.mpreg.wire.rpc.NewerFields;
import java.util.Optional;

/**
 * The request inside a deferred call.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class DeferredCall {
    private DeferredCall() {}

    /** Returns the request of a call, with raw JSON as its arguments, as if it came in a frame. */
    public static RpcRequest request(DeferredOperation.Call call) {
        return CallReader.request(DeferredFormat.object(call.request().bytes()))
                .requestId(call.requestId());
    }

    /** Returns the first field of an operation that a node without workflows would ignore. */
    public static Optional<String> newerField(DeferredOperation operation) {
        return operation instanceof DeferredOperation.Call call
                ? NewerFields.first(DeferredFormat.object(call.request().bytes()))
                : Optional.empty();
    }
}
