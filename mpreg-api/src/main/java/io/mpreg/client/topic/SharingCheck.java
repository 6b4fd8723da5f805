package io.mpreg.client.topic;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.FeatureProbe;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Keeps a shared subscription from a node that cannot share. Such a node would ignore the option,
 * and take the name from its other subscribers.
 */
record SharingCheck(Connection connection, SubscriptionSpec spec) {

    /** Checks the current node, and returns the step that keeps a request from another one. */
    UnaryOperator<Request> now() {
        if (!spec.shared()) {
            return UnaryOperator.identity();
        }
        require(probe().isOffered());
        long link = connection.epoch();
        return request -> request.onLink(link);
    }

    /** Restores the subscription on a new link, if its node passes the check. */
    CompletionStage<Fields> before(Supplier<CompletionStage<Fields>> restore) {
        return spec.shared()
                ? probe().askEarly().thenAccept(this::require).thenCompose(none -> restore.get())
                : restore.get();
    }

    private FeatureProbe probe() {
        return new FeatureProbe(connection, Feature.SHARED);
    }

    private void require(boolean offered) {
        if (!offered) {
            throw MpregRequestException.field(
                    "shared",
                    "the node is too old to share the name '"
                            + spec.durable().orElse("")
                            + "', so nothing was done; upgrade the node");
        }
    }
}
