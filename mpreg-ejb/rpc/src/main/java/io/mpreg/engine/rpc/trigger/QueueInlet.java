package io.mpreg.engine.rpc.trigger;

import io.mpreg.api.MpregException;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.engine.pubsub.spi.FunctionQueue;
import io.mpreg.engine.pubsub.spi.MessageWeight;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.rpc.run.OpenRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The way into a function's queue for the calls that no publisher has sent there, because its node
 * knew no such queue. It creates the queue if necessary.
 *
 * <p><b>Threads.</b> Thread-safe. One worker at a time sends, in the order of arrival.
 */
final class QueueInlet {
    private record Waiting(UnifiedMessage message, CompletableFuture<Boolean> turn) {}

    private final TopicTriggers triggers;
    private final FunctionSpec spec;

    // Guarded by this.
    private final List<Waiting> waiting = new ArrayList<>(0);
    private boolean sending;

    QueueInlet(TopicTriggers triggers, FunctionSpec spec) {
        this.triggers = triggers;
        this.spec = spec;
    }

    /** Stores a call without blocking. A failure names the function. */
    CompletableFuture<?> add(FunctionQueue queue, UnifiedMessage message) {
        if (!triggers.host.requestMemory().reserve(MessageWeight.of(message))) {
            return CompletableFuture.failedFuture(
                    named(triggers.host.memory().refusal("the message")));
        }
        Waiting one = new Waiting(message, new CompletableFuture<>());
        CompletableFuture<?> stored = one.turn.thenCompose(ready -> queue.add(message));
        if (enter(one)) {
            triggers.workers.execute(() -> send(queue));
        }
        return stored.handle(
                (receipt, failure) -> {
                    triggers.host.requestMemory().release(MessageWeight.of(message));
                    if (failure != null) {
                        throw named(OpenRequest.failure(failure));
                    }
                    return true;
                });
    }

    synchronized boolean isIdle() {
        return !sending;
    }

    /** Returns whether a worker has to start. */
    private synchronized boolean enter(Waiting one) {
        waiting.add(one);
        boolean starts = !sending;
        sending = true;
        return starts;
    }

    private synchronized List<Waiting> take() {
        List<Waiting> all = List.copyOf(waiting);
        waiting.clear();
        sending = !all.isEmpty();
        return all;
    }

    private void send(FunctionQueue queue) {
        for (List<Waiting> batch = take(); !batch.isEmpty(); batch = take()) {
            try {
                if (!queue.exists()) {
                    queue.bind(TopicTriggers.storedPatterns(spec), spec.publishTo());
                }
                batch.forEach(one -> one.turn.complete(true));
            } catch (RuntimeException e) {
                batch.forEach(one -> one.turn.completeExceptionally(e));
            }
        }
    }

    private MpregException named(MpregException why) {
        return MpregException.of(
                why.code(),
                "the queue of function '"
                        + spec.name()
                        + "' cannot take the call: "
                        + why.getMessage(),
                why.details(),
                why);
    }
}
