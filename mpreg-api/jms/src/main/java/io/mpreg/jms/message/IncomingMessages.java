package io.mpreg.jms.message;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.jms.destination.Destinations;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.destination.MpregTopic;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Message;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The conversion of MPREG's messages to read-only messages of Jakarta Messaging.
 *
 * <p>The JSON of a native message is a {@code TextMessage}, and any other payload a {@code
 * BytesMessage}.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * <p><b>Failure.</b> None: any client can write any header. A body that does not fit its headers is
 * read as a native one, and a malformed field has its default.
 */
public final class IncomingMessages {

    private final ObjectFilter filter;

    /** Creates the conversion for an application, with the filter of its object messages. */
    public IncomingMessages(ObjectFilter filter) {
        this.filter = filter;
    }

    /** Converts a delivery to a consumer of a destination. */
    public MpregMessage of(Delivery<?> delivery, MpregDestination source) {
        return of(delivery, source, 0);
    }

    /**
     * Converts a delivery to a consumer of a destination.
     *
     * @param earlier the number of times that the application has had this very delivery
     */
    public MpregMessage of(Delivery<?> delivery, MpregDestination source, int earlier) {
        MpregMessage message =
                read(
                        delivery.messageId(),
                        delivery.timestamp(),
                        0,
                        delivery.payload(),
                        delivery.headers());
        int count = Math.max(delivery.attempt(), delivery.redelivered() ? 2 : 1) + earlier;
        return arrived(message, source, delivery.topic(), count);
    }

    /** Converts a publication to a subscriber of a destination. */
    public MpregMessage of(io.mpreg.api.Message<?> publication, MpregDestination source) {
        MpregMessage message =
                read(
                        publication.id(),
                        publication.timestamp(),
                        0,
                        publication.payload(),
                        publication.headers());
        return arrived(message, source, Optional.of(publication.topic()), 1);
    }

    /** Converts a message that a browser shows. Its delivery count is that of its next delivery. */
    public MpregMessage of(WaitingMessage waiting, MpregDestination source) {
        MpregMessage message =
                read(
                        waiting.messageId(),
                        waiting.timestamp(),
                        waiting.priority(),
                        waiting.payload(),
                        waiting.headers());
        return arrived(message, source, waiting.topic(), waiting.attempts() + 1);
    }

    private static MpregMessage arrived(
            MpregMessage message, MpregDestination source, Optional<String> topic, int count) {
        message.setJMSDestination(
                source.isPattern() && topic.isPresent() ? new MpregTopic(topic.get()) : source);
        message.setJMSRedelivered(count > 1);
        message.properties().values().put(JmsHeaders.DELIVERY_COUNT, count);
        message.makeReadOnly();
        return message;
    }

    private MpregMessage read(Ulid id, Instant sent, int rank, Payload payload, Headers headers) {
        MpregMessage message = body(payload, headers);
        long timestamp = number(headers, JmsHeaders.TIMESTAMP, sent.toEpochMilli());
        long priority =
                number(headers, JmsHeaders.PRIORITY, (long) Message.DEFAULT_PRIORITY + rank);
        message.setJMSMessageID(JmsHeaders.ID_PREFIX + id);
        message.setJMSTimestamp(timestamp);
        message.setJMSDeliveryTime(number(headers, JmsHeaders.DELIVERY_TIME, timestamp));
        message.setJMSExpiration(number(headers, JmsHeaders.EXPIRATION, 0));
        message.setJMSPriority((int) Math.max(0, Math.min(SendTerms.MAX_PRIORITY, priority)));
        message.setJMSDeliveryMode(
                JmsHeaders.NON_PERSISTENT.equals(headers.values().get(JmsHeaders.DELIVERY_MODE))
                        ? DeliveryMode.NON_PERSISTENT
                        : DeliveryMode.PERSISTENT);
        message.setJMSType(headers.values().get(JmsHeaders.TYPE));
        message.setJMSReplyTo(
                headers.get(JmsHeaders.REPLY_TO).flatMap(Destinations::ofAddress).orElse(null));
        message.setJMSCorrelationID(correlation(headers));
        Map<String, @Nullable Object> properties = message.properties().values();
        headers.typedValues().forEach((name, value) -> putProperty(name, value, properties));
        properties.remove(JmsHeaders.USER_ID);
        headers.principal().ifPresent(user -> properties.put(JmsHeaders.USER_ID, user));
        return message;
    }

    /* The node's selectors follow the same rule. */
    private static @Nullable String correlation(Headers headers) {
        Map<String, String> all = headers.values();
        String own = all.get(JmsHeaders.CORRELATION_ID);
        return own != null || all.containsKey(JmsHeaders.TIMESTAMP)
                ? own
                : all.get(Headers.CORRELATION_ID);
    }

    private static long number(Headers headers, String name, long otherwise) {
        String text = headers.values().get(name);
        try {
            return text == null ? otherwise : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }

    private static void putProperty(
            String header, Object value, Map<String, @Nullable Object> properties) {
        if (header.startsWith(JmsHeaders.ESCAPED)) {
            properties.put(header.substring(JmsHeaders.ESCAPED.length()), value);
        } else if (header.startsWith(JmsHeaders.NULL)) {
            properties.putIfAbsent(header.substring(JmsHeaders.NULL.length()), null);
        } else if (!JmsHeaders.isTaken(header)) {
            properties.put(header, value);
        }
    }

    private MpregMessage body(Payload payload, Headers headers) {
        Optional<BodyKind> kind = headers.get(JmsHeaders.BODY).flatMap(BodyKind::of);
        String letters = headers.values().getOrDefault(JmsHeaders.ITEM_TYPES, "");
        try {
            return switch (kind.orElse(BodyKind.TEXT)) {
                case TEXT, BYTES -> nativeBody(payload);
                case NONE ->
                        Payload.NULL.equals(payload) ? new MpregMessage() : nativeBody(payload);
                case JSON ->
                        payload.isJson()
                                ? new MpregTextMessage(payload.text(), true)
                                : nativeBody(payload);
                case MAP -> new MpregMapMessage(ItemCodec.decodeMap(payload, letters));
                case STREAM -> new MpregStreamMessage(ItemCodec.decodeStream(payload, letters));
                case OBJECT ->
                        payload.contentType().equals(MpregObjectMessage.SERIALIZED)
                                ? new MpregObjectMessage(filter, payload.bytes())
                                : nativeBody(payload);
            };
        } catch (IllegalArgumentException | MpregException e) {
            return nativeBody(payload);
        }
    }

    private static MpregMessage nativeBody(Payload payload) {
        if (!payload.isJson()) {
            return new MpregBytesMessage(payload);
        }
        if (!payload.holds(String.class) && !isStringOrNull(payload.bytes())) {
            return new MpregTextMessage(payload.text(), true);
        }
        try {
            return new MpregTextMessage(Codecs.plain().decode(payload, String.class), false);
        } catch (MpregException e) {
            return new MpregTextMessage(payload.text(), false);
        }
    }

    private static boolean isStringOrNull(byte[] json) {
        for (byte b : json) {
            if (b != ' ' && b != '\t' && b != '\n' && b != '\r') {
                return b == '"' || b == 'n';
            }
        }
        return false;
    }
}
