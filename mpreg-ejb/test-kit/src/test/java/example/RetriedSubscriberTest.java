package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Persistent subscribers whose exception is a rejection. */
@Tag("slow")
class RetriedSubscriberTest {

    private static final Map<String, String> NEWEST = Map.of("mpreg.client.compatibility", "0.5");

    private static final int FAILS_FIVE_TIMES = 999;
    private static final int BAD = 1_000;

    @Singleton
    public static class Billing {
        final List<Integer> calls = new CopyOnWriteArrayList<>();
        @Inject MpregClient mpreg;

        @MpregSubscribe("shared")
        @SubscriptionOptions(durable = "shared", persistent = true)
        @SharedSubscription
        @MpregAbortOn(IllegalArgumentException.class)
        public void bill(int order) {
            mpreg.queues().send("invoices", order);
            work(order);
        }

        @MpregSubscribe("stage")
        @SubscriptionOptions(durable = "stage", persistent = true)
        public CompletionStage<Void> stage(int order) {
            return CompletableFuture.runAsync(() -> work(order), Runnable::run);
        }

        void work(int order) {
            calls.add(order);
            if (order < 0) {
                throw new IllegalArgumentException("no such order");
            }
            if (order >= BAD) {
                throw new IllegalStateException("never");
            }
            int tries = order == FAILS_FIVE_TIMES ? 6 : order % 2 == 0 ? 3 : 1;
            if (Collections.frequency(calls, order) < tries) {
                throw new IllegalStateException("not yet");
            }
        }
    }

    private static void publish(MpregClient client, String topic, int... orders) {
        for (int order : orders) {
            client.topics()
                    .publish(
                            Publication.on(topic)
                                    .payload(order)
                                    .guarantee(Guarantee.AT_LEAST_ONCE));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shared", "stage"})
    void aGuaranteedMessageIsRepeatedBeforeTheLaterOnes(String topic) {
        try (TestNode node = TestNode.start(NEWEST, Billing.class)) {
            publish(node.client(), topic, 1, 2, 3, 4, 5);
            node.advance(Duration.ofMinutes(1));
            assertThat(node.bean(Billing.class).calls).containsExactly(1, 2, 2, 2, 3, 4, 4, 4, 5);
        }
    }

    @Test
    void aSubscriberOnAnotherNodeThanItsQueueKeepsItsOrder() {
        try (TestCluster cluster = TestCluster.start(3, NEWEST)) {
            Billing billing = new Billing();
            SubscriptionSpec spec =
                    SubscriptionSpec.of("far").durable("far").persistent(true).shared(true);
            cluster.nodes()
                    .get(0)
                    .client()
                    .topics()
                    .subscribe(spec, Integer.class, message -> {})
                    .close();
            publish(cluster.client(), "far", 1, 2, 3, 4, 5);
            cluster.nodes()
                    .get(1)
                    .client()
                    .topics()
                    .<Integer>subscribe(
                            spec, Integer.class, message -> billing.work(message.body()));
            cluster.advance(Duration.ofSeconds(20));
            assertThat(billing.calls).containsExactly(1, 2, 2, 2, 3, 4, 4, 4, 5);
        }
    }

    @Test
    void aFailedCallSendsNothingAndAFinalFailureIsADeadLetter() {
        try (TestNode node = TestNode.start(NEWEST, Billing.class)) {
            publish(node.client(), "shared", 2, -1, 3);
            node.advance(Duration.ofMinutes(1));
            QueueClient queues = node.client().queues();
            String queue = "mpreg.durable.app-application.shared";
            assertThat(queues.browse("invoices", 9))
                    .extracting(one -> one.payload().text())
                    .containsExactly("2", "3");
            assertThat(
                            queues.deadLetterException(
                                            queue, queues.deadLetters(queue, 9).get(0).messageId())
                                    .orElseThrow()
                                    .stack())
                    .contains("IllegalArgumentException", "Billing.bill");
        }
    }

    /** Publishes an order each second, and returns those that a healthy queue has got. */
    private static long publishBesideAQueue(TestCluster cluster, IntStream orders) {
        MpregClient client = cluster.client();
        client.queues().create(QueueSpec.named("healthy"));
        client.queues().bind(QueueBinding.of("healthy", "shared"));
        orders.forEach(
                order -> {
                    try {
                        publish(client, "shared", order);
                    } catch (MpregLimitException full) {
                        assertThat(full).hasMessageContaining("durable name 'shared'");
                    }
                    cluster.advance(Duration.ofSeconds(1));
                });
        cluster.takeFailures();
        return client.queues().info("healthy").orElseThrow().stats().depth();
    }

    private static TestCluster withSmallNames(int nodes, String edition) {
        return TestCluster.start(
                nodes,
                Map.of(
                        "mpreg.client.compatibility",
                        edition,
                        "mpreg.pubsub.durable-messages",
                        "25"),
                Billing.class);
    }

    @ParameterizedTest
    @CsvSource({"1, 0.5, 25, 0", "1, 0.6, 60, 1", "3, 0.6, 60, 1"})
    void aBadMessageLeavesBeforeItsNameStopsOtherReceivers(
            int nodes, String edition, int received, int dead) {
        try (TestCluster cluster = withSmallNames(nodes, edition)) {
            IntStream orders = IntStream.range(0, 60).map(i -> i == 0 ? BAD : 2 * i + 1);

            assertThat(publishBesideAQueue(cluster, orders)).isEqualTo(received);

            QueueClient queues = cluster.client().queues();
            assertThat(queues.deadLetters("mpreg.durable.app-application.shared", 9))
                    .hasSize(dead)
                    .allMatch(letter -> letter.reason().startsWith("set aside"));
            assertThat(queues.browse("invoices", 99))
                    .map(one -> Integer.valueOf(one.payload().text()))
                    .hasSize(59 * dead)
                    .isSorted();
        }
    }

    @Test
    void aMessageWhoseOutageHasEndedIsNotSetAside() {
        try (TestCluster cluster = withSmallNames(1, "0.6")) {
            MpregClient client = cluster.client();
            publish(client, "shared", FAILS_FIVE_TIMES);
            cluster.advance(Duration.ofSeconds(22));
            assertThat(cluster.takeFailures()).isNotEmpty();

            publish(client, "shared", IntStream.range(0, 20).map(i -> 2 * i + 1).toArray());
            cluster.advance(Duration.ofSeconds(1));

            assertThat(client.queues().browse("invoices", 99)).hasSize(21);
        }
    }

    @Test
    void aSubscriberThatFailsForAllMessagesKeepsAllButTen() {
        try (TestCluster cluster = withSmallNames(1, "0.6")) {
            assertThat(publishBesideAQueue(cluster, IntStream.range(BAD, BAD + 200))).isEqualTo(35);

            assertThat(
                            cluster.client()
                                    .queues()
                                    .deadLetters("mpreg.durable.app-application.shared", 99))
                    .hasSize(10);
        }
    }

    @Test
    void aPlainMessageIsNotRepeated() {
        try (TestNode node = TestNode.start(NEWEST, Billing.class)) {
            node.client().topics().publish("shared", 2);
            node.advance(Duration.ofMinutes(1));
            assertThat(node.takeFailures()).hasSize(1);
            assertThat(node.bean(Billing.class).calls).containsExactly(2);
        }
    }
}
