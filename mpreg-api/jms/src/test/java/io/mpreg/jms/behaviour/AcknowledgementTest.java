package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionWork;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AcknowledgementTest extends ProviderCase {

    @ParameterizedTest
    @EnumSource(Way.class)
    void aReceiveTakesOneMessageAndLeavesTheRestToOthers(Way way) {
        send(ORDERS, "a", "b", "c");
        JMSContext context = context(way);

        assertThat(next(context.createConsumer(ORDERS))).isEqualTo("a");

        assertThat(drain(ORDERS)).containsExactly("b", "c");
        context.close();
        assertThat(drain(ORDERS)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void recoverRepeatsWhatWasNotAcknowledgedInItsOrder(Way way) throws JMSException {
        send(ORDERS, "a", "b", "c", "d");
        JMSContext context = context(way, JMSContext.CLIENT_ACKNOWLEDGE);
        JMSConsumer consumer = context.createConsumer(ORDERS);
        consumer.receive(LONG).acknowledge();
        next(consumer);
        next(consumer);

        context.recover();

        assertThat(consumer.receiveNoWait().getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
        assertThat(drain(consumer)).containsExactly("c*", "d");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void closingASessionGivesBackWhatWasNotAcknowledged(Way way) {
        send(ORDERS, "a", "b");
        JMSContext context = context(way, JMSContext.CLIENT_ACKNOWLEDGE);
        Message first = context.createConsumer(ORDERS).receive(LONG);

        context.close();

        assertThatThrownBy(first::acknowledge)
                .isInstanceOf(jakarta.jms.IllegalStateException.class);
        assertThat(drain(ORDERS)).containsExactly("a*", "b");
    }

    @Test
    void aMessageOutlivesItsConsumerAndTheTimeoutOfItsQueue() {
        QueueClient queues = node.client("shop").queues();
        Duration timeout = Duration.ofMillis(1500);
        queues.create(QueueSpec.builder("orders").ackTimeout(timeout).build());
        send(ORDERS, "kept", "clock");
        JMSContext context = context(Way.REMOTE, JMSContext.CLIENT_ACKNOWLEDGE);
        try (JMSConsumer consumer = context.createConsumer(ORDERS)) {
            next(consumer);
        }
        PullConsumer<String> idle =
                closing(queues.openPull(ConsumerSpec.of("orders"), String.class));
        assertThat(idle.take(Duration.ZERO)).isPresent();
        await(() -> stats("orders").failed() > 0);

        context.acknowledge();

        assertThat(stats("orders").acknowledged()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aCommitSendsAndAcknowledgesAndARollbackDoesNeither(Way way) {
        send(ORDERS, "a", "b");
        JMSContext context = context(way, JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(ORDERS);

        context.createProducer().send(INVOICES, "dropped " + next(consumer));
        context.rollback();
        context.createProducer().send(INVOICES, "for " + next(consumer));
        assertThat(drain(INVOICES)).isEmpty();
        consumer.close();
        context.commit();
        context.close();

        assertThat(drain(INVOICES)).containsExactly("for a*");
        assertThat(drain(ORDERS)).containsExactly("b");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aRefusedSendRollsTheWholeTransactionBack(Way way) {
        node.client("shop").queues().create(QueueSpec.builder("invoices").maxDepth(1).build());
        send(ORDERS, "a");
        JMSContext context = context(way, JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(ORDERS);
        next(consumer);
        context.createProducer().send(INVOICES, "fits").send(INVOICES, "does not");

        assertThatThrownBy(context::commit)
                .isInstanceOf(TransactionRolledBackRuntimeException.class)
                .hasMessageContaining("MPREG-1429");

        assertThat(drain(INVOICES)).isEmpty();
        assertThat(drain(consumer)).containsExactly("a*");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aTransactionHoldsManyMessagesOfOneGroup(Way way) {
        JMSProducer producer = context(Way.DIRECT).createProducer().setProperty("JMSXGroupID", "g");
        Arrays.stream(numbers(100)).forEach(text -> producer.send(ORDERS, text));
        JMSContext context = context(way, JMSContext.SESSION_TRANSACTED);
        JMSConsumer owner = context.createConsumer(ORDERS);
        assertThat(drain(owner)).containsExactly(numbers(100));
        context.commit();

        producer.send(ORDERS, "later");

        assertThat(drain(ORDERS)).isEmpty();
        assertThat(next(owner)).isEqualTo("later");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void aBodyOfAnotherTypeStaysTheNextMessageOnlyIfAcknowledgedAutomatically(Way way) {
        send(ORDERS, "a", "b", "c");
        JMSConsumer automatic = context(way).createConsumer(ORDERS);
        JMSConsumer manual = context(way, JMSContext.CLIENT_ACKNOWLEDGE).createConsumer(ORDERS);

        assertThatThrownBy(() -> automatic.receiveBodyNoWait(byte[].class))
                .isInstanceOf(MessageFormatRuntimeException.class);
        assertThat(next(automatic)).isEqualTo("a");
        assertThatThrownBy(() -> manual.receiveBodyNoWait(byte[].class))
                .isInstanceOf(MessageFormatRuntimeException.class);
        assertThat(manual.receiveBodyNoWait(String.class)).isEqualTo("c");
    }

    @Test
    void aMessageThatExpiresBeforeItsCommitIsNotDelivered() throws JMSException {
        JMSContext context = context(Way.DIRECT, JMSContext.SESSION_TRANSACTED);
        Message brief = context.createTextMessage("brief");
        context.createProducer().setTimeToLive(100).send(ORDERS, brief);
        context.createProducer().send(ORDERS, "lasting");
        long expiration = brief.getJMSExpiration();
        await(() -> System.currentTimeMillis() > expiration);

        context.commit();

        assertThat(drain(ORDERS)).containsExactly("lasting");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void nativeMessagesWithoutAGuaranteeWaitForAConsumerAndCanBeRolledBack(Way way) {
        JMSContext context = context(way, JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(ORDERS);
        for (String text : numbers(3)) {
            node.client("page")
                    .queues()
                    .send("orders", QueueMessage.of(text).guarantee(Guarantee.FIRE_AND_FORGET));
        }

        assertThat(drain(consumer)).containsExactly("0", "1", "2");
        context.rollback();
        assertThat(drain(consumer)).containsExactly("0*", "1*", "2*");
    }

    @Test
    void aCommittedNativeMessageWithoutAGuaranteeWaitsForAConsumerToo() {
        JMSConsumer consumer = context(Way.DIRECT).createConsumer(ORDERS);
        DeferredOperations operations = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        DeferredOperation send =
                operations.send(
                        "orders", QueueMessage.of("a").guarantee(Guarantee.FIRE_AND_FORGET));

        node.client("page")
                .transactions()
                .execute(operations.nextId(), new TransactionWork(List.of(send), List.of()));

        assertThat(next(consumer)).isEqualTo("a");
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void inEdition03ARollbackComesAgainAtOnceDespiteABackoff(Way way) {
        node.client("test")
                .queues()
                .create(QueueSpec.builder("orders").backoff(Duration.ofMinutes(30)).build());
        send(ORDERS, "a", "b");
        System.setProperty(Compatibility.KEY, "0.3");
        closing(() -> System.clearProperty(Compatibility.KEY));
        // An application's edition is read once, so this is another application.
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(new ClassLoader(before) {});
        closing(() -> Thread.currentThread().setContextClassLoader(before));
        JMSContext context = context(way, JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(ORDERS);
        assertThat(next(consumer)).isEqualTo("a");
        context.rollback();

        assertThat(drain(consumer)).containsExactly("a*", "b");
    }

    @Test
    void aRollbackWaitsForABackoffThatWasSet() {
        node.client("test")
                .queues()
                .create(QueueSpec.builder("orders").backoff(Duration.ofMinutes(30)).build());
        send(ORDERS, "a", "b");
        JMSContext context = context(Way.DIRECT, JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(ORDERS);
        assertThat(next(consumer)).isEqualTo("a");
        context.rollback();

        assertThat(drain(consumer)).containsExactly("b");
        assertThat(node.client("test").queues().browse("orders", 9)).hasSize(1);
    }
}
