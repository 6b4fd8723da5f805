package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregAccessException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.spi.GapNotice;
import io.mpreg.api.topic.Publication;
import io.mpreg.engine.gate.Caller;
import io.mpreg.jms.MpregConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubscriptionTest extends ProviderCase {

    private JMSContext identified(Way way, String id) {
        return closing(way.to(node).clientId(id).createContext());
    }

    private List<String> queues() {
        return node.client("test").queues().list();
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aDurableSubscriptionKeepsMatchingMessagesUntilItIsUnsubscribed(Way way) {
        String longName = "a name with blanks, é and # ".repeat(5);
        try (JMSContext first = identified(way, longName)) {
            first.createDurableConsumer(NEWS, longName, "JMSType IS NULL", false);
        }
        context(way).createProducer().send(NEWS, "kept").setJMSType("ad").send(NEWS, "skipped");
        JMSContext context = identified(way, longName);

        JMSConsumer consumer =
                context.createDurableConsumer(NEWS, longName, "JMSType IS NULL", false);

        assertThat(drain(consumer)).containsExactly("kept");
        assertThatThrownBy(() -> context.unsubscribe(longName)).hasMessageContaining("a consumer");
        consumer.close();
        context.unsubscribe(longName);
        assertThat(queues()).isEmpty();
        assertThatThrownBy(() -> context.unsubscribe(longName))
                .isInstanceOf(InvalidDestinationRuntimeException.class);
    }

    @Test
    void theNameOfASubscriptionsQueueNeverChanges() {
        identified(Way.DIRECT, "shop 1").createDurableConsumer(NEWS, "audit", "n > 1", true);

        assertThat(queues())
                .containsExactly("jms.durable.audit@shop%201.single-59652cb27471c1a27e6ff4da");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void onlyAnIdleSubscriptionChangesAndOnlyToAValidOne(Way way) {
        JMSContext context = identified(way, "shop");
        JMSConsumer active = context.createDurableConsumer(NEWS, "audit");
        send(NEWS, "old");
        assertThatThrownBy(() -> context.createDurableConsumer(NEWS, "audit"))
                .hasMessageContaining("has a consumer");
        assertThatThrownBy(() -> context.createDurableConsumer(NEWS, "audit", "1 = 1", false))
                .hasMessageContaining("has a consumer");
        active.close();
        assertThatThrownBy(() -> context.createSharedDurableConsumer(NEWS, "audit"))
                .hasMessageContaining("is not shared");
        assertThatThrownBy(() -> context.createDurableConsumer(NEWS, "audit", "a) OR (b", true))
                .isInstanceOf(InvalidSelectorRuntimeException.class);
        assertThat(queues()).singleElement().satisfies(q -> assertThat(stats(q).depth()).isOne());

        JMSConsumer changed = context.createDurableConsumer(NEWS, "audit", "1 = 1", false);
        send(NEWS, "new");

        assertThat(drain(changed)).containsExactly("new");
        assertThat(queues()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aSharedSubscriptionIsDividedAndEndsWithItsLastConsumer(Way way) {
        JMSConsumer one = context(way).createSharedConsumer(NEWS, "pool");
        JMSConsumer other = context(way).createSharedConsumer(NEWS, "pool");
        JMSConsumer durable = context(way).createSharedDurableConsumer(NEWS, "pool");
        send(NEWS, "a", "b", "c");

        assertThat(next(one)).isEqualTo("a");
        one.close();
        assertThat(next(other)).isEqualTo("b");
        other.close();

        assertThat(queues()).singleElement().asString().startsWith("jms.durable.pool.");
        assertThat(drain(durable)).containsExactly("a", "b", "c");
    }

    @Test
    void theNodeEndsASharedSubscriptionWhoseConsumerIsLostButNoDurableOne() {
        var lost = closing(node.remote("shop"));
        JMSContext context =
                closing(new MpregConnectionFactory((user, password) -> lost).createContext());
        context.createSharedConsumer(NEWS, "pool");
        context.createSharedDurableConsumer(NEWS, "kept");
        var client = node.client("shop").queues();
        List<String> ending =
                queues().stream()
                        .filter(
                                one ->
                                        client.info(one)
                                                .orElseThrow()
                                                .settings()
                                                .unusedTimeout()
                                                .isPresent())
                        .toList();
        assertThat(ending).singleElement().asString().startsWith("jms.shared.pool.");
        client.configure(
                QueueSpec.builder(ending.get(0)).unusedTimeout(Duration.ofSeconds(1)).build());

        lost.close();

        await(() -> !queues().contains(ending.get(0)));
        assertThat(queues()).singleElement().asString().startsWith("jms.durable.kept.");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void noLocalLeavesOutTheOwnConnectionOrClient(Way way) {
        JMSContext context = identified(way, "shop");
        JMSConsumer plain = context.createConsumer(NEWS, "a = 1 OR a IS NULL", true);
        context.createDurableConsumer(NEWS, "audit", null, true);
        context.createProducer().send(NEWS, "own");
        send(NEWS, "foreign");
        node.client("page")
                .topics()
                .publish(
                        Publication.on("news")
                                .payload("native")
                                .guarantee(Guarantee.AT_LEAST_ONCE));
        assertThat(drain(plain)).containsExactly("foreign", "native");
        context.close();

        JMSContext again = identified(way, "shop");
        again.createProducer().send(NEWS, "own again");

        assertThat(drain(again.createDurableConsumer(NEWS, "audit", null, true)))
                .containsExactly("foreign", "native");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aTransactionCommitsAfterItsSubscriberHasClosed(Way way) {
        JMSContext context = context(way, JMSContext.SESSION_TRANSACTED);
        JMSConsumer subscriber = context.createConsumer(NEWS);
        context(way).createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(NEWS, "a");
        next(subscriber);
        context.rollback();
        context.createProducer().send(ORDERS, "for " + next(subscriber));

        subscriber.close();
        context.commit();

        assertThat(drain(ORDERS)).containsExactly("for a*");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aClientIdBelongsToOneConnectionAtATime(Way way) {
        JMSContext first = identified(way, "shop");
        JMSContext sibling = first.createContext(JMSContext.AUTO_ACKNOWLEDGE);
        JMSContext second = context(way);
        first.close();

        assertThatThrownBy(() -> second.setClientID("shop"))
                .isInstanceOf(InvalidClientIDRuntimeException.class);
        sibling.close();
        second.setClientID("shop");

        assertThatThrownBy(() -> second.setClientID("other"))
                .isInstanceOf(IllegalStateRuntimeException.class);
    }

    @Test
    void anInterruptedThreadStillCommitsAndLeavesNothingBehind() {
        JMSContext context =
                Way.REMOTE.to(node).clientId("shop").createContext(JMSContext.SESSION_TRANSACTED);
        context.createSharedConsumer(NEWS, "pool");
        context.createProducer().send(ORDERS, "a");

        Thread.currentThread().interrupt();
        context.commit();
        context.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(queues()).containsExactly("orders");
        assertThat(node.client("test").locks().list()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGapGoesToTheExceptionListenerAndIsNoMessage(boolean listens) throws InterruptedException {
        BlockingQueue<JMSException> reports = new LinkedBlockingQueue<>();
        BlockingQueue<String> got = new LinkedBlockingQueue<>();
        JMSContext context = context(Way.DIRECT);
        context.setExceptionListener(reports::add);
        JMSConsumer consumer = context.createConsumer(NEWS);
        QueueClient own = node.node().sessions().detached(Caller.NODE).client().queues();
        String queue = own.list().get(0);
        QueueMessage notice = QueueMessage.of(Payload.NULL).topic(GapNotice.TOPIC);
        assertThatThrownBy(() -> node.client("test").queues().send(queue, notice))
                .isInstanceOf(MpregAccessException.class);

        own.send(queue, notice);
        send(NEWS, "a");
        if (listens) {
            consumer.setMessageListener(message -> got.add(shown(message)));
        } else {
            got.addAll(drain(consumer));
        }

        assertThat(take(reports, 1).get(0)).hasMessageContaining("may have missed messages");
        assertThat(take(got, 1)).containsExactly("a");
        assertThat(got).isEmpty();
    }
}
