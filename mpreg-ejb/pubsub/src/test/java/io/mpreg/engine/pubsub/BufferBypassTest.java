package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.pubsub.spi.BatchedListener;
import io.mpreg.engine.pubsub.spi.MessageBatch;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Clock;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.ThreadTimers;
import io.mpreg.engine.time.UlidSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Batch listeners, which may bypass the buffer on the publisher's thread. */
class BufferBypassTest {

    private static final int SEEDS = 400;

    /** Records the messages of all batches. */
    private static final class BatchRecorder implements BatchedListener {

        private final BooleanSupplier prompt;
        private final List<String> got = new ArrayList<>();
        private int calls;

        BatchRecorder(BooleanSupplier prompt) {
            this.prompt = prompt;
        }

        @Override
        public synchronized void onMessages(MessageBatch batch) {
            calls++;
            for (int i = 0; i < batch.count(); i++) {
                got.add(batch.get(i).payload().text());
            }
            notifyAll();
        }

        @Override
        public boolean isPrompt() {
            return prompt.getAsBoolean();
        }

        /** Waits for a number of messages. */
        synchronized boolean reaches(int count) throws InterruptedException {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            while (got.size() < count && System.nanoTime() < end) {
                wait(100);
            }
            return got.size() >= count;
        }

        synchronized List<String> got() {
            return List.copyOf(got);
        }
    }

    private static Subscription subscribe(
            TopicClient client, String pattern, BatchRecorder recorder) {
        return client.subscribe(SubscriptionSpec.of(pattern), Payload.class, recorder);
    }

    @Test
    void aBurstArrivesAsOneBatch() {
        ExchangeFixture fixture = new ExchangeFixture();
        TopicClient client = fixture.client();
        BatchRecorder recorder = new BatchRecorder(() -> true);
        subscribe(client, "t.*", recorder);
        fixture.exchange.burst().begin();
        for (int i = 0; i < 10; i++) {
            assertThat(client.publish("t.a", i).matched()).isEqualTo(1);
        }
        assertThat(recorder.got).isEmpty();
        fixture.exchange.burst().end();
        assertThat(recorder.got).containsExactly("0", "1", "2", "3", "4", "5", "6", "7", "8", "9");
        assertThat(recorder.calls).isEqualTo(1);
    }

    @Test
    void aBurstHasOneTimestamp() {
        ExchangeFixture fixture = new ExchangeFixture();
        TopicClient client = fixture.client();
        fixture.exchange.burst().begin();
        for (int i = 0; i < 3; i++) {
            client.publish("t." + i, i);
            fixture.time.advance(Duration.ofMillis(1));
        }
        fixture.exchange.burst().end();
        client.publish("t.3", 3);
        List<Instant> times =
                client.latest("t.*", 4).stream().map(message -> message.timestamp()).toList();
        assertThat(times.get(1)).isEqualTo(times.get(2)).isEqualTo(times.get(3));
        assertThat(times.get(0)).isEqualTo(times.get(1).plusMillis(3));
    }

    @Test
    void messagesBeyondTheCreditWait() {
        ExchangeFixture fixture = new ExchangeFixture();
        TopicClient client = fixture.client();
        BatchRecorder recorder = new BatchRecorder(() -> true);
        Subscription subscription =
                client.subscribe(SubscriptionSpec.of("t").credit(3), Payload.class, recorder);
        fixture.exchange.burst().begin();
        for (int i = 0; i < 5; i++) {
            client.publish("t", i);
        }
        fixture.exchange.burst().end();
        assertThat(recorder.got).containsExactly("0", "1", "2");
        client.publish("t", 5);
        assertThat(recorder.got).hasSize(3);
        subscription.request(2);
        fixture.settle();
        assertThat(recorder.got).containsExactly("0", "1", "2", "3", "4");
        subscription.request(2);
        fixture.settle();
        assertThat(recorder.got).containsExactly("0", "1", "2", "3", "4", "5");
        client.publish("t", 6);
        assertThat(recorder.got).hasSize(7);
        client.publish("t", 7);
        assertThat(recorder.got).hasSize(7);
    }

    @Test
    void aSubscriptionThatEndsDuringABurstGetsNothing() {
        ExchangeFixture fixture = new ExchangeFixture();
        TopicClient client = fixture.client();
        BatchRecorder recorder = new BatchRecorder(() -> true);
        Subscription subscription = subscribe(client, "t", recorder);
        fixture.exchange.burst().begin();
        client.publish("t", 1);
        subscription.unsubscribe();
        client.publish("t", 2);
        fixture.exchange.burst().end();
        fixture.settle();
        assertThat(recorder.got).isEmpty();
    }

    @Test
    void theTimelineHasEachDeliveryOnce() {
        ExchangeFixture fixture = new ExchangeFixture();
        TopicClient client = fixture.client();
        for (String id : List.of("a", "b")) {
            client.subscribe(
                    SubscriptionSpec.of("t.*").id(id),
                    Payload.class,
                    new BatchRecorder(() -> true));
        }
        client.subscribe(
                SubscriptionSpec.of("t.1").id("c"), Payload.class, new BatchRecorder(() -> true));
        fixture.exchange.burst().begin();
        for (int i = 0; i < 3; i++) {
            client.publish(Publication.on("t." + i).correlationId("m" + i));
        }
        fixture.exchange.burst().end();
        for (int i = 0; i < 3; i++) {
            List<String> to =
                    fixture.monitor.client().timelineOfCorrelation("m" + i).stream()
                            .filter(event -> event.type().equals("message.delivered"))
                            .map(
                                    event ->
                                            event.topic().orElseThrow()
                                                    + " "
                                                    + event.details().get("subscription"))
                            .toList();
            String topic = "t." + i;
            assertThat(to)
                    .containsExactlyInAnyOrderElementsOf(
                            i == 1
                                    ? List.of(topic + " a", topic + " b", topic + " c")
                                    : List.of(topic + " a", topic + " b"));
        }
    }

