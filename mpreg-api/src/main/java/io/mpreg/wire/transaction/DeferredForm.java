package io.mpreg.wire.transaction;

import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.wire.Fields;
import io.mpreg.wire.Payloads;
import io.mpreg.wire.rpc.RequestForm;
import java.util.Map;

/**
 * A deferred operation as a JSON object in a frame.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class DeferredForm {
    private DeferredForm() {}

    /** Returns the object for a frame. */
    public static Map<String, Object> toFrame(DeferredOperation operation) {
        Map<String, Object> fields = operation.fields();
        fields.put("payload", Payloads.toFrame(operation.payload()));
        return fields;
    }

    /** Reads the object of a frame. */
    public static DeferredOperation fromFrame(Fields fields) {
        return DeferredOperation.of(fields.fields(), fields.payload("payload"));
    }

    /** Returns the request of a call, with raw JSON as its arguments, as if it came in a frame. */
    public static RpcRequest request(DeferredOperation.Call call) {
        return RequestForm.request(DeferredFormat.object(call.request().bytes()))
                .requestId(call.requestId());
    }
}
