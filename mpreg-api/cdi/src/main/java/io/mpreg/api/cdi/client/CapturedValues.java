package io.mpreg.api.cdi.client;

import io.mpreg.api.Headers;
import io.mpreg.api.cdi.carrier.Carriers;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.Sha256;
import io.mpreg.wire.rpc.CallWriter;
import io.mpreg.wire.rpc.FlowFields;
import io.mpreg.wire.trace.CarriedValues;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** The messages and requests of the injected client, with the calling thread's carried values. */
record CapturedValues(Carriers carriers) {

    QueueMessage onto(QueueMessage message) {
        return carriers.addsNothing() ? message : message.headers(carriers.onto(message.headers()));
    }

    Publication onto(Publication publication) {
        return carriers.addsNothing()
                ? publication
                : publication.headers(carriers.onto(publication.headers()));
    }

    /** A signal or cancellation changes no value of its workflow, and so needs none. */
    RpcRequest onto(RpcRequest request, ValueCodec codec) {
        if (carriers.addsNothing() || WorkflowFunctions.serves(request.kind().orElse(""))) {
            return request;
        }
        Headers headers = carriers.onto(request.headers());
        Map<String, String> required = new HashMap<>(headers.carried());
        required.keySet().retainAll(carriers.requiredNames());
        if (required.isEmpty() || request.requestId().isEmpty()) {
            return request.headers(headers);
        }
        // Another tenant's start of the same id and steps is a conflict, and no repetition.
        String steps =
                FlowFields.digest(headers)
                        .orElseGet(() -> CallWriter.digest(new CallWriter(codec).of(request)));
        byte[] identity = (steps + CarriedValues.text(required)).getBytes(StandardCharsets.UTF_8);
        return request.headers(FlowFields.withDigest(headers, Sha256.hex(identity)));
    }
}
