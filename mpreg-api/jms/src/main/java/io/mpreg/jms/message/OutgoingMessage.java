package io.mpreg.jms.message;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.spi.TraceScope;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.api.topic.Publication;
import io.mpreg.jms.destination.Destinations;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message as it was when the application sent it, ready to become a queue's message or a
 * publication.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class OutgoingMessage {

    /** The node's limit. A longer {@code JMSCorrelationID} is not also MPREG's correlation id. */
    private static final int MAX_CORRELATION_LENGTH = 256;

    private final String target;
    private final SendTerms terms;
    private final Payload payload;
    private final Headers headers;

    private OutgoingMessage(String target, SendTerms terms, Payload payload, Headers headers) {
        this.target = target;
        this.terms = terms;
        this.payload = payload;
        this.headers = headers;
    }

    /**
     * Takes the content of a message of any provider, and sets the header fields that a send sets.
     */
    public static OutgoingMessage of(
            @Nullable Message message, MpregDestination to, SendTerms terms) throws JMSException {
        if (message == null) {
            throw JmsErrors.messageFormat("the message is null; create one with the session");
        }
        String target = to.nativeName();
        if (to.isPattern()) {
            throw JmsErrors.invalidDestination(
                    "the topic '" + to + "' has a wildcard; send to a topic that it matches");
        }
        SendTerms.checkDeliveryMode(terms.deliveryMode());
        SendTerms.checkPriority(terms.priority());
        MpregMessage own =
                message instanceof MpregMessage given ? given : ForeignMessages.copy(message);
        EncodedBody body =
                to.sendsJson() && own instanceof MpregTextMessage text
                        ? text.encodeAsDocument()
                        : own.encode();
        Map<String, Object> headers = new HashMap<>();
        headers.put(JmsHeaders.BODY, body.kind().label());
        if (!body.itemTypes().isEmpty()) {
            headers.put(JmsHeaders.ITEM_TYPES, body.itemTypes());
        }
        SendTerms used = ForeignProperties.apply(own, to.isTopic(), terms, headers);
        putTerms(used, headers);
        putFields(own, headers);
        own.properties().values().forEach((name, value) -> putProperty(name, value, headers));
        stamp(message, to, used);
        return new OutgoingMessage(
                target, used, body.payload(), TraceScope.passOn(Headers.ofTyped(headers)));
    }

    /* A field that has its default is left out. */
    private static void putTerms(SendTerms terms, Map<String, Object> headers) {
        headers.put(JmsHeaders.TIMESTAMP, terms.now());
        if (terms.priority() != Message.DEFAULT_PRIORITY) {
            headers.put(JmsHeaders.PRIORITY, terms.priority());
        }
        if (terms.deliveryMode() == DeliveryMode.NON_PERSISTENT) {
            headers.put(JmsHeaders.DELIVERY_MODE, JmsHeaders.NON_PERSISTENT);
        }
        if (terms.timeToLive() > 0) {
            headers.put(JmsHeaders.EXPIRATION, terms.expiration());
        }
        if (terms.deliveryDelay() > 0) {
            headers.put(JmsHeaders.DELIVERY_TIME, terms.deliveryTime());
        }
    }

    private static void putFields(MpregMessage message, Map<String, Object> headers)
            throws JMSException {
        String correlation = message.getJMSCorrelationID();
        if (correlation != null) {
            headers.put(JmsHeaders.CORRELATION_ID, correlation);
            putTimeline(correlation, headers);
        }
        String type = message.getJMSType();
        if (type != null) {
            headers.put(JmsHeaders.TYPE, type);
        }
        Destination replyTo = message.getJMSReplyTo();
        if (replyTo != null) {
            headers.put(JmsHeaders.REPLY_TO, Destinations.address(Destinations.of(replyTo)));
        }
    }

    private static void putProperty(
            String name, @Nullable Object value, Map<String, Object> headers) {
        if (JmsHeaders.isSetOnReceipt(name)) {
            return;
        }
        if (value == null) {
            headers.put(JmsHeaders.NULL + name, "");
            return;
        }
        headers.put(JmsHeaders.isTaken(name) ? JmsHeaders.ESCAPED + name : name, value);
        if (name.equals(Headers.CORRELATION_ID)) {
            // The name is common, and a selector looks for the property in this header.
            putTimeline(value, headers);
        }
    }

    private static void putTimeline(Object correlation, Map<String, Object> headers) {
        if (correlation.toString().length() <= MAX_CORRELATION_LENGTH) {
            headers.put(Headers.CORRELATION_ID, correlation);
        }
    }

    private static void stamp(Message message, MpregDestination to, SendTerms terms)
            throws JMSException {
        message.setJMSMessageID(JmsHeaders.ID_PREFIX + terms.id());
        message.setJMSTimestamp(terms.now());
        message.setJMSDeliveryMode(terms.deliveryMode());
        message.setJMSPriority(terms.priority());
        message.setJMSExpiration(terms.expiration());
        message.setJMSDeliveryTime(terms.deliveryTime());
        try {
            message.setJMSDestination(to);
        } catch (JMSException | ClassCastException e) {
            // Some providers' messages take only their own destinations; they can still be sent.
            System.getLogger(OutgoingMessage.class.getName())
                    .log(System.Logger.Level.DEBUG, "A message refuses its JMSDestination", e);
        }
    }

    /** Returns a copy with one more header. A name below {@code mpreg.} is no property. */
    public OutgoingMessage header(String name, String value) {
        return new OutgoingMessage(target, terms, payload, headers.with(name, value));
    }

    /** Returns the bytes that the body takes on the heap, roughly. */
    public int weight() {
        return payload.weight();
    }

    /** Returns the message for a queue, with the queue's default guarantee. */
    public QueueMessage toQueueMessage() {
        Optional<String> dedupeId =
                headers.get(ForeignProperties.DUPLICATE_ID).filter(id -> !id.isEmpty());
        return new QueueMessage(
                payload,
                Optional.empty(),
                headers,
                Optional.of(terms.id()),
                dedupeId.isPresent() ? Guarantee.EXACTLY_ONCE : Guarantee.AT_LEAST_ONCE,
                rank(),
                Duration.ZERO,
                timeToLive(),
                dedupeId,
                orderingKey(),
                1,
                deliverAt());
    }

    /** Returns the message as a guaranteed publication. */
    public Publication toPublication() {
        Publication publication =
                new Publication(
                        target,
                        payload,
                        headers,
                        Optional.of(terms.id()),
                        Guarantee.AT_LEAST_ONCE,
                        Priority.NORMAL,
                        timeToLive(),
                        1);
        CopyOptions copies = rank() == 0 ? CopyOptions.NONE : CopyOptions.NONE.priority(rank());
        copies = deliverAt().map(copies::deliverAt).orElse(copies);
        copies = orderingKey().map(copies::orderingKey).orElse(copies);
        return copies.equals(CopyOptions.NONE) ? publication : publication.copies(copies);
    }

    /* The default priority ranks like a native message. */
    private int rank() {
        return terms.priority() - Message.DEFAULT_PRIORITY;
    }

    private Optional<Duration> timeToLive() {
        return terms.timeToLive() > 0
                ? Optional.of(Duration.ofMillis(terms.expiration() - terms.now()))
                : Optional.empty();
    }

    private Optional<Instant> deliverAt() {
        return terms.deliveryDelay() > 0
                ? Optional.of(Instant.ofEpochMilli(terms.deliveryTime()))
                : Optional.empty();
    }

    private Optional<String> orderingKey() {
        return headers.get(JmsHeaders.GROUP_ID).filter(group -> !group.isEmpty());
    }
}
