package io.mpreg.client.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.FeatureProbe;
import io.mpreg.client.request.Request;
import io.mpreg.wire.bin.Feature;

/**
 * Keeps the options of streams from a node that has none. Such a node would ignore them, and make
 * an ordinary queue or group.
 */
record StreamOptions(Connection connection) {

    /** Returns a request that defines a queue, once its node is known to heed the retention. */
    Request checked(Request request, QueueSpec spec) {
        if (!spec.isStream()) {
            return request;
        }
        return checked(
                request, spec.retainTime().isPresent() ? "retainMs" : "retainBytes", spec.name());
    }

    /** Returns a request that starts a consumer, once its node is known to heed the position. */
    Request checked(Request request, ConsumerSpec spec) {
        return spec.from().orElse(StreamPosition.NEXT).equals(StreamPosition.NEXT)
                ? request
                : checked(request, "from", spec.queue());
    }

    private Request checked(Request request, String field, String queue) {
        if (!new FeatureProbe(connection, Feature.STREAMS).isOffered()) {
            throw MpregRequestException.field(
                    field,
                    "the node is too old for streams, so nothing was done to queue '"
                            + queue
                            + "'; upgrade the node");
        }
        // The next link may lead to another node.
        return request.onLink(connection.epoch());
    }
}
