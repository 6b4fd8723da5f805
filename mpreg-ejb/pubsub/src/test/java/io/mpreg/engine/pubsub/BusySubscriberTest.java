package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rules of a subscription while it gets its messages in runs. The listener itself publishes, at
 * a message that comes late enough for its loop to be busy.
 */
class BusySubscriberTest {

    private static final int FIRST = 300;
    private static final int CAPACITY = 400;

    private final ExchangeFixture fixture =
            new ExchangeFixture(PubSubTestSettings.buffer(CAPACITY), 1);
    private final TopicClient client = fixture.client();
    private final List<Integer> got = new ArrayList<>();
    private Subscription subscription;

    private void whileBusy(SubscriptionSpec spec, Runnable action) {
        subscription =
                client.<Integer>subscribe(
                        spec,
                        Integer.class,
                        message -> {
                            if (message.body() == -1) {
                                action.run();
                            } else if (message.body() >= 0) {
                                got.add(message.body());
                            }
                        });
        publish(-FIRST, 0);
        fixture.settle();
    }

    private void publish(int from, int to) {
        IntStream.range(from, to).forEach(number -> client.publish("t", number));
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    @ParameterizedTest
    @CsvSource({"DROP_NEWEST, 0", "DROP_OLDEST, 600"})
    void theBufferKeepsItsCapacityAndPolicy(SlowConsumerPolicy policy, int first) {
        whileBusy(SubscriptionSpec.of("t").onSlow(policy), () -> publish(0, 1000));

        assertThat(got).isEqualTo(range(first, first + CAPACITY));
    }

    @Test
    void creditEndsWithinARun() {
        whileBusy(SubscriptionSpec.of("t").credit(FIRST + 7), () -> publish(0, 20));
        assertThat(got).isEqualTo(range(0, 7));

        subscription.request(100);
        fixture.settle();
        assertThat(got).isEqualTo(range(0, 20));
    }

    @Test
    void aMessageExpiresWithinARun() {
        whileBusy(
                SubscriptionSpec.of("t"),
                () -> {
                    publish(0, 2);
                    client.publish(
                            Publication.on("t").payload(99).timeToLive(Duration.ofMillis(5)));
                    publish(2, 4);
                    fixture.time.advance(Duration.ofMillis(6));
                });

        assertThat(got).isEqualTo(range(0, 4));
    }

    @Test
    void aMessageThatIsTooLargeForARunKeepsItsPlace() {
        whileBusy(
                SubscriptionSpec.of("t"),
                () -> {
                    publish(0, 2);
                    client.publish(
                            "t",
                            new Payload(
                                    "text/plain",
                                    ("0".repeat(200_000) + "2").getBytes(StandardCharsets.UTF_8)));
                    publish(3, 5);
                });

        assertThat(got).isEqualTo(range(0, 5));
    }

    @Test
    void aDurableNameKeepsAnOpenRun() {
        SubscriptionSpec spec = SubscriptionSpec.of("t").durable("name");
        whileBusy(
                spec,
                () -> {
                    publish(0, 5);
                    subscription.unsubscribe();
                    publish(5, 10);
                });
        assertThat(got).isEmpty();

        client.<Integer>subscribe(spec, Integer.class, message -> got.add(message.body()));
        fixture.settle();
        assertThat(got).isEqualTo(range(0, 10));
    }

    @Test
    void aGroupTakesOverAnOpenRun() {
        SubscriptionSpec spec = SubscriptionSpec.of("t").group("g", GroupChoice.ROUND_ROBIN);
        whileBusy(
                spec,
                () -> {
                    publish(0, 5);
                    client.<Integer>subscribe(
                            spec, Integer.class, message -> got.add(message.body()));
                    subscription.unsubscribe();
                });

        assertThat(got).isEqualTo(range(0, 5));
    }

    @Test
    void closingRunsFromAnotherThreadLosesAndRepeatsNothing() throws Exception {
        int messages = 200_000;
        ExchangeFixture roomy = new ExchangeFixture(PubSubTestSettings.buffer(messages), 1);
        ExecutorService threads = Executors.newCachedThreadPool();
        Semaphore window = new Semaphore(2_000);
        try {
            TopicClient topics = roomy.client(threads);
            topics.<Integer>subscribe(
                    SubscriptionSpec.of("t"),
                    Integer.class,
                    message -> {
                        got.add(message.body());
                        window.release();
                    });
            Future<?> publisher =
                    threads.submit(
                            () -> {
                                for (int i = 0; i < messages; i++) {
                                    assertThat(window.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
                                    topics.publish("t", i);
                                }
                                return null;
                            });
            while (!publisher.isDone()) {
                // A view weighs the buffer, which closes the open run.
                assertThat(roomy.exchange.subscriptionViews().toList()).hasSize(1);
                LockSupport.parkNanos(100_000);
            }
            publisher.get();
            assertThat(window.tryAcquire(2_000, 1, TimeUnit.MINUTES)).isTrue();
        } finally {
            threads.shutdownNow();
        }
        assertThat(got).isEqualTo(range(0, messages));
    }
}
