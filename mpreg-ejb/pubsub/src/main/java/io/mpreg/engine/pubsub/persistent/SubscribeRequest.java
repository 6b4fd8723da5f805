package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.queue.spi.ConsumerSharing;

/**
 * A checked request to subscribe.
 *
 * @param owner the owner of its durable name: the caller, or a version that it succeeds
 */
public record SubscribeRequest(
        Caller caller,
        String owner,
        SubscriptionSpec spec,
        SubscriptionTerms terms,
        ListenerAdapter listener) {

    PersistentName name() {
        return new PersistentName(owner, spec.durable().orElseThrow());
    }

    ConsumerSharing tenancy() {
        if (spec.shared()) {
            return ConsumerSharing.SHARED;
        }
        return listener.isInProcess() ? ConsumerSharing.IN_PROCESS : ConsumerSharing.SOLE;
    }
}
