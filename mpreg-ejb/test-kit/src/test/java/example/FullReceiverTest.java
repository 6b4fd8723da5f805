package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Sender;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.MpregTopic;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.test.TestCluster;
import io.mpreg.test.TestNode;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full receiver refuses a message as a whole, and harms no other receiver or sender. */
@Tag("slow")
public class FullReceiverTest {

    private static final String LIMIT = "mpreg.pubsub.durable-messages";
    private static final Duration LONG = Duration.ofMinutes(5);

    @Singleton
    public static class Shop {
        @Inject
        @MpregTopic("orders.placed")
        Sender<String> placed;

        @Inject
        @MpregQueue("labels")
        Sender<String> labels;

        @Transactional
        public void place(String order) {
            placed.send(order);
        }

        @Transactional
        public void label(String order) {
            labels.send(order);
        }
    }

    private static SubscriptionSpec name(String name) {
        return SubscriptionSpec.of("orders.#").durable(name).persistent(true);
    }

    private static void forget(MpregClient client) {
        client.topics().subscribe(name("old"), String.class, message -> {}).close();
    }

    private static List<String> listen(MpregClient client, SubscriptionSpec spec) {
        List<String> got = new CopyOnWriteArrayList<>();
        client.topics().<String>subscribe(spec, String.class, message -> got.add(message.body()));
        return got;
    }

    private static Publication order(int number) {
        return Publication.on("orders.placed")
                .payload("" + number)
                .guarantee(Guarantee.AT_LEAST_ONCE);
    }

    /** Tries some numbers in turn, and returns those that were not refused. */
    private static List<String> confirmed(int count, Runnable pause, IntConsumer send) {
        List<String> confirmed = new ArrayList<>();
        for (int number : IntStream.range(0, count).toArray()) {
            Throwable refusal = catchThrowable(() -> send.accept(number));
            if (refusal == null) {
                confirmed.add("" + number);
            } else {
                assertThat(refusal).hasStackTraceContaining("capacity of 3");
            }
            pause.run();
        }
        return confirmed;
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit", "outbox", "publish"})
    void everyReceiverGetsExactlyTheConfirmedMessagesInOrder(String way) {
        try (TestNode node = TestNode.start(Map.of(LIMIT, "3"), Shop.class)) {
            MpregClient client = node.client();
            forget(client);
            List<String> healthy = listen(client, name("new"));
            List<String> plain = listen(client, SubscriptionSpec.of("orders.#"));
            var rows = new DeferredOperations(Codecs.plain(), Clock.systemUTC());

            List<String> confirmed =
                    confirmed(
                            11,
                            () -> node.advance(Duration.ofSeconds(13)),
                            number -> {
                                switch (way) {
                                    case "commit" -> node.bean(Shop.class).place("" + number);
                                    case "publish" -> client.topics().publish(order(number));
                                    default ->
                                            client.transactions()
                                                    .deliver(List.of(rows.publish(order(number))))
                                                    .forEach(
                                                            (id, refusal) -> {
                                                                throw refusal;
                                                            });
                                }
                            });
            node.advance(LONG);
            List<String> returned = listen(client, name("old"));
            node.advance(LONG);

            assertThat(List.of(returned, healthy, plain)).containsOnly(confirmed);
            assertThat(confirmed).hasSize(3);
        }
    }

    @Test
    void aRefusedResultOfAFunctionReachesNobodyTwice() {
        try (TestNode node = TestNode.start(Map.of(LIMIT, "1"))) {
            MpregClient client = node.client();
            forget(client);
            client.topics().publish(order(0));
            List<String> plain = listen(client, SubscriptionSpec.of("orders.priced"));
            client.rpc()
                    .register(
                            FunctionSpec.named("price")
                                    .topics("carts.#")
                                    .publishTo("orders.priced"),
                            call -> "priced");

            client.topics()
                    .publish(
                            Publication.on("carts.full")
                                    .payload(1)
                                    .guarantee(Guarantee.AT_LEAST_ONCE));
            node.advance(LONG);
            listen(client, name("old"));
            node.advance(LONG.multipliedBy(3));

            assertThat(plain).containsExactly("priced");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    void commitsSurviveTheLossOfTheirNode(String lost) {
        try (TestCluster cluster =
                TestCluster.start(
                        3, Map.of(LIMIT, "3", "mpreg.queue.replicas", "auto"), Shop.class)) {
            forget(cluster.client());
            cluster.advance(Duration.ofSeconds(10));
            Shop shop = cluster.node(lost).bean(Shop.class);
            List<String> confirmed =
                    confirmed(8, cluster::settle, number -> shop.place("" + number));

            cluster.node(lost).kill();
            cluster.advance(Duration.ofSeconds(20));
            List<String> returned = listen(cluster.client(), name("old"));
            cluster.advance(Duration.ofSeconds(20));

            assertThat(returned).isEqualTo(confirmed).hasSize(3);
        }
    }

    @Test
    void aFullNameLeavesRoomForUnrelatedCommits() {
        try (TestNode node =
                TestNode.start(Map.of(LIMIT, "3", "mpreg.node.memory", "16MiB"), Shop.class)) {
            forget(node.client());
            Shop shop = node.bean(Shop.class);
            String large = "x".repeat(200_000);
            for (int i = 0; i < 30; i++) {
                var unused = catchThrowable(() -> shop.place(large));
            }

            shop.label(large);

            assertThat(node.client().queues().browse("labels", 9)).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aRefusedSendByTopicReachesNoQueue(String sender) {
        try (TestCluster cluster = TestCluster.start(2, Map.of())) {
            QueueClient owner = cluster.node("a").client().queues();
            owner.create(QueueSpec.builder("small").maxDepth(3).build());
            owner.create(QueueSpec.named("healthy"));
            List.of("small", "healthy")
                    .forEach(queue -> owner.bind(QueueBinding.of(queue, "orders.#")));
            IntConsumer send =
                    number ->
                            cluster.node(sender)
                                    .client()
                                    .queues()
                                    .sendVia(
                                            "orders.placed",
                                            QueueMessage.of(number),
                                            SendStrategy.FANOUT_ALL);

            assertThat(confirmed(8, cluster::settle, send)).hasSize(3);
            assertThat(owner.browse("healthy", 99)).hasSize(3);

            owner.purge("small");
            cluster.advance(Duration.ofMillis(100));
            assertThat(confirmed(8, cluster::settle, send)).hasSize(3);
        }
    }
}
