package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Payload;
import io.mpreg.api.Sender;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.MpregQueue;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message reaches the method of its type. */
public class CaseDispatchTest {

    public sealed interface Event {}

    public record Placed(int order) implements Event {}

    public record Cancelled(int order) implements Event {}

    public record Shipped(String parcel) implements Event {}

    @Singleton
    public static class Desk {
        final List<Object> seen = new CopyOnWriteArrayList<>();
        final AtomicBoolean fails = new AtomicBoolean();

        @Inject
        @MpregQueue("events")
        Sender<Placed> placed;

        @MpregConsumer(queue = "events")
        public void placed(Placed event) {
            if (fails.getAndSet(false)) {
                throw new IllegalStateException("not yet");
            }
            seen.add(event);
        }

        @MpregConsumer(queue = "events")
        public void cancelled(Delivery<Cancelled> event) {
            seen.add(event.body());
        }
    }

    private static TestNode start(String edition, Class<?>... beans) {
        return TestNode.start(Map.of("mpreg.client.compatibility", edition), beans);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.4", "0.5"})
    void theMethodsOfCasesAreOneConsumerThatKeepsTheOrder(String edition) {
        try (TestNode node = start(edition, Desk.class)) {
            List<Event> sent = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                sent.add(i % 5 < 3 ? new Placed(i) : new Cancelled(i));
                node.client().queues().send("events", sent.get(i));
            }
            node.settle();

            assertThat(node.bean(Desk.class).seen).isEqualTo(sent);
        }
    }

    @Test
    @MpregTest(beans = Desk.class)
    void aRetryHoldsBackTheOtherCasesOfItsKey(Desk desk, TestNode node) {
        desk.fails.set(true);
        desk.placed.orderingKey("1").send(new Placed(1));
        node.client().queues().send("events", QueueMessage.of(new Cancelled(1)).orderingKey("1"));
        node.client().queues().send("events", QueueMessage.of(new Cancelled(2)).orderingKey("2"));
        node.advance(Duration.ofSeconds(10));

        assertThat(desk.seen).containsExactly(new Cancelled(2), new Placed(1), new Cancelled(1));
    }

    @Test
    @MpregTest(beans = Desk.class)
    void aCaseWithoutAMethodWaitsForAnotherVersionAndStopsNothing(Desk desk, TestNode node) {
        node.client().queues().send("events", new Shipped("p"));
        node.client().queues().send("events", Payload.json("{\"@type\":\"Refunded\",\"order\":1}"));
        node.client().queues().send("events", Payload.json("{\"order\":2}"));
        node.client().queues().send("events", new Cancelled(3));
        node.advance(Duration.ofMinutes(1));

        assertThat(desk.seen).containsExactly(new Cancelled(3));
        assertThat(node.takeFailures()).hasSize(3);
        List<Shipped> later = new CopyOnWriteArrayList<>();
        node.client().queues().consume("events", Shipped.class, one -> later.add(one.body()));
        node.advance(Duration.ofMinutes(1));
        assertThat(later).contains(new Shipped("p"));
        node.takeFailures();
    }

