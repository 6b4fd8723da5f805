package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.Receivers;
import io.mpreg.test.TestNode;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The states that an application reports for its methods and listeners. */
class ReceiverStatesTest {

    @Singleton
    public static class Shop {
        final CountDownLatch answer = new CountDownLatch(1);

        @Inject MpregClient mpreg;
        @Inject Receivers receivers;

        @MpregConsumer(queue = "hanging", maxRunTime = "2s")
        public void hang(int order) throws InterruptedException {
            answer.await();
        }

        @MpregSubscribe("stored")
        public void store(int order) throws SQLException {
            throw new SQLException("no database", "08001");
        }

        void follow(SubscriptionSpec spec) {
            mpreg.topics().subscribe(spec, Integer.class, message -> {});
        }

        Consumer listen() {
            return mpreg.queues().consume("orders", Integer.class, Delivery::ack);
        }
    }

    private final TestNode node = TestNode.start(Shop.class);
    private final Shop shop = node.bean(Shop.class);

    @AfterEach
    void stop() {
        shop.answer.countDown();
        var unused = node.takeFailures();
        node.close();
    }

    private List<String> states(String method) {
        node.settle();
        return shop.receivers.reports().stream()
                .filter(one -> one.name().contains("Shop." + method))
                .map(one -> one.state() + " " + one.troubleMs() / 1000)
                .toList();
    }

    @Test
    void aCallThatDoesNotReturnIsNoLongerRunningAfterItsTime() {
        node.advance(Duration.ofSeconds(5));
        node.client().queues().send("hanging", 1);
        assertThat(states("hang")).containsExactly("RUNNING 0");
        node.advance(Duration.ofSeconds(3));
        assertThat(states("hang")).containsExactly("PAUSED 1");
        shop.answer.countDown();
        assertThat(states("hang")).containsExactly("RUNNING 0");
    }

    @Test
    void theTroubleOfASubscriberLastsAsLongAsItsCallsFail() {
        node.client().topics().publish("stored", 1);
        node.advance(Duration.ofSeconds(20));
        assertThat(states("store")).containsExactly("PAUSED 0");
        node.client().topics().publish("stored", 2);
        assertThat(states("store")).containsExactly("PAUSED 20");
    }

    @Test
    void theListenersOfAMethodAreListedOnceUntilTheyAreClosed() {
        assertThatThrownBy(shop::listen).hasMessageContaining("orders");
        assertThat(states("listen")).isEmpty();
        node.client().queues().create(QueueSpec.named("orders"));
        List<Consumer> both = List.of(shop.listen(), shop.listen());
        assertThat(states("listen")).containsExactly("RUNNING 0");
        node.client().queues().delete("orders");
        assertThat(states("listen")).containsExactly("ENDED 0");
        both.forEach(Consumer::close);
        assertThat(states("listen")).isEmpty();
    }

    @Test
    void aNewListenerReplacesOneThatHasEnded() {
        node.client().queues().create(QueueSpec.named("orders"));
        shop.listen();
        node.client().queues().delete("orders");
        node.settle();
        node.client().queues().create(QueueSpec.named("orders"));
        shop.listen();
        assertThat(states("listen")).containsExactly("RUNNING 0");
    }

    @Test
    void aChangedSubscriptionRunsOnAndOneThatHasLostItsNameHasEnded() {
        for (String pattern : List.of("old", "new")) {
            shop.follow(SubscriptionSpec.of(pattern).id("same"));
        }
        assertThat(states("follow")).containsExactly("RUNNING 0");
        for (String pattern : List.of("old", "new")) {
            shop.follow(SubscriptionSpec.of(pattern).durable("same"));
        }
        assertThat(states("follow")).containsExactly("ENDED 0");
    }
}
