package io.mpreg.client.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.FeatureProbe;
import io.mpreg.client.request.Request;
import io.mpreg.wire.bin.Feature;
import java.util.List;

/**
 * Keeps the options of streams and throttles from a node that has none. Such a node would ignore
 * them, and make an ordinary queue or group.
 */
final class NewerOptions {

    private final Connection connection;

    /** The last link whose node has been told of the receipts. */
    private volatile long offeredOn = -1;

    NewerOptions(Connection connection) {
        this.connection = connection;
    }

    /** Tells the node, once on a link, that receipts will come. Only a binary greeting says so. */
    void offerReceipts() {
        long link = connection.epoch();
        if (offeredOn != link) {
            offeredOn = link;
            connection.request(
                    Request.op("hello").with("features", List.of(Feature.RECEIPTS)).onLink(link));
        }
    }

    /** Returns a request that defines a queue, once its node is known to heed all settings. */
    Request checked(Request request, QueueSpec spec) {
        Request checked = request;
        if (spec.isStream()) {
            String field = spec.retainTime().isPresent() ? "retainMs" : "retainBytes";
            checked = checked(checked, Feature.STREAMS, "streams", field, spec.name());
        }
        // An older node has no limit to remove.
        boolean rate = spec.ratePerSecond().orElse(0) != 0;
        if (rate || spec.maxInFlight().orElse(0) != 0) {
            String field = rate ? "ratePerSecond" : "maxInFlight";
            checked =
                    checked(checked, Feature.THROTTLE, "limits of deliveries", field, spec.name());
        }
        return checked;
    }

    /** Returns a request that starts a consumer, once its node is known to heed the position. */
    Request checked(Request request, ConsumerSpec spec) {
        return spec.from().orElse(StreamPosition.NEXT).equals(StreamPosition.NEXT)
                ? request
                : checked(request, Feature.STREAMS, "streams", "from", spec.queue());
    }

    private Request checked(
            Request request, String feature, String what, String field, String queue) {
        if (!new FeatureProbe(connection, feature).isOffered()) {
            throw MpregRequestException.field(
                    field,
                    "the node is too old for "
                            + what
                            + ", so nothing was done to queue '"
                            + queue
                            + "'; upgrade the node");
        }
        // The next link may lead to another node.
        return request.onLink(connection.epoch());
    }
}
