package io.mpreg.wire.bin;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendReceipt;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The binary form of sends, deliveries and acknowledgements of queues.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class QueueCodec {

    /** The limit of deliveries that one request acknowledges. */
    public static final int MAX_ACKS = 1024;

    private static final int HAS_ID = 1;
    private static final int HAS_HEADERS = 2;
    private static final int HAS_TYPE = 4;
    private static final int HAS_GUARANTEE = 8;
    private static final int HAS_TOPIC = 16;
    private static final int SENDS_KEY = 32;
    private static final int HAS_KEY = 1;
    private static final int HAS_MARK = 32;
    private static final int WANTS_RECEIPT = 64;
    private static final int IS_REDELIVERED = 128;
    private static final int HAS_CORRELATION = 1;
    private static final int IS_DUPLICATE = 2;
    private static final int IS_PARKED = 4;
    private static final int HAS_OFFSET = 8;

    private static final Guarantee[] GUARANTEES = Guarantee.values();
    private static final Durability[] DURABILITIES = Durability.values();

    private QueueCodec() {}

    /**
     * A message for a queue.
     *
     * @param message the headers and options; after reading, the payload too
     * @param payload the encoded payload
     */
    public record Addressed(String queue, QueueMessage message, Payload payload) {}

    /**
     * A delivery for a consumer.
     *
     * @param consumer its id
     * @param delivery the id of the delivery; in a {@link BlockCodec.Block}, its prefix
     * @param mark its place in a stream; null for another queue, and for a client without {@link
     *     Feature#STREAMS}
     * @param receipt true if the node waits for {@code queue.passed}; only with {@link
     *     Feature#RECEIPTS}
     * @param marked true for a first attempt whose message a listener may have had before; only
     *     with {@link Feature#REDELIVERED}
     * @param orderingKey the message's key; only with {@link Feature#ORDERING_KEYS}
     */
    public record Pushed(
            String consumer,
            String queue,
            String delivery,
            Ulid messageId,
            Optional<String> topic,
            Payload payload,
            Headers headers,
            int attempt,
            Instant timestamp,
            @Nullable StreamMark mark,
            boolean receipt,
            boolean marked,
            Optional<String> orderingKey) {}

    /**
     * Returns whether the binary form can express all options of a message. An ordering key needs
     * {@link Feature#KEYED_SENDS}.
     */
    public static boolean fits(QueueMessage message) {
        return message.priority() == 0
                && message.delay().isZero()
                && message.timeToLive().isEmpty()
                && message.deliverAt().isEmpty()
                && message.dedupeId().isEmpty()
                && message.requiredAcks() == 1
                && !message.park();
    }

    /** Writes a request to send a message that {@link #fits}. */
    public static void send(BinaryWriter out, long id, Addressed addressed) {
        QueueMessage message = addressed.message();
        Payload content = addressed.payload();
        boolean guaranteed = message.guaranteeSet();
        out.begin(MessageType.SEND)
                .number(id)
                .octet(
                        (message.messageId().isPresent() ? HAS_ID : 0)
                                | (guaranteed ? HAS_GUARANTEE : 0)
                                | (message.orderingKey().isPresent() ? SENDS_KEY : 0)
                                | flags(message.topic(), message.headers(), content));
        if (message.messageId().isPresent()) {
            out.ulid(message.messageId().get());
        }
        if (guaranteed) {
            out.octet(message.guarantee().ordinal());
        }
        out.text(addressed.queue());
        message.orderingKey().ifPresent(out::text);
        content(out, message.topic(), message.headers(), content);
        out.end();
    }

    /**
     * Reads a request to send, after its id.
     *
     * @throws io.mpreg.api.MpregRequestException if a JSON payload is malformed
     */
    public static Addressed addressed(BinaryReader in) {
        int flags = in.octet();
        Optional<Ulid> id = (flags & HAS_ID) != 0 ? Optional.of(in.ulid()) : Optional.empty();
        Guarantee guarantee =
                (flags & HAS_GUARANTEE) != 0
                        ? oneOf(GUARANTEES, in.octet(), "guarantee")
                        : Guarantee.AT_LEAST_ONCE;
        String queue = in.name();
        Optional<String> key = (flags & SENDS_KEY) != 0 ? Optional.of(in.text()) : Optional.empty();
        Optional<String> topic = topic(in, flags);
        Headers headers = headers(in, flags);
        Payload payload = payload(in, flags);
        PublishCodec.checked(payload);
        return new Addressed(
                queue,
                new QueueMessage(
                        payload,
                        topic,
                        headers,
                        id,
                        guarantee,
                        0,
                        Duration.ZERO,
                        Optional.empty(),
                        Optional.empty(),
                        key,
                        1,
                        Optional.empty(),
                        Optional.empty(),
                        (flags & HAS_GUARANTEE) != 0,
                        false),
                payload);
    }

    /**
     * Writes the reply to a request to send.
     *
     * @param withOffset true if the receipt has an offset and the client has {@link
     *     Feature#STREAMS}
     */
    public static void sent(BinaryWriter out, long id, SendReceipt receipt, boolean withOffset) {
        boolean correlated = !receipt.correlationId().equals(receipt.messageId().toString());
        out.begin(MessageType.SENT)
                .number(id)
                .octet(
                        (correlated ? HAS_CORRELATION : 0)
                                | (receipt.duplicate() ? IS_DUPLICATE : 0)
                                | (receipt.parked() ? IS_PARKED : 0)
                                | (withOffset ? HAS_OFFSET : 0))
                .octet(receipt.durability().ordinal())
                .ulid(receipt.messageId());
        if (correlated) {
            out.text(receipt.correlationId());
        }
        if (withOffset) {
            out.number(receipt.offset().orElseThrow());
        }
        out.end();
    }

    /** Reads the reply to a request to send, after its id. */
    public static SendReceipt receipt(BinaryReader in) {
        int flags = in.octet();
        Durability durability = oneOf(DURABILITIES, in.octet(), "durability");
        Ulid id = in.ulid();
        String correlation = (flags & HAS_CORRELATION) != 0 ? in.text() : id.toString();
        return new SendReceipt(
                id,
                correlation,
                (flags & IS_DUPLICATE) != 0,
                durability,
                false,
                (flags & IS_PARKED) != 0,
                (flags & HAS_OFFSET) != 0 ? OptionalLong.of(in.number()) : OptionalLong.empty());
    }

    /** Writes a delivery. */
    public static void delivery(BinaryWriter out, Pushed pushed) {
        StreamMark mark = pushed.mark();
        out.begin(MessageType.DELIVERY)
                .octet(
                        flags(pushed.topic(), pushed.headers(), pushed.payload())
                                | (pushed.orderingKey().isPresent() ? HAS_KEY : 0)
                                | (mark == null ? 0 : HAS_MARK)
                                | (pushed.receipt() ? WANTS_RECEIPT : 0)
                                | (pushed.marked() ? IS_REDELIVERED : 0))
                .text(pushed.consumer())
                .text(pushed.queue())
                .text(pushed.delivery())
                .ulid(pushed.messageId())
                .number(pushed.attempt())
                .number(pushed.timestamp().toEpochMilli());
        if (mark != null) {
            mark.write(out);
        }
        if (pushed.orderingKey().isPresent()) {
            out.text(pushed.orderingKey().get());
        }
        content(out, pushed.topic(), pushed.headers(), pushed.payload());
        out.end();
    }

    /** Reads a delivery. */
    public static Pushed pushed(BinaryReader in) {
        int flags = in.octet();
        String consumer = in.text();
        String queue = in.text();
        String delivery = in.text();
        Ulid id = in.ulid();
        int attempt = (int) Math.min(Integer.MAX_VALUE, in.number());
        Instant timestamp = Instant.ofEpochMilli(in.number());
        StreamMark mark = (flags & HAS_MARK) != 0 ? StreamMark.read(in) : null;
        Optional<String> key = (flags & HAS_KEY) != 0 ? Optional.of(in.text()) : Optional.empty();
        Optional<String> topic = topic(in, flags);
        Headers headers = headers(in, flags);
        return new Pushed(
                consumer,
                queue,
                delivery,
                id,
                topic,
                payload(in, flags),
                headers,
                attempt,
                timestamp,
                mark,
                (flags & WANTS_RECEIPT) != 0,
                (flags & IS_REDELIVERED) != 0,
                key);
    }

    /** Writes an acknowledgement: the request id, then the delivery id. */
    public static void ack(BinaryWriter out, long id, String delivery) {
        out.begin(MessageType.ACK).number(id).text(delivery).end();
    }

    /**
     * Writes the reply to an acknowledgement: the request id, then the number of acknowledged
     * deliveries.
     */
    public static void acked(BinaryWriter out, long id, long acknowledged) {
        out.begin(MessageType.ACKED).number(id).number(acknowledged).end();
    }

    /** Writes a request to acknowledge several deliveries. */
    public static void acks(BinaryWriter out, long id, List<String> deliveries) {
        out.begin(MessageType.ACKS).number(id).number(deliveries.size());
        for (int i = 0; i < deliveries.size(); i++) {
            out.text(deliveries.get(i));
        }
        out.end();
    }

    /**
     * Reads the delivery ids of a batch of acknowledgements, after the request id.
     *
     * @throws BinaryException if it is malformed or has more than {@link #MAX_ACKS}
     */
    public static List<String> acknowledged(BinaryReader in) {
        int count = count(in);
        List<String> deliveries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            deliveries.add(in.text());
        }
        return deliveries;
    }

    /**
     * Writes the reply to a batch of acknowledgements.
     *
     * @param failed the positions of the deliveries that were not acknowledged
     */
    public static void allAcked(BinaryWriter out, long id, BitSet failed) {
        out.begin(MessageType.ALL_ACKED).number(id).number(failed.cardinality());
        for (int place = failed.nextSetBit(0); place >= 0; place = failed.nextSetBit(place + 1)) {
            out.number(place);
        }
        out.end();
    }

    /** Reads the positions of the unacknowledged deliveries, after the request id. */
    public static BitSet notAcked(BinaryReader in) {
        BitSet failed = new BitSet();
        for (int left = count(in); left > 0; left--) {
            long place = in.number();
            if (place >= MAX_ACKS) {
                throw new BinaryException("there is no acknowledgement " + place);
            }
            failed.set((int) place);
        }
        return failed;
    }

    private static int count(BinaryReader in) {
        long count = in.number();
        if (count > MAX_ACKS) {
            throw new BinaryException(
                    "at most " + MAX_ACKS + " deliveries are acknowledged at once, not " + count);
        }
        return (int) count;
    }

    private static int flags(Optional<String> topic, Headers headers, Payload payload) {
        return (topic.isPresent() ? HAS_TOPIC : 0)
                | (headers.values().isEmpty() ? 0 : HAS_HEADERS)
                | (payload.isJson() ? 0 : HAS_TYPE);
    }

    private static void content(
            BinaryWriter out, Optional<String> topic, Headers headers, Payload payload) {
        if (topic.isPresent()) {
            out.text(topic.get());
        }
        if (!headers.values().isEmpty()) {
            out.headers(headers);
        }
        if (!payload.isJson()) {
            out.text(payload.contentType());
        }
        out.rest(payload.bytes());
    }

    private static Optional<String> topic(BinaryReader in, int flags) {
        return (flags & HAS_TOPIC) != 0 ? Optional.of(in.text()) : Optional.empty();
    }

    private static Headers headers(BinaryReader in, int flags) {
        return (flags & HAS_HEADERS) != 0 ? in.headers() : Headers.NONE;
    }

    private static Payload payload(BinaryReader in, int flags) {
        return (flags & HAS_TYPE) != 0
                ? new Payload(in.text(), in.rest())
                : Payload.json(in.rest());
    }

    private static <T> T oneOf(T[] values, int ordinal, String what) {
        if (ordinal >= values.length) {
            throw new BinaryException("there is no " + what + " " + ordinal);
        }
        return values[ordinal];
    }
}
