package io.mpreg.reactive;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** An emitter that waits for demand. */
final class Upstream implements Subscription {

    final Semaphore demand = new Semaphore(0);
    volatile boolean cancelled;
    private final Subscriber<Message<?>> channel;

    Upstream(Subscriber<Message<?>> channel) {
        this.channel = channel;
        channel.onSubscribe(this);
    }

    /** Returns the message's settlement. */
    CompletableFuture<Void> send(Object payload) throws InterruptedException {
        assertThat(demand.tryAcquire(20, SECONDS)).as("demand").isTrue();
        CompletableFuture<Void> settled = new CompletableFuture<>();
        channel.onNext(
                Message.of(
                        payload,
                        () -> {
                            settled.complete(null);
                            return settled;
                        },
                        failure -> {
                            settled.completeExceptionally(failure);
                            return settled;
                        }));
        return settled;
    }

    @Override
    public void request(long messages) {
        demand.release((int) messages);
    }

    @Override
    public void cancel() {
        cancelled = true;
    }
}