    /** A subscription with its expected messages and its credit. */
    private static final class Case {
        private final String pattern;
        private final BatchRecorder recorder;
        private final Subscription subscription;
        private final List<String> due = new ArrayList<>();
        private long allowed;

        Case(String pattern, long allowed, BatchRecorder recorder, Subscription subscription) {
            this.pattern = pattern;
            this.allowed = allowed;
            this.recorder = recorder;
            this.subscription = subscription;
        }

        void check(String seed) {
            assertThat(recorder.got).as(seed).hasSizeLessThanOrEqualTo((int) allowed);
            assertThat(due.subList(0, recorder.got.size())).as(seed).isEqualTo(recorder.got);
        }
    }

    @Test
    @Tag("slow")
    void everybodyGetsEverythingInOrderWithinItsCredit() {
        for (long seed = 0; seed < SEEDS; seed++) {
            String as = "seed " + seed;
            ExchangeFixture fixture = new ExchangeFixture(PubSubSettings.defaults(), seed);
            TopicClient client = fixture.client();
            Random random = fixture.random;
            List<Case> cases = new ArrayList<>();
            int next = 0;
            for (int step = 0; step < 60; step++) {
                switch (random.nextInt(6)) {
                    case 0 -> cases.add(begin(client, random));
                    case 1, 2 -> {
                        fixture.exchange.burst().begin();
                        for (int i = random.nextInt(80); i > 0; i--) {
                            publish(client, cases, random, next++);
                        }
                        fixture.exchange.burst().end();
                    }
                    case 3 -> publish(client, cases, random, next++);
                    case 4 -> fixture.step();
                    default -> {
                        if (!cases.isEmpty()) {
                            Case one = cases.get(random.nextInt(cases.size()));
                            if (random.nextInt(8) == 0) {
                                one.subscription.unsubscribe();
                                one.check(as);
                                cases.remove(one);
                            } else {
                                int more = 1 + random.nextInt(60);
                                one.allowed += more;
                                one.subscription.request(more);
                            }
                        }
                    }
                }
                cases.forEach(one -> one.check(as));
            }
            cases.forEach(one -> one.allowed += 10_000);
            cases.forEach(one -> one.subscription.request(10_000));
            fixture.settle();
            cases.forEach(one -> assertThat(one.recorder.got).as(as).isEqualTo(one.due));
        }
    }

    private static Case begin(TopicClient client, Random random) {
        BatchRecorder recorder = new BatchRecorder(() -> random.nextInt(4) > 0);
        String pattern = random.nextBoolean() ? "t.*" : "t." + random.nextInt(2);
        int credit = random.nextInt(100);
        return new Case(
                pattern,
                credit,
                recorder,
                client.subscribe(
                        SubscriptionSpec.of(pattern).credit(credit), Payload.class, recorder));
    }

    private static void publish(TopicClient client, List<Case> cases, Random random, int number) {
        String topic = "t." + random.nextInt(2);
        client.publish(topic, number);
        for (Case one : cases) {
            if (one.pattern.equals("t.*") || one.pattern.equals(topic)) {
                one.due.add(String.valueOf(number));
            }
        }
    }

    @Test
    void aNameThatIsTakenUpAgainMidwayMissesNothing() throws InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(3);
        Clock clock = Clock.system();
        int messages = 9_000; // below a durable name's capacity
        try (ThreadTimers timers = new ThreadTimers(Thread::new)) {
            Exchange exchange =
                    new Exchange(
                            PubSubTestSettings.buffer(messages),
                            ExchangeFixture.NODE,
                            new Platform(clock, timers, pool, Thread::new),
                            new UlidSource(clock, ThreadLocalRandom.current()),
                            new UnifiedRouter(ExchangeFixture.NODE),
                            Monitor.OFF);
            TopicClient client = exchange.client(ExchangeFixture.context(pool));
            BatchRecorder recorder = new BatchRecorder(() -> true);
            SubscriptionSpec spec = SubscriptionSpec.of("t").durable("d");
            Subscription subscription = client.subscribe(spec, Payload.class, recorder);
            CountDownLatch done = new CountDownLatch(1);
            Thread publisher =
                    new Thread(
                            () -> {
                                for (int i = 0; i < messages; ) {
                                    exchange.burst().begin();
                                    for (int end = Math.min(messages, i + 50); i < end; i++) {
                                        client.publish("t", i);
                                    }
                                    exchange.burst().end();
                                }
                                done.countDown();
                            });
            publisher.start();
            while (done.getCount() > 0) {
                subscription.unsubscribe();
                subscription = client.subscribe(spec, Payload.class, recorder);
            }
            publisher.join();
            assertThat(recorder.reaches(messages)).isTrue();
            List<String> got = recorder.got();
            assertThat(got).hasSize(messages);
            for (int i = 0; i < messages; i++) {
                assertThat(got.get(i)).isEqualTo(String.valueOf(i));
            }
            exchange.close();
        } finally {
            pool.shutdown();
            assertThat(pool.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
        }
    }
}
