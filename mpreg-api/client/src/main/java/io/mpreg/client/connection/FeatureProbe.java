package io.mpreg.client.connection;

import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The question whether the node has a feature, without which it would ignore an option. */
public record FeatureProbe(Connection connection, String feature) {

    /** Returns the answer of the current node; waits for a link if there is none. */
    public boolean isOffered() {
        // Only the greeting on a binary link lists features.
        return connection.supports(feature) || lists(connection.await(ping()));
    }

    /** Asks the node of a link on which the registrations are being restored. */
    public CompletionStage<Boolean> askEarly() {
        return connection.requestEarly(ping()).thenApply(this::lists);
    }

    private Request ping() {
        return Request.op("ping").with("features", List.of(feature));
    }

    private boolean lists(Fields reply) {
        return reply.texts("features").contains(feature);
    }
}
