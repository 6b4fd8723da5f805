package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.queue.QueueAdministration;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutageTest extends ProviderCase {

    private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
    private final BlockingQueue<JMSException> reports = new LinkedBlockingQueue<>();

    @TempDir Path folder;

    @Override
    RunningNode newNode() {
        return RunningNode.start(folder);
    }

    private JMSContext watched(int mode) {
        JMSContext context = context(Way.REMOTE, mode);
        context.setExceptionListener(reports::add);
        return context;
    }

    @Test
    void aCommitAfterALostLinkRollsBack() throws Exception {
        send(ORDERS, "a");
        JMSContext context = watched(JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(ORDERS);
        context.createProducer().send(INVOICES, "for " + next(consumer));

        node.breakLinks();

        assertThat(take(reports, 1).get(0).getErrorCode()).isEqualTo("MPREG-1503");
        assertThatThrownBy(context::commit)
                .isInstanceOf(TransactionRolledBackRuntimeException.class);
        context.createProducer().send(INVOICES, "for " + next(consumer));
        context.commit();
        assertThat(drain(INVOICES)).containsExactly("for a*");
    }

    @Test
    void anAcknowledgementAfterALostLinkFails() {
        send(ORDERS, "a");
        JMSContext context = watched(JMSContext.CLIENT_ACKNOWLEDGE);
        JMSConsumer consumer = context.createConsumer(ORDERS);
        next(consumer);

        node.breakLinks();

        assertThatThrownBy(context::acknowledge).hasMessageContaining("expect them again");
        assertThat(next(consumer)).isEqualTo("a*");
    }

    @Test
    void aLostLinkRepeatsOnlyTheMessageThatTheListenerHad() throws Exception {
        send(ORDERS, "a", "b", "c");

        watched(JMSContext.AUTO_ACKNOWLEDGE)
                .createConsumer(ORDERS)
                .setMessageListener(
                        message -> {
                            heard.add(shown(message).replace("*", ""));
                            if (shown(message).equals("a")) {
                                node.breakLinks();
                            }
                        });

        assertThat(take(heard, 4)).containsExactly("a", "a", "b", "c");
    }

    @Test
    void aBlockedReceiveAndASubscriberOutlastARestart() throws Exception {
        JMSContext context = watched(JMSContext.AUTO_ACKNOWLEDGE);
        context.createConsumer(NEWS).setMessageListener(message -> heard.add(shown(message)));
        JMSConsumer consumer = context(Way.REMOTE).createConsumer(ORDERS);
        Future<String> receiving = blocked(() -> next(consumer));

        node.restart();
        await(() -> reports.stream().anyMatch(one -> one.getMessage().contains("begun again")));
        send(ORDERS, "order");
        send(NEWS, "news");

        assertThat(receiving.get()).startsWith("order");
        assertThat(take(heard, 1)).containsExactly("news");
    }

    @Test
    void aSubscriberThatFallsBehindFailsNoProducerAndBeginsAgain() throws Exception {
        node = closing(RunningNode.start(Map.of("mpreg.queue.max-depth", "2")));
        JMSConsumer slow = watched(JMSContext.AUTO_ACKNOWLEDGE).createConsumer(NEWS);

        send(NEWS, "a", "b", "c");
        await(() -> node.client("shop").queues().list().isEmpty());
        Future<String> receiving = blocked(() -> next(slow));

        assertThat(take(reports, 1).get(0)).hasMessageContaining("begun again");
        send(NEWS, "d");
        assertThat(receiving.get()).isEqualTo("d");
    }

    @Test
    void theDeletionOfItsQueueIsReportedToAListener() throws Exception {
        JMSContext context = watched(JMSContext.AUTO_ACKNOWLEDGE);
        context.createConsumer(ORDERS).setMessageListener(heard::add);

        node.client("shop").queues().delete("orders");

        assertThat(take(reports, 1).get(0)).isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void theDeletionIsAlsoReportedAfterAnotherFailure() throws Exception {
        JMSContext context = watched(JMSContext.AUTO_ACKNOWLEDGE);
        context.createConsumer(ORDERS).setMessageListener(heard::add);
        QueueAdministration operator =
                node.node()
                        .queues()
                        .administration(
                                new ClientContext(
                                        Caller.NODE,
                                        Codecs.plain(),
                                        node.node().gate(),
                                        Runnable::run));

        await(
                () -> {
                    operator.consumers("orders")
                            .forEach(one -> operator.disconnect("orders", one.key()));
                    return !reports.isEmpty();
                });
        node.client("shop").queues().delete("orders");

        List<JMSException> both = take(reports, 2);
        assertThat(both.get(0).getErrorCode()).isEqualTo("MPREG-1409");
        assertThat(both.get(1)).isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void aConnectionToTheNodeOfThisJvmGoesOnWithTheNextNode() throws Exception {
        NodeRegistry.publish(node.node());
        closing(() -> NodeRegistry.withdraw(node.node()));
        JMSContext context = closing(new MpregConnectionFactory().createContext());
        JMSConsumer consumer = context.createConsumer(ORDERS);
        context.createProducer().send(ORDERS, "before");

        node.restart();
        NodeRegistry.publish(node.node());
        context.createProducer().send(ORDERS, "after");

        assertThat(next(consumer)).startsWith("before");
        assertThat(next(consumer)).isEqualTo("after");
    }
}
