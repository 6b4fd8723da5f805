package io.mpreg.reactive;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** A subscriber whose demand and settlements the test decides. */
class Downstream implements Subscriber<Message<?>> {

    final BlockingQueue<Message<?>> arrived = new LinkedBlockingQueue<>(100_000);
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    volatile Subscription subscription;

    static Downstream of(Publisher<Message<?>> channel, long demand) {
        Downstream downstream = new Downstream();
        channel.subscribe(downstream);
        downstream.subscription.request(demand);
        return downstream;
    }

    Message<?> next() throws InterruptedException {
        Message<?> message = arrived.poll(20, SECONDS);
        assertThat(message).as("the next message").isNotNull();
        return message;
    }

    /** Acknowledges the next messages, and returns their payloads. */
    List<Object> acknowledge(int messages) throws InterruptedException {
        List<Object> payloads = new ArrayList<>();
        while (payloads.size() < messages) {
            Message<?> message = next();
            payloads.add(message.getPayload());
            message.ack();
        }
        return payloads;
    }

    @Override
    public void onSubscribe(Subscription given) {
        subscription = given;
    }

    @Override
    public void onNext(Message<?> message) {
        arrived.add(message);
    }

    @Override
    public void onError(Throwable failure) {
        ended.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        ended.complete(null);
    }
}
