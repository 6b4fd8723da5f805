package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Sender;
import io.mpreg.api.cdi.Literals;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.topic.MpregTopic;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Injected senders, in the transactions of the kit. */
@MpregTest(beans = SenderTest.Shop.class)
public class SenderTest {

    public record Order(String region, int id) {}

    @Singleton
    public static class Shop {
        final List<String> seen = new CopyOnWriteArrayList<>();

        @Inject
        @MpregQueue("labels")
        Sender<Order> labels;

        @Inject
        @MpregTopic("orders.{region}.placed")
        Sender<Order> placed;

        @Inject
        @MpregQueue("audit")
        @MpregTransactions(TransactionMode.IGNORE)
        Sender<String> audit;

        @Inject Event<Order> events;
        @Inject @Any Instance<Sender<Order>> senders;

        @Transactional
        public void place(Order order) {
            labels.send(order);
            placed.send(order);
            audit.send("tried");
            events.fire(order);
            if (order.id() < 0) {
                throw new IllegalArgumentException("no such order");
            }
        }

        @MpregConsumer(queue = "labels")
        public void print(Order order) {
            seen.add("label " + order.id());
        }

        @MpregConsumer(queue = "bills")
        @MpregBinding(patterns = "orders.*.placed")
        public void bill(Delivery<Order> order) {
            seen.add(order.topic().orElseThrow());
        }

        void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) Order order) {
            seen.add("observed");
        }
    }

    @Test
    void sendsTakeEffectWithTheCommitAndReachBoundQueues(Shop shop, TestNode node) {
        assertThatThrownBy(() -> shop.place(new Order("eu", -1))).hasMessage("no such order");
        shop.place(new Order("e.u *", 1));
        node.settle();

        assertThat(shop.seen)
                .containsExactlyInAnyOrder("label 1", "orders.e%2Eu%20%2A.placed", "observed");
        assertThat(node.client().queues().browse("audit", 9)).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aDelayHoldsOnlyItsOwnMessage(boolean topic, boolean transacted, Shop shop, TestNode node)
            throws Exception {
        Sender<Order> sender = topic ? shop.placed : shop.labels;
        if (transacted) {
            node.bean(UserTransaction.class).begin();
        }
        sender.delay(Duration.ofHours(1)).send(new Order("eu", 1));
        sender.send(new Order("eu", 2));
        if (transacted) {
            node.bean(UserTransaction.class).commit();
        }

        node.advance(Duration.ofMinutes(59));
        assertThat(shop.seen).hasSize(1);
        node.advance(Duration.ofMinutes(2));
        assertThat(shop.seen).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"true, bills", "false, labels"})
    void theOptionsSurvivePassivation(boolean topic, String queue, Shop shop, TestNode node)
            throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(
                    (topic ? shop.placed : shop.labels)
                            .orderingKey("ann")
                            .header("grams", 5)
                            .timeToLive(Duration.ofMinutes(1)));
        }
        @SuppressWarnings("unchecked")
        Sender<Order> sender =
                (Sender<Order>)
                        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))
                                .readObject();
        node.client().queues().pause(queue);

        sender.send(new Order("eu", 1));

        var waiting = node.client().queues().browse(queue, 1).get(0);

        assertThat(waiting.headers().typed("grams")).contains(5);
        node.advance(Duration.ofMinutes(2));
        assertThat(node.client().queues().browse(queue, 1)).isEmpty();
    }

    @Singleton
    public static class Relay {
        @Inject
        @MpregQueue("out")
        Sender<String> out;

        @MpregConsumer(queue = "in")
        public void pass(Delivery<String> message) {
            out.send(message.body());
            if (message.attempt() == 1) {
                throw new IllegalStateException("once");
            }
        }
    }

    @Test
    @MpregTest(beans = Relay.class, config = "mpreg.client.transactions=JOIN")
    void aConsumerThatFailsOnceSendsOnce(TestNode node) {
        node.client().queues().send("in", "tea");
        node.advance(Duration.ofMinutes(1));

        assertThat(node.client().queues().browse("out", 9)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, bills", "false, labels"})
    void theMessagesOfAKeyWaitForEachOther(boolean topic, String queue, Shop shop, TestNode node) {
        List<Integer> unsettled = new CopyOnWriteArrayList<>();
        node.client()
                .queues()
                .consume(
                        ConsumerSpec.of(queue).group("test"),
                        Order.class,
                        one -> unsettled.add(((Order) one.body()).id()));
        for (int id = 0; id < 4; id++) {
            (topic ? shop.placed : shop.labels)
                    .orderingKey("key" + id % 2)
                    .send(new Order("eu", id));
        }
        node.settle();

        assertThat(unsettled).containsExactly(0, 1);
    }

    @Test
    void aSenderCanBeChosenAtRunTime(Shop shop, TestNode node) {
        shop.senders.select(Literals.queue("labels")).get().send(new Order("eu", 1));
        shop.senders.select(Literals.topic("orders.{id}.placed")).get().send(new Order("eu", 2));
        node.settle();

        assertThat(shop.seen).containsExactlyInAnyOrder("label 1", "orders.2.placed");
    }
}
