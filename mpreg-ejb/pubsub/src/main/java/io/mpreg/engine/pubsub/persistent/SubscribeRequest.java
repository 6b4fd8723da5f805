package io.mpreg.engine.pubsub.persistent;

import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.deliver.ListenerAdapter;
import io.mpreg.engine.pubsub.spi.SubscriptionTerms;
import io.mpreg.engine.queue.spi.Tenancy;

/** A checked request to subscribe. */
public record SubscribeRequest(
        Caller caller, SubscriptionSpec spec, SubscriptionTerms terms, ListenerAdapter listener) {

    PersistentName name() {
        return new PersistentName(caller.owner(), spec.durable().orElseThrow());
    }

    Tenancy tenancy() {
        if (spec.shared()) {
            return Tenancy.SHARED;
        }
        return listener.isInProcess() ? Tenancy.IN_PROCESS : Tenancy.SOLE;
    }
}
