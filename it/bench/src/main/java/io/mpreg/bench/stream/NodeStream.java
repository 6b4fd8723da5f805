package io.mpreg.bench.stream;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.bench.queue.MpregBroker;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import java.util.function.IntConsumer;

/** A stream of a node, used with the Java client. */
final class NodeStream implements MeasuredStream {
    static final String NAME = "history";

    private static final int PREFETCH = 1024;
    private static final int PAGE = 1000;

    private final RemoteOptions node;
    private final RemoteMpregClient sender;
    private final QueueMessage message;

    NodeStream(String url, Sizes sizes) {
        node = RemoteOptions.to(url);
        sender = MpregClients.connect(node);
        message = MpregBroker.message(sizes.bytes());
        sender.queues().create(QueueSpec.builder(NAME).retainBytes(sizes.retainBytes()).build());
    }

    @Override
    public void send(Confirmation confirmation) {
        MpregBroker.send(sender.queues(), NAME, message, confirmation);
    }

    @Override
    public AutoCloseable group(String name, IntConsumer arrived) {
        RemoteMpregClient client = MpregClients.connect(node);
        ConsumerSpec spec =
                ConsumerSpec.of(NAME).group(name).from(StreamPosition.FIRST).prefetch(PREFETCH);
        Consumer consumer =
                client.queues()
                        .<Payload>consume(
                                spec,
                                Payload.class,
                                delivery -> {
                                    delivery.ack();
                                    arrived.accept(1);
                                });
        return () -> {
            try (client) {
                consumer.close();
                client.queues().deleteGroup(NAME, name);
            }
        };
    }

    @Override
    public AutoCloseable pages(IntConsumer arrived) {
        return pages(node, arrived);
    }

    /** Reads the stream through any node of its cluster. */
    static AutoCloseable pages(RemoteOptions node, IntConsumer arrived) {
        return new ReaderThread(
                wanted -> {
                    try (RemoteMpregClient client = MpregClients.connect(node)) {
                        StreamPosition from = StreamPosition.FIRST;
                        while (wanted.getAsBoolean()) {
                            StreamPage page = client.queues().read(NAME, from, PAGE);
                            arrived.accept(page.messages().size());
                            from = StreamPosition.offset(page.next());
                        }
                    }
                });
    }

    @Override
    public void close() {
        sender.close();
    }
}
