package io.mpreg.wire.transaction;

import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.json.RawJson;
import io.mpreg.wire.rpc.CallReader;
import io.mpreg.wire.rpc.NewerFields;
import java.util.Objects;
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

    /** Returns the id of the workflow that a call starts, signals or cancels. */
    static String workflow(DeferredOperation.Call call) {
        try {
            return addressee(request(call)).orElse(call.requestId());
        } catch (MpregException malformed) {
            // The node refuses this call for good.
            return call.requestId();
        }
    }

    /** Returns the workflow that a request cancels, if it does nothing else. */
    public static Optional<String> cancelled(RpcRequest request) {
        return request.commands().size() == 1
                        && request.commands().get(0).function().equals(WorkflowFunctions.CANCEL)
                ? addressee(request)
                : Optional.empty();
    }

    private static Optional<String> addressee(RpcRequest request) {
        return request.kind()
                .filter(WorkflowFunctions::carries)
                .flatMap(
                        kind ->
                                request.commands().stream()
                                        .flatMap(one -> one.args().stream())
                                        .filter(Objects::nonNull)
                                        .findFirst())
                .map(first -> first instanceof RawJson raw ? Json.parse(raw.utf8()) : first)
                .map(first -> first instanceof String id ? id : null);
    }

    /** Returns whether the workflow of a call waits for a publication. */
    public static boolean awaitsEvents(DeferredOperation.Call call) {
        return fields(call).orElseThrow().objects("commands").stream()
                .anyMatch(command -> NewerFields.waits(command, false));
    }
}
