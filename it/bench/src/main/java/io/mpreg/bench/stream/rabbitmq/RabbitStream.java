package io.mpreg.bench.stream.rabbitmq;

import com.rabbitmq.stream.ByteCapacity;
import com.rabbitmq.stream.ConsumerBuilder;
import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.OffsetSpecification;
import com.rabbitmq.stream.Producer;
import io.mpreg.bench.stream.MeasuredStream;
import java.io.IOException;
import java.util.function.IntConsumer;

/**
 * A stream of RabbitMQ, over its stream protocol. A group is a named consumer, whose offset the
 * server stores; pages are a consumer without a name.
 */
public final class RabbitStream implements MeasuredStream {
    private static final String NAME = "history";
    private static final int CHUNKS_AHEAD = 10;

    private final Environment environment;
    private final Producer producer;
    private final byte[] payload;

    /** Creates the stream at a server's loopback port for streams. */
    public RabbitStream(int port, Sizes sizes) {
        payload = new byte[sizes.bytes()];
        environment =
                Environment.builder()
                        .host("127.0.0.1")
                        .port(port)
                        .maxConsumersByConnection(1)
                        .build();
        environment.streamCreator().stream(NAME)
                .maxLengthBytes(ByteCapacity.B(sizes.retainBytes()))
                .maxSegmentSizeBytes(ByteCapacity.B(FILE_BYTES))
                .create();
        producer = environment.producerBuilder().stream(NAME).build();
    }

    @Override
    public void send(Confirmation confirmation) {
        producer.send(
                producer.messageBuilder().addData(payload).build(),
                status -> {
                    if (status.isConfirmed()) {
                        confirmation.confirmed();
                    } else {
                        confirmation.failed(new IOException("refused with " + status.getCode()));
                    }
                });
    }

    @Override
    public AutoCloseable group(String name, IntConsumer arrived) {
        return fromFirst(arrived).name(name).autoTrackingStrategy().builder().build();
    }

    @Override
    public AutoCloseable pages(IntConsumer arrived) {
        return fromFirst(arrived).build();
    }

    private ConsumerBuilder fromFirst(IntConsumer arrived) {
        return environment.consumerBuilder().stream(NAME)
                .offset(OffsetSpecification.first())
                .flow()
                .initialCredits(CHUNKS_AHEAD)
                .builder()
                .messageHandler((context, message) -> arrived.accept(1));
    }

    @Override
    public void close() {
        environment.close();
    }
}
