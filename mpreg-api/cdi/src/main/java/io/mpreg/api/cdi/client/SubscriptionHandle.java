package io.mpreg.api.cdi.client;

import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.topic.Subscription;
import java.util.concurrent.CompletionStage;

/** A subscription that survives the replacement of its node. */
final class SubscriptionHandle extends RegistrationHandle<Subscription> implements Subscription {

    SubscriptionHandle(NodeTracker node, TrackedRegistration<Subscription> tracked) {
        super(node, tracked);
    }

    @Override
    public int replayed() {
        return tracked().wasRegistered() ? current().replayed() : 0;
    }

    @Override
    public boolean truncated() {
        return tracked().wasRegistered() && current().truncated();
    }

    @Override
    public void request(int messages) {
        current().request(messages);
    }

    @Override
    public CompletionStage<Void> ended() {
        return tracked().ended();
    }

    @Override
    public boolean unsubscribe() {
        forget();
        return tracked().end(Subscription::unsubscribe);
    }

    @Override
    public void close() {
        unsubscribe();
    }
}