    @Singleton
    public static class Rest {
        final List<Event> seen = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "events")
        public void any(Event event) {
            seen.add(event);
        }
    }

    @Test
    @MpregTest(beans = {Desk.class, Rest.class})
    void aMethodForTheWholeTypeGetsTheRemainingCases(Desk desk, Rest rest, TestNode node) {
        for (int i = 0; i < 4; i++) {
            node.client().queues().send("events", new Placed(i));
            node.client().queues().send("events", new Shipped("p"));
        }
        node.settle();

        assertThat(desk.seen).hasSize(4);
        assertThat(rest.seen).hasSize(4).containsOnly(new Shipped("p"));
    }

    @Singleton
    public static class Limits {
        final Queue<CompletableFuture<Boolean>> placing = new ConcurrentLinkedQueue<>();
        final Queue<CompletableFuture<Boolean>> cancelling = new ConcurrentLinkedQueue<>();

        @MpregConsumer(queue = "events", concurrency = 4)
        public CompletionStage<?> placed(Placed event) {
            return begin(placing);
        }

        @MpregConsumer(queue = "events")
        public CompletionStage<?> cancelled(Cancelled event) {
            return begin(cancelling);
        }

        private static CompletionStage<?> begin(Queue<CompletableFuture<Boolean>> calls) {
            CompletableFuture<Boolean> call = new CompletableFuture<>();
            calls.add(call);
            return call;
        }
    }

    @Test
    @MpregTest(beans = Limits.class)
    void eachMethodKeepsItsConcurrency(Limits limits, TestNode node) {
        node.client().queues().send("events", new Cancelled(1));
        node.client().queues().send("events", new Cancelled(2));
        for (int i = 0; i < 6; i++) {
            node.client().queues().send("events", new Placed(i));
        }
        node.settle();
        assertThat(limits.cancelling).hasSize(1);

        limits.cancelling.remove().complete(true);
        node.settle();
        assertThat(limits.cancelling).hasSize(1);
        assertThat(limits.placing).hasSize(3);

        limits.cancelling.remove().complete(true);
        node.settle();
        assertThat(limits.placing).hasSize(4);

        for (int i = 0; i < 6; i++) {
            limits.placing.remove().complete(true);
            node.settle();
        }
        assertThat(node.client().queues().browse("events", 9)).isEmpty();
    }

    @JsonbTypeInfo({
        @JsonbSubtype(alias = "card", type = Card.class),
        @JsonbSubtype(alias = "cash", type = Cash.class)
    })
    public interface Payment {}

    public record Card(int cents) implements Payment {}

    public record Cash(int cents) implements Payment {}

    @Singleton
    public static class Till {
        final List<Payment> seen = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "payments")
        public void card(Card card) {
            seen.add(card);
        }

        @MpregConsumer(queue = "payments")
        public void cash(Cash cash) {
            seen.add(cash);
        }
    }

    @Test
    @MpregTest(beans = Till.class)
    void theSubtypesOfJsonBindingAreCasesToo(Till till, TestNode node) {
        List<Payment> sent = List.of(new Cash(1), new Cash(2), new Card(3), new Card(4));
        sent.forEach(one -> node.client().queues().send("payments", one));
        node.settle();

        assertThat(till.seen).isEqualTo(sent);
    }

    @Singleton
    public static class Listeners {
        final List<Cancelled> seen = new CopyOnWriteArrayList<>();

        @MpregSubscribe("events")
        public void plain(Cancelled event) {
            seen.add(event);
        }

        public void observer(@Observes @OnTopic("events") Cancelled event) {
            seen.add(event);
        }

        @MpregSubscribe("events")
        @SubscriptionOptions(durable = "own", persistent = true)
        public void persistent(Cancelled event) {
            seen.add(event);
        }

        @MpregSubscribe("events")
        @SubscriptionOptions(durable = "shared", persistent = true)
        @SharedSubscription
        public void shared(Cancelled event) {
            seen.add(event);
        }

        @MpregFunction(value = "refund", topics = "events")
        public void function(Cancelled event) {
            seen.add(event);
        }
    }

    @Test
    void aSubscriberOfOneCasePassesOverTheOthers() {
        try (TestNode node = start("0.5", Listeners.class)) {
            for (Event event : List.of(new Placed(1), new Cancelled(2), new Shipped("p"))) {
                node.client()
                        .topics()
                        .publish(
                                Publication.on("events")
                                        .payload(event)
                                        .guarantee(Guarantee.AT_LEAST_ONCE));
            }
            node.advance(Duration.ofMinutes(1));

            assertThat(node.bean(Listeners.class).seen).hasSize(5).containsOnly(new Cancelled(2));
            assertThat(node.client().queues().browse("mpreg.durable.function.refund", 9)).isEmpty();
        }
    }
}
