package io.mpreg.wire.transaction;

import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Fields;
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

    /** Returns the fields of the request of an operation; empty unless it is a call. */
    public static Optional<Fields> fields(DeferredOperation operation) {
        return operation instanceof DeferredOperation.Call call
                ? Optional.of(DeferredFormat.object(call.request().bytes()))
                : Optional.empty();
    }

    /** Returns whether the workflow of a call waits for a publication. */
    public static boolean awaitsEvents(DeferredOperation.Call call) {
        return fields(call).orElseThrow().objects("commands").stream()
                .anyMatch(command -> NewerFields.waits(command, false));
    }
}
