package io.mpreg.bench.reactive.probe;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.OnOverflow;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** The work by Reactive Messaging, with the connector's defaults. */
@ApplicationScoped
public class ChannelWay implements Way {

    @Inject
    @Channel("send")
    @OnOverflow(value = OnOverflow.Strategy.BUFFER, bufferSize = 2 * RoundServlet.WINDOW)
    Emitter<Item> sender;

    @Inject
    @Channel("publish")
    @OnOverflow(value = OnOverflow.Strategy.BUFFER, bufferSize = 2 * RoundServlet.WINDOW)
    Emitter<Item> publisher;

    private final Semaphore heard = new Semaphore(0);

    @Override
    public CompletionStage<?> send(Item item) {
        return sender.send(item);
    }

    @Override
    public CompletionStage<?> publish(Item item) {
        return publisher.send(item);
    }

    @Override
    public Semaphore heard() {
        return heard;
    }

    @Incoming("consume")
    public void consume(Item item) {}

    @Incoming("process")
    @Outgoing("processed")
    public Item process(Item item) {
        return new Item(-item.number(), item.text());
    }

    @Incoming("topic")
    public void hear(Item item) {
        heard.release();
    }
}
