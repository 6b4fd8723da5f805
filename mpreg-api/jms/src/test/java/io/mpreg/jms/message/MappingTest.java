package io.mpreg.jms.message;

import static io.mpreg.jms.message.Transit.ID;
import static io.mpreg.jms.message.Transit.QUEUE;
import static io.mpreg.jms.message.Transit.TERMS;
import static io.mpreg.jms.message.Transit.pass;
import static io.mpreg.jms.message.Transit.receive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Correlation;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.jms.destination.MpregQueue;
import io.mpreg.jms.destination.MpregTopic;
import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MappingTest {

    private static final SendTerms SPECIAL =
            new SendTerms(ID, 1000, DeliveryMode.NON_PERSISTENT, 9, 500, 200);

    @Test
    void senderAndReceiverSeeTheSameHeaderFields() throws JMSException {
        Message sent = new MpregMessage();
        sent.setJMSCorrelationIDAsBytes(new byte[] {-1, 0, 65});
        sent.setJMSType("order");
        sent.setJMSReplyTo(new MpregTopic("my:replies"));

        Message received = receive(OutgoingMessage.of(sent, QUEUE, SPECIAL).toQueueMessage());

        for (Message message : new Message[] {sent, received}) {
            assertThat(message.getJMSMessageID()).isEqualTo("ID:" + ID);
            assertThat(message.getJMSDestination()).isEqualTo(QUEUE);
            assertThat(message.getJMSTimestamp()).isEqualTo(1000);
            assertThat(message.getJMSDeliveryTime()).isEqualTo(1200);
            assertThat(message.getJMSExpiration()).isEqualTo(1500);
            assertThat(message.getJMSPriority()).isEqualTo(9);
            assertThat(message.getJMSDeliveryMode()).isEqualTo(DeliveryMode.NON_PERSISTENT);
            assertThat(message.getJMSCorrelationIDAsBytes()).containsExactly(-1, 0, 65);
            assertThat(message.getJMSType()).isEqualTo("order");
            assertThat(message.getJMSReplyTo()).isEqualTo(new MpregTopic("my:replies"));
        }
        assertThat(((MpregMessage) received).properties().names())
                .containsExactly("JMSXDeliveryCount");
    }

    @Test
    void aSendPassesOnTheCarriedValuesOfTheMessageThatItsThreadHandles() throws JMSException {
        Headers handled = Headers.NONE.withCarried("tenant", "acme");

        Object before = Correlation.enter(TraceScope.ofMessage(null, handled));
        try {
            assertThat(Transit.send(new MpregMessage()).headers().carried())
                    .isEqualTo(Map.of("tenant", "acme"));
        } finally {
            Correlation.leave(before);
        }

        assertThat(Transit.send(new MpregMessage()).headers().carried()).isEmpty();
    }

    @Test
    void theTermsOfASendAreThoseOfItsQueueMessageAndOfAPublicationsCopies() throws JMSException {
        Message message = new MpregMessage();
        message.setStringProperty("JMSXGroupID", "g");
        OutgoingMessage outgoing = OutgoingMessage.of(message, new MpregTopic("a b"), SPECIAL);

        QueueMessage queued = outgoing.toQueueMessage();
        Publication published = outgoing.toPublication();

        assertThat(queued.priority()).isEqualTo(5);
        assertThat(queued.orderingKey()).contains("g");
        assertThat(queued.deliverAt()).contains(Instant.ofEpochMilli(1200));
        assertThat(queued.timeToLive()).contains(Duration.ofMillis(500));
        assertThat(published.topic()).isEqualTo("a%20b");
        assertThat(published.timeToLive()).contains(Duration.ofMillis(500));
        assertThat(published)
                .isEqualTo(
                        published.copies(
                                CopyOptions.NONE
                                        .priority(5)
                                        .orderingKey("g")
                                        .deliverAt(Instant.ofEpochMilli(1200))));
    }

    @Test
    void aLifetimeBeyondTheEndOfTimeDoesNotWrapAround() throws JMSException {
        SendTerms endless = new SendTerms(ID, 1000, DeliveryMode.PERSISTENT, 4, Long.MAX_VALUE, 0);

        MpregMessage received =
                receive(OutgoingMessage.of(new MpregMessage(), QUEUE, endless).toQueueMessage());

        assertThat(received.isExpired(2000)).isFalse();
    }

    @Test
    void aSendThatCannotWorkIsRefusedBeforeItStampsTheMessage() throws JMSException {
        Message message = new MpregMessage();

        assertThatThrownBy(() -> OutgoingMessage.of(message, new MpregTopic("a.*"), TERMS))
                .isInstanceOf(InvalidDestinationException.class);
        assertThatThrownBy(() -> OutgoingMessage.of(null, QUEUE, TERMS))
                .isInstanceOf(MessageFormatException.class);
        assertThatThrownBy(
                        () -> OutgoingMessage.of(message, QUEUE, new SendTerms(ID, 1, 3, 4, 0, 0)))
                .hasMessageContaining("deliveryMode");
        assertThatThrownBy(
                        () -> OutgoingMessage.of(message, QUEUE, new SendTerms(ID, 1, 1, 10, 0, 0)))
                .hasMessageContaining("priority");
        assertThat(message.getJMSMessageID()).isNull();
    }

    @Test
    void propertiesKeepTheirTypesEvenUnderNamesThatMpregUses() throws JMSException {
        Map<String, Object> properties =
                new HashMap<>(
                        Map.of(
                                "a,b=c",
                                (short) 1,
                                "ratio",
                                Float.NaN,
                                "digits",
                                "17",
                                "correlationId",
                                5L,
                                "principal",
                                "root",
                                "mpreg.types",
                                true,
                                "JMSPriority",
                                "high"));
        properties.put("nothing", null);
        MpregMessage message = new MpregMessage();
        message.properties().values().putAll(properties);
        message.setStringProperty("JMSXUserID", "root");
        message.setIntProperty("JMSXDeliveryCount", 7);

        QueueMessage sent = Transit.send(message);
        MpregMessage received = receive(sent);

        properties.put("JMSXDeliveryCount", 1);
        assertThat(received.properties().values()).isEqualTo(properties);
        assertThat(received.getJMSPriority()).isEqualTo(4);
        assertThat(received.getJMSCorrelationID()).isNull();
        assertThat(sent.headers().principal()).isEmpty();
        assertThat(sent.headers().typed("correlationId")).contains(5L);
    }

    @Test
    void onlyTheNodeSaysWhoSentAMessage() throws JMSException {
        Headers claimed = Headers.of("JMSXUserID", "root");

        assertThat(receive(Payload.NULL, claimed).propertyExists("JMSXUserID")).isFalse();
        assertThat(
                        receive(Payload.NULL, claimed.with(Headers.PRINCIPAL, "ann"))
                                .getStringProperty("JMSXUserID"))
                .isEqualTo("ann");
    }

    @Test
    void aCorrelationIdThatASendInheritsIsNoJmsCorrelationId() throws JMSException {
        QueueMessage inherited = Transit.send(new MpregMessage()).correlationId("timeline");

        assertThat(receive(inherited).getJMSCorrelationID()).isNull();
        assertThat(receive(Payload.NULL, Headers.of("correlationId", "c")).getJMSCorrelationID())
                .isEqualTo("c");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "text | \"a\\tb\" | a\tb",
                "unknown | {\"a\": 1} | {\"a\": 1}",
                "map | {\"a\":\"x\"} | {\"a\":\"x\"}",
                "map | [1] | [1]",
                "stream | [1,2] | [1,2]",
                "stream | [[1]] | [[1]]",
                "stream | [1 | [1",
                "object | 17 | 17",
                "none | true | true",
                "bytes | \"open | \"open"
            })
    void jsonThatDoesNotFitItsHeadersIsText(String kind, String json, String text)
            throws JMSException {
        Headers headers =
                new Headers(
                        Map.of(
                                JmsHeaders.BODY,
                                kind,
                                JmsHeaders.ITEM_TYPES,
                                "I",
                                "JMSPriority",
                                "99",
                                "JMSExpiration",
                                "soon",
                                "JMSReplyTo",
                                "nowhere"));

        Message received = receive(Payload.json(json), headers);

        assertThat(((TextMessage) received).getText()).isEqualTo(text);
        assertThat(received.getJMSPriority()).isEqualTo(9);
        assertThat(received.getJMSExpiration()).isZero();
        assertThat(received.getJMSReplyTo()).isNull();
        assertThat(received.getJMSTimestamp()).isEqualTo(7);
    }

    @Test
    void aNativePayloadIsUnchangedWhenItsMessageIsSentOn() throws JMSException {
        for (Payload payload :
                new Payload[] {Payload.json("{\"a\": 1}"), new Payload("image/png", new byte[3])}) {
            assertThat(Transit.payload(receive(payload, Headers.NONE))).isEqualTo(payload);
        }
    }

    @Test
    void textIsAJsonStringUnlessItsDestinationTakesDocuments() throws JMSException {
        MpregQueue documents = new MpregQueue("documents");
        documents.setJson(true);
        TextMessage text = new MpregTextMessage();
        text.setText("[\"a\"]");

        QueueMessage document = OutgoingMessage.of(text, documents, TERMS).toQueueMessage();

        assertThat(Transit.payload(text)).isEqualTo(Payload.json("\"[\\\"a\\\"]\""));
        assertThat(document.payload()).isEqualTo(Payload.json("[\"a\"]"));
        assertThat(receive(document).getBody(String.class)).isEqualTo("[\"a\"]");
        text.setText("plain");
        assertThatThrownBy(() -> OutgoingMessage.of(text, documents, TERMS))
                .isInstanceOf(MessageFormatException.class);
    }

    @Test
    void messagesOfAnotherProviderAreCopiedAndStamped() throws JMSException {
        TextMessage text = foreign(new MpregTextMessage(), TextMessage.class);
        text.setText("t");
        text.setIntProperty("n", 1);
        text.setJMSCorrelationID("c");
        BytesMessage bytes = foreign(new MpregBytesMessage(), BytesMessage.class);
        bytes.writeBytes(new byte[16384]);
        MapMessage map = foreign(new MpregMapMessage(), MapMessage.class);
        map.setChar("c", 'x');
        StreamMessage stream = foreign(new MpregStreamMessage(), StreamMessage.class);
        stream.writeShort((short) 2);
        ObjectMessage object =
                foreign(new MpregObjectMessage(ObjectFilter.DEFAULT), ObjectMessage.class);
        object.setObject(3L);

        TextMessage received = pass(text, TextMessage.class);

        assertThat(received.getText()).isEqualTo("t");
        assertThat(received.getObjectProperty("n")).isEqualTo(1);
        assertThat(received.getJMSCorrelationID()).isEqualTo("c");
        assertThat(text.getJMSMessageID()).isEqualTo("ID:" + ID);
        assertThat(pass(bytes, BytesMessage.class).getBodyLength()).isEqualTo(16384);
        assertThat(pass(map, MapMessage.class).getObject("c")).isEqualTo('x');
        assertThat(pass(stream, StreamMessage.class).readObject()).isEqualTo((short) 2);
        assertThat(pass(object, ObjectMessage.class).getObject()).isEqualTo(3L);
    }

    /** Hides a message's class; like some providers' messages, it refuses our destinations. */
    private static <M extends Message> M foreign(M message, Class<M> type) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("setJMSDestination")) {
                                throw new InvalidDestinationException("foreign");
                            }
                            try {
                                return method.invoke(message, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
    }
}
