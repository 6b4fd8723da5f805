package io.mpreg.api.cdi.client;

import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.stream.StreamStart;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A consumer that survives the replacement of its node. */
final class ConsumerHandle extends RegistrationHandle<Consumer> implements Consumer {

    private final String queue;

    ConsumerHandle(NodeTracker node, TrackedRegistration<Consumer> tracked, String queue) {
        super(node, tracked);
        this.queue = queue;
    }

    @Override
    public String queue() {
        return queue;
    }

    @Override
    public Optional<StreamStart> start() {
        return tracked().wasRegistered() ? current().start() : Optional.empty();
    }

    @Override
    public boolean truncated() {
        return tracked().wasRegistered() && current().truncated();
    }

    @Override
    public CompletionStage<Void> ended() {
        return tracked().ended();
    }

    @Override
    public void request(int deliveries) {
        current().request(deliveries);
    }
}
