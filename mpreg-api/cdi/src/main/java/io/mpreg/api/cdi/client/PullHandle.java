package io.mpreg.api.cdi.client;

import io.mpreg.api.MpregException;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.node.TrackedRegistration;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.pull.PullConsumer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A pull consumer that survives the replacement of its node. An open take fails with the node, and
 * the next one waits for another.
 */
final class PullHandle<T> extends RegistrationHandle<PullConsumer<T>> implements PullConsumer<T> {

    private final NodeTracker node;
    private final String queue;

    PullHandle(NodeTracker node, TrackedRegistration<PullConsumer<T>> tracked, String queue) {
        super(node, tracked);
        this.queue = queue;
        this.node = node;
    }

    @Override
    public String queue() {
        return queue;
    }

    @Override
    public Optional<Delivery<T>> take(Duration wait) {
        return placed().take(wait);
    }

    @Override
    public CompletionStage<List<Delivery<T>>> takeAsync(int max, Duration wait) {
        try {
            return placed().takeAsync(max, wait);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /* The consumer of an ended registration knows why it refuses. */
    private PullConsumer<T> placed() {
        if (tracked().isOpen()) {
            node.place(tracked());
        }
        return current();
    }

    @Override
    public boolean truncated() {
        return tracked().wasRegistered() && current().truncated();
    }

    @Override
    public CompletionStage<Void> ended() {
        return tracked().ended();
    }
}
