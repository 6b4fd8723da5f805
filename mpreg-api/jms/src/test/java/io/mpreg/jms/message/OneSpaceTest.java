package io.mpreg.jms.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.jms.RunningNode;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.destination.MpregQueue;
import io.mpreg.jms.destination.MpregTopic;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The provider's messages at a node, and at its native clients. */
class OneSpaceTest {

    private static final RunningNode NODE = RunningNode.start();
    private static final RemoteMpregClient REMOTE = NODE.remote("remote");
    private static final AtomicLong IDS = new AtomicLong();

    record Order(String item, int amount) {}

    @AfterAll
    static void stop() {
        REMOTE.close();
        NODE.close();
    }

    private static void send(MpregClient client, Message message, MpregDestination to, long life)
            throws JMSException {
        SendTerms terms =
                new SendTerms(
                        new Ulid(1, IDS.incrementAndGet()), 1, DeliveryMode.PERSISTENT, 4, life, 0);
        OutgoingMessage outgoing = OutgoingMessage.of(message, to, terms);
        JmsErrors.run(
                () -> {
                    if (to.isTopic()) {
                        client.topics().publish(outgoing.toPublication());
                    } else {
                        client.queues().send(to.nativeName(), outgoing.toQueueMessage());
                    }
                });
    }

    private static WaitingMessage first(MpregQueue queue) throws JMSException {
        return REMOTE.queues().browse(queue.nativeName(), 1).get(0);
    }

    private static Message read(MpregQueue queue) throws JMSException {
        return new IncomingMessages(ObjectFilter.DEFAULT).of(first(queue), queue);
    }

    @Test
    void aMapMessageIsARecordForANativeClient() throws JMSException {
        MpregQueue queue = new MpregQueue("my orders");
        MapMessage map = new MpregMapMessage();
        map.setString("item", "tea");
        map.setInt("amount", 2);

        send(REMOTE, map, queue, 0);

        Payload payload = first(queue).payload();
        Order order = io.mpreg.api.codec.Codecs.plain().decode(payload, Order.class);
        assertThat(order).isEqualTo(new Order("tea", 2));
    }

    @Test
    void aNativeMessageIsTextWithTypedProperties() throws JMSException {
        QueueMessage message = QueueMessage.of(new Order("tea", 2)).priority(-9);
        REMOTE.queues().send("native", message.headers(message.headers().withTyped("n", 3)));

        Message read = read(new MpregQueue("native"));

        assertThat(read.getBody(String.class)).contains("\"item\":\"tea\"");
        assertThat(read.getObjectProperty("n")).isEqualTo(3);
        assertThat(read.getJMSPriority()).isZero();
    }

    @Test
    void contentAtTheEdgesOfTheProtocolArrivesUnchanged() throws JMSException {
        MpregQueue queue = new MpregQueue("edges");
        MapMessage map = new MpregMapMessage();
        map.setString("$bytes", "no Base64");
        map.setJMSCorrelationID("c".repeat(300));

        send(REMOTE, map, queue, Long.MAX_VALUE);

        assertThat(read(queue).getBody(Object.class)).isEqualTo(Map.of("$bytes", "no Base64"));
        assertThat(read(queue).getJMSCorrelationID()).hasSize(300);
    }

    @Test
    void aNameThatIsTooLongIsAnInvalidDestination() {
        for (MpregClient client : new MpregClient[] {NODE.client("local"), REMOTE}) {
            for (MpregDestination destination :
                    new MpregDestination[] {
                        new MpregQueue(" ".repeat(67)), new MpregTopic("a.".repeat(33))
                    }) {
                assertThatThrownBy(() -> send(client, new MpregMessage(), destination, 0))
                        .isInstanceOf(InvalidDestinationException.class)
                        .hasMessageContaining("at most");
            }
        }
    }
}
