package io.mpreg.it.probe.stream;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.stream.StreamStart;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A consumer that gets one delivery at a time, and leaves it to a rule. */
final class GroupMember implements AutoCloseable {
    private final BlockingQueue<Delivery<String>> deliveries = new LinkedBlockingQueue<>(100);
    private final Consumer consumer;

    GroupMember(QueueClient queues, ConsumerSpec spec) {
        consumer = queues.<String>consume(spec.prefetch(1), String.class, deliveries::add);
    }

    StreamStart start() {
        return consumer.start().orElseThrow();
    }

    /** Returns the next delivery, unsettled. */
    Delivery<String> next() throws InterruptedException {
        Delivery<String> delivery = deliveries.poll(Expect.LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (delivery == null) {
            throw new AssertionError("no delivery came");
        }
        return delivery;
    }

    /** Returns the next delivery, unsettled, which must be the message of an offset. */
    Delivery<String> next(long offset) throws InterruptedException {
        Delivery<String> delivery = next();
        Expect.equal("the offset of a delivery", delivery.offset(), OptionalLong.of(offset));
        Expect.equal("the body at offset " + offset, delivery.body(), StreamRules.body(offset));
        return delivery;
    }

    /** Acknowledges the next deliveries, which must be the messages of these offsets. */
    void acknowledge(long... offsets) throws InterruptedException {
        for (long offset : offsets) {
            Expect.equal(
                    "the acknowledgement of offset " + offset,
                    next(offset).ack().toCompletableFuture().join(),
                    true);
        }
    }

    @Override
    public void close() {
        consumer.close();
    }
}
