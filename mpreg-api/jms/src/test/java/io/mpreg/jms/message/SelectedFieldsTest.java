package io.mpreg.jms.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Correlation;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The node's selectors and the provider's receivers read the same fields from the headers. */
class SelectedFieldsTest {

    private final RunningNode node = RunningNode.start();
    private final JMSContext context =
            new MpregConnectionFactory((user, password) -> node.remote("test")).createContext();
    private final Queue queue = context.createQueue("q");

    @AfterEach
    void stop() {
        context.close();
        node.close();
    }

    private Message select(String selector) {
        Message message = context.createConsumer(queue, selector).receiveNoWait();
        assertThat(message).as(selector).isNotNull();
        return message;
    }

    @Test
    void aSelectorFindsAMessageByEachFieldThatItsSenderSees() throws JMSException {
        Message sent = context.createMessage();
        context.createProducer()
                .setJMSCorrelationID("c".repeat(300))
                .setJMSType("order")
                .setPriority(1)
                .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                .setProperty("correlationId", 17)
                .send(queue, sent);

        select(
                String.join(
                        " AND ",
                        "JMSMessageID = '" + sent.getJMSMessageID() + "'",
                        "JMSCorrelationID = '" + sent.getJMSCorrelationID() + "'",
                        "JMSTimestamp = " + sent.getJMSTimestamp(),
                        "JMSType = 'order' AND JMSPriority = 1 AND correlationId = 17",
                        "JMSDeliveryMode = 'NON_PERSISTENT'"));
    }

    @Test
    void theCorrelationIdOfTheSendersThreadIsNoJmsCorrelationId() throws JMSException {
        Correlation.run("timeline", () -> context.createProducer().send(queue, "text"));

        Message received = select("JMSCorrelationID IS NULL AND correlationId = 'timeline'");

        assertThat(received.getJMSCorrelationID()).isNull();
    }

    @Test
    void theCorrelationIdOfANativeMessageIsOne() throws JMSException {
        Correlation.run("timeline", () -> node.client("native").queues().send("q", "text"));

        Message received = select("JMSCorrelationID = 'timeline' AND JMSPriority = 4");

        assertThat(received.getJMSCorrelationID()).isEqualTo("timeline");
    }
}
