package io.mpreg.bench.queue;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Durable topic-routed sends within a process, by each strategy. Each topic has several bound
 * queues, whose consumers acknowledge.
 */
public final class RoutedWorkload implements Workload {
    private static final int TARGET = 100_000;
    private final Path root;

    public RoutedWorkload(Path root) {
        this.root = root;
    }

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        boolean quick = options.quick();
        int bytes = options.number("bytes", 256);
        int inFlight = options.number("in-flight", 2048);
        int queues = options.number("queues", 2);
        int topics = options.number("topics", 1000);
        try (QueueSubjects subjects = new QueueSubjects(root, lines, bytes, inFlight)) {
            subjects.routing(
                    (client, strategy, acknowledged) ->
                            new RoutedBroker(
                                    client,
                                    strategy,
                                    queues,
                                    topics,
                                    MpregBroker.message(bytes),
                                    acknowledged));
            QueueWorkload.rounds(
                    lines,
                    subjects.contenders(),
                    one -> options.seconds("warm-up", quick ? 1 : 4),
                    options.seconds("seconds", quick ? 0.25 : 2),
                    options.number("rounds", quick ? 3 : 5));
            for (QueueSubject one : subjects.contenders()) {
                lines.result(
                        "sends_per_s",
                        one.rates(),
                        new TreeMap<>(
                                Map.of(
                                        "strategy",
                                        one.way(),
                                        "bytes",
                                        bytes,
                                        "inFlight",
                                        inFlight,
                                        "queues",
                                        queues,
                                        "topics",
                                        topics,
                                        "target",
                                        TARGET)));
            }
        }
    }

    /** The factory of the broker for one strategy. */
    interface Routing {
        Broker open(QueueClient client, SendStrategy strategy, AtomicLong acknowledged);
    }

    /** The queues of one strategy. A send counts when all its copies are acknowledged. */
    private static final class RoutedBroker implements Broker {
        private final QueueClient client;
        private final SendStrategy strategy;
        private final QueueMessage message;
        private final List<String> topics;
        private final List<Consumer> consumers = new ArrayList<>();
        private int turn;

        RoutedBroker(
                QueueClient client,
                SendStrategy strategy,
                int queues,
                int topics,
                QueueMessage message,
                AtomicLong acknowledged) {
            this.client = client;
            this.strategy = strategy;
            this.message = message;
            this.topics =
                    IntStream.range(0, topics)
                            .mapToObj(i -> strategy + "." + i + ".placed")
                            .toList();
            int copies = strategy == SendStrategy.FANOUT_ALL ? queues : 1;
            AtomicLong delivered = new AtomicLong();
            for (int i = 0; i < queues; i++) {
                String queue = strategy + "-" + i;
                client.create(QueueSpec.named(queue));
                client.bind(QueueBinding.of(queue, strategy + ".*.placed"));
                consumers.add(
                        client.<Payload>consume(
                                ConsumerSpec.of(queue).prefetch(1024).autoAck(true),
                                Payload.class,
                                delivery -> {
                                    if (delivered.incrementAndGet() % copies == 0) {
                                        acknowledged.incrementAndGet();
                                    }
                                }));
            }
        }

        @Override
        public void send(Confirmation confirmation) {
            turn = (turn + 1) % topics.size();
            client.sendViaAsync(topics.get(turn), message, strategy)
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
            consumers.forEach(Consumer::close);
        }
    }
}
