package io.mpreg.bench.stream;

import io.nats.client.Connection;
import io.nats.client.ConsumeOptions;
import io.nats.client.JetStream;
import io.nats.client.MessageConsumer;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.OrderedConsumerConfiguration;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/** A stream of JetStream in files. A group is a durable consumer; pages are an ordered one. */
final class NatsStream implements MeasuredStream {
    private static final String NAME = "history";
    private static final int UNACKNOWLEDGED = 10_000;
    private static final ConsumeOptions BATCHES = ConsumeOptions.builder().batchSize(4096).build();

    /** The last messages of a round stay unacknowledged, and must not be counted twice. */
    private static final Duration ACK_WAIT = Duration.ofDays(1);

    private final String url;
    private final Connection sending;
    private final JetStream stream;
    private final byte[] payload;

    NatsStream(String url, Sizes sizes) throws Exception {
        this.url = url;
        payload = new byte[sizes.bytes()];
        sending = connect();
        sending.jetStreamManagement()
                .addStream(
                        StreamConfiguration.builder()
                                .name(NAME)
                                .subjects(NAME)
                                .storageType(StorageType.File)
                                .maxBytes(sizes.retainBytes())
                                .build());
        stream = sending.jetStream();
    }

    private Connection connect() throws Exception {
        return Nats.connect(Options.builder().server(url).maxMessagesInOutgoingQueue(0).build());
    }

    @Override
    public void send(Confirmation confirmation) {
        var unused =
                stream.publishAsync(NAME, payload)
                        .whenComplete(
                                (ack, failure) -> {
                                    if (failure == null) {
                                        confirmation.confirmed();
                                    } else {
                                        confirmation.failed(failure);
                                    }
                                });
    }

    @Override
    public AutoCloseable group(String name, IntConsumer arrived) throws Exception {
        Connection connection = connect();
        ConsumerConfiguration durable =
                ConsumerConfiguration.builder()
                        .durable(name)
                        .deliverPolicy(DeliverPolicy.All)
                        .ackPolicy(AckPolicy.All)
                        .ackWait(ACK_WAIT)
                        .maxAckPending(UNACKNOWLEDGED)
                        .build();
        AtomicLong count = new AtomicLong();
        MessageConsumer consumer =
                connection
                        .getStreamContext(NAME)
                        .createOrUpdateConsumer(durable)
                        .consume(
                                BATCHES,
                                message -> {
                                    if (count.incrementAndGet() % ACKNOWLEDGED_TOGETHER == 0) {
                                        message.ack();
                                    }
                                    arrived.accept(1);
                                });
        return () -> {
            try (connection) {
                consumer.close();
                connection.jetStreamManagement().deleteConsumer(NAME, name);
            }
        };
    }

    @Override
    public AutoCloseable pages(IntConsumer arrived) throws Exception {
        Connection connection = connect();
        MessageConsumer consumer =
                connection
                        .getStreamContext(NAME)
                        .createOrderedConsumer(new OrderedConsumerConfiguration())
                        .consume(BATCHES, message -> arrived.accept(1));
        return () -> {
            try (connection) {
                consumer.close();
            }
        };
    }

    @Override
    public void close() throws InterruptedException {
        sending.close();
    }
}
