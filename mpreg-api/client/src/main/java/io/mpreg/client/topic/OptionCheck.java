package io.mpreg.client.topic;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.connection.FeatureProbe;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Fields;
import io.mpreg.wire.bin.Feature;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Keeps a subscription from a node that would ignore one of its options. Such a node would deliver
 * what the selector excludes, or take a shared name from its other subscribers.
 */
record OptionCheck(Connection connection, SubscriptionSpec spec, boolean longRetries) {

    /** An option, and the feature that it needs. */
    private record Demand(String field, String feature, String purpose) {

        void require(boolean offered) {
            if (!offered) {
                throw MpregRequestException.field(
                        field,
                        "the node is too old "
                                + purpose
                                + ", so nothing was done; upgrade the node");
            }
        }
    }

    /** Checks the current node, and returns the step that keeps a request from another one. */
    UnaryOperator<Request> now() {
        Demand demand = newest().orElse(null);
        if (demand == null) {
            return UnaryOperator.identity();
        }
        demand.require(new FeatureProbe(connection, demand.feature).isOffered());
        long link = connection.epoch();
        return request -> request.onLink(link);
    }

    /** Restores the subscription on a new link, if its node passes the check. */
    CompletionStage<Fields> before(Supplier<CompletionStage<Fields>> restore) {
        Demand demand = newest().orElse(null);
        return demand == null
                ? restore.get()
                : new FeatureProbe(connection, demand.feature)
                        .askEarly()
                        .thenAccept(demand::require)
                        .thenCompose(none -> restore.get());
    }

    /* A node with one of these features has the later ones too. */
    private Optional<Demand> newest() {
        if (longRetries) {
            return Optional.of(
                    new Demand(
                            "longRetries",
                            Feature.RETRIES,
                            "for the long retries of edition 0.5 ("
                                    + EditionOption.LONG_RETRIES.key()
                                    + ")"));
        }
        if (spec.selector().isPresent()) {
            return Optional.of(new Demand("selector", Feature.SELECTORS, "for selectors"));
        }
        if (spec.shared()) {
            String purpose = "to share the name '" + spec.durable().orElse("") + "'";
            return Optional.of(new Demand("shared", Feature.SHARED, purpose));
        }
        return Optional.empty();
    }
}
