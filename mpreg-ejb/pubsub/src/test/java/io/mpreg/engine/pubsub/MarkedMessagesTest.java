package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.pubsub.spi.SubscriptionView;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.wire.topic.ListenerStop;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A persistent name gives each subscriber exactly the messages that are not done, in order. */
class MarkedMessagesTest {

    private static final SubscriptionSpec NAME =
            SubscriptionSpec.of("t").id("s").durable("d").persistent(true);

    private final HeapQueueDisk store = new HeapQueueDisk();
    private ExchangeFixture node = new ExchangeFixture(PubSubSettings.defaults(), 1, store);
    private int published;

    /** A session whose client acknowledges when the test says so. */
    private final class Reader implements BatchedListener {
        final TopicClient client = node.client();
        final List<Integer> got = new ArrayList<>();
        final List<Long> marks = new ArrayList<>();
        Runnable duringBatch = () -> {};
        Subscription subscription = subscribe();

        Subscription subscribe() {
            return client.subscribe(NAME, Payload.class, this);
        }

        @Override
        public boolean acknowledges() {
            return true;
        }

        @Override
        public boolean continues() {
            return true;
        }

        @Override
        public void onMessages(MessageBatch batch) {
            for (int i = 0; i < batch.count(); i++) {
                got.add(Integer.valueOf(batch.get(i).payload().text()));
                marks.add(batch.mark(i));
            }
            duringBatch.run();
        }

        void acknowledge(int index) {
            node.exchange.acknowledge(Caller.local("test"), "d", marks.get(index));
        }
    }

    private void publish() {
        var unused =
                node.client()
                        .publishAsync(
                                Publication.on("t")
                                        .payload(published++)
                                        .guarantee(Guarantee.AT_LEAST_ONCE));
    }

    @Test
    void aTakeoverDuringABatchKeepsTheOrder() {
        Reader first = new Reader();
        publish();
        node.settle();
        List<Reader> next = new ArrayList<>();
        first.duringBatch =
                () -> {
                    publish();
                    next.add(new Reader());
                };

        publish();
        node.settle();

        assertThat(next.get(0).got).containsExactly(0, 1, 2);
        assertThat(next.get(0).subscription.replayed()).isEqualTo(3);
    }

    @Test
    void aStoppingListenerLeavesItsMessageAndTheLaterOnes() {
        List<String> calls = new ArrayList<>();
        Subscription stopping =
                node.client()
                        .<String>subscribe(
                                NAME,
                                String.class,
                                message -> {
                                    calls.add(message.body());
                                    if (calls.size() > 1) {
                                        throw new ListenerStop();
                                    }
                                });
        publish();
        publish();
        publish();
        node.settle();
        stopping.close();

        Reader next = new Reader();
        node.settle();

        assertThat(calls).containsExactly("0", "1");
        assertThat(next.got).containsExactly(1, 2);
        assertThat(node.exchange.statistics().failed()).isZero();
    }

    @Test
    void subscribersComeAndGoAndTheNodeRestarts() {
        for (long seed = 0; seed < 60; seed++) {
            run(seed);
        }
    }

    private void run(long seed) {
        Random random = new Random(seed);
        Reader reader = new Reader();
        Reader former = reader;
        int first = published;
        int done = published;
        for (int step = 0; step < 80; step++) {
            switch (random.nextInt(10)) {
                case 0 -> reader.subscription.close();
                case 1 -> {
                    if (random.nextInt(4) == 0) {
                        node.close();
                        node = new ExchangeFixture(PubSubSettings.defaults(), seed, store);
                        // The clock of a fixture starts anew, and with it the marks.
                        reader.marks.clear();
                    }
                    former = reader;
                    reader = new Reader();
                    first = done;
                }
                case 2 -> {
                    if (isAttached()) {
                        reader.subscription = reader.subscribe();
                    }
                }
                case 3 -> {
                    if (!reader.marks.isEmpty()) {
                        int index = random.nextInt(reader.marks.size());
                        reader.acknowledge(index);
                        done = Math.max(done, reader.got.get(index) + 1);
                    }
                }
                case 4 -> {
                    if (former != reader && !former.marks.isEmpty()) {
                        former.acknowledge(former.marks.size() - 1);
                    }
                }
                case 5, 6 -> node.step();
                default -> publish();
            }
            assertThat(reader.got)
                    .as("seed %d", seed)
                    .isEqualTo(IntStream.range(first, first + reader.got.size()).boxed().toList());
            assertThat(store.size()).as("seed %d", seed).isEqualTo(published - done);
        }
        publish();
        Reader last = new Reader();
        node.settle();
        assertThat(last.got)
                .as("seed %d", seed)
                .isEqualTo(IntStream.range(done, published).boxed().toList());
        last.acknowledge(last.got.size() - 1);
    }

    private boolean isAttached() {
        return node.exchange.subscriptionViews().anyMatch(SubscriptionView::attached);
    }
}
