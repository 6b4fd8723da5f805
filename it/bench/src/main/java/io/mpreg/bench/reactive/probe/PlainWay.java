package io.mpreg.bench.reactive.probe;

import static java.util.Objects.requireNonNull;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/** The work by listeners of the injected client. */
final class PlainWay implements Way {

    /** The default of the connector. */
    private static final int PREFETCH = 256;

    private final MpregClient mpreg;
    private final Semaphore heard = new Semaphore(0);

    /** Starts the listeners, whose queues exist. */
    PlainWay(MpregClient mpreg) {
        this.mpreg = mpreg;
        mpreg.queues()
                .<Item>consume(
                        ConsumerSpec.of("api.consume").prefetch(PREFETCH),
                        Item.class,
                        Delivery::ack);
        mpreg.queues()
                .consume(
                        ConsumerSpec.of("api.process").prefetch(PREFETCH),
                        Item.class,
                        this::process);
        mpreg.topics().subscribe("api.topic", Item.class, message -> heard.release());
    }

    private void process(Delivery<Item> delivery) {
        Item item = requireNonNull(delivery.body());
        mpreg.queues()
                .sendAsync("api.processed", QueueMessage.of(new Item(-item.number(), item.text())))
                .thenRun(delivery::ack);
    }

    @Override
    public CompletionStage<?> send(Item item) {
        return mpreg.queues().sendAsync("api.send", QueueMessage.of(item));
    }

    @Override
    public CompletionStage<?> publish(Item item) {
        return mpreg.topics()
                .publishAsync(
                        Publication.on("api.topic")
                                .payload(item)
                                .guarantee(Guarantee.AT_LEAST_ONCE));
    }

    @Override
    public Semaphore heard() {
        return heard;
    }
}
