package io.mpreg.api.cdi.client;

import io.mpreg.api.Headers;
import io.mpreg.api.cdi.carrier.Carriers;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.spi.WorkflowFunctions;
import io.mpreg.api.topic.Publication;
import io.mpreg.wire.rpc.FlowFields;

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
    RpcRequest onto(RpcRequest request) {
        if (carriers.addsNothing() || WorkflowFunctions.serves(request.kind().orElse(""))) {
            return request;
        }
        Headers headers = carriers.onto(request.headers());
        // Another tenant's start of the same id and steps is a conflict, and no repetition.
        return request.headers(
                request.requestId().isEmpty()
                        ? headers
                        : FlowFields.withDistinctBy(headers, carriers.requiredNames()));
    }
}
