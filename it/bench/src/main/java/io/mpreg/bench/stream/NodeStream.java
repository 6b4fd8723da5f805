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
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** A stream of a node, used with the Java client. */
final class NodeStream implements MeasuredStream {
    static final String NAME = "history";

    private static final int PREFETCH = 1024;
    private static final int PAGE = 1000;

    private final RemoteOptions node;
    private final RemoteMpregClient sender;
    private final String stream;
    private final List<QueueMessage> messages;
    private int next;

    NodeStream(String url, Sizes sizes) {
        this(url, QueueSpec.builder(NAME), sizes, false);
    }

    NodeStream(String url, QueueSpec.Builder spec, Sizes sizes, boolean keyed) {
        node = RemoteOptions.to(url);
        sender = MpregClients.connect(node);
        QueueMessage plain = MpregBroker.message(sizes.bytes());
        QueueMessage typed = plain.header(HEADER.getKey(), HEADER.getValue());
        messages =
                keyed
                        ? IntStream.range(0, KEYS)
                                .mapToObj(i -> typed.orderingKey("key-" + i))
                                .toList()
                        : List.of(plain);
        QueueSpec created = spec.retainBytes(sizes.retainBytes()).build();
        stream = created.name();
        sender.queues().create(created);
    }

    @Override
    public void send(Confirmation confirmation) {
        next = (next + 1) % messages.size();
        MpregBroker.send(sender.queues(), stream, messages.get(next), confirmation);
    }

    @Override
    public AutoCloseable group(String name, IntConsumer arrived) {
        RemoteMpregClient client = MpregClients.connect(node);
        ConsumerSpec spec =
                ConsumerSpec.of(stream).group(name).from(StreamPosition.FIRST).prefetch(PREFETCH);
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
                client.queues().deleteGroup(stream, name);
            }
        };
    }

    @Override
    public AutoCloseable pages(IntConsumer arrived) {
        return pages(node, stream, arrived);
    }

    /** Reads the stream through any node of its cluster. */
    static AutoCloseable pages(RemoteOptions node, String stream, IntConsumer arrived) {
        return new ReaderThread(
                wanted -> {
                    try (RemoteMpregClient client = MpregClients.connect(node)) {
                        StreamPosition from = StreamPosition.FIRST;
                        while (wanted.getAsBoolean()) {
                            StreamPage page = client.queues().read(stream, from, PAGE);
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
