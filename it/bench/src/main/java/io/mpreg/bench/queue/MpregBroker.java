package io.mpreg.bench.queue;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import java.util.concurrent.atomic.AtomicLong;

/** A queue of a node, in this process or over a connection: both look the same to a client. */
public final class MpregBroker implements Broker {

    private static final String QUEUE = "bench";

    private final String queue;
    private final QueueClient sender;
    private final Consumer consumer;
    private final QueueMessage message;

    public MpregBroker(
            QueueClient sender, QueueClient receiver, int bytes, AtomicLong acknowledged) {
        this(QUEUE, sender, receiver, bytes, acknowledged);
    }

    MpregBroker(
            String queue,
            QueueClient sender,
            QueueClient receiver,
            int bytes,
            AtomicLong acknowledged) {
        this(ConsumerSpec.of(queue).prefetch(1024), sender, receiver, bytes, acknowledged);
    }

    MpregBroker(
            ConsumerSpec spec,
            QueueClient sender,
            QueueClient receiver,
            int bytes,
            AtomicLong acknowledged) {
        this.queue = spec.queue();
        this.sender = sender;
        this.message = message(bytes);
        sender.create(QueueSpec.named(queue));
        this.consumer =
                receiver.<Payload>consume(
                        spec,
                        Payload.class,
                        delivery -> {
                            delivery.ack();
                            acknowledged.incrementAndGet();
                        });
    }

    /** A message of that many bytes. */
    public static QueueMessage message(int bytes) {
        return QueueMessage.of(new Payload("application/octet-stream", new byte[bytes]));
    }

    @Override
    public void send(Confirmation confirmation) {
        send(sender, queue, message, confirmation);
    }

    /** Sends a message to a queue. */
    public static void send(
            QueueClient sender, String queue, QueueMessage message, Confirmation confirmation) {
        sender.sendAsync(queue, message)
                .whenComplete(
                        (receipt, failure) -> {
                            if (failure == null) {
                                confirmation.confirmed();
                            } else {
                                confirmation.failed(failure);
                            }
                        });
    }

    @Override
    public void close() {
        consumer.close();
    }
}
