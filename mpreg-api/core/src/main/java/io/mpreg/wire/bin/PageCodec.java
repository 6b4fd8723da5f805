package io.mpreg.wire.bin;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The binary form of a page of a stream, which is the reply to the object {@code queue.read}.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class PageCodec {

    private static final int HAS_PRIORITY = 1;
    private static final int HAS_HEADERS = 2;
    private static final int HAS_TYPE = 4;
    private static final int HAS_TOPIC = 16;

    /** Type, length, next offset, adjustment, and number of messages. */
    private static final int MAX_HEAD_BYTES = 1 + 4 + 9 + 1 + 5;

    /** Flags, offset, id, time, priority, number of headers, and length of the payload. */
    private static final int MAX_FIXED_BYTES = 1 + 9 + 16 + 9 + 5 + 5 + 5;

    private PageCodec() {}

    /** Returns an upper bound of the bytes of a page, as the reply to the request with an id. */
    public static long size(String id, StreamPage page) {
        long size = MAX_HEAD_BYTES + size(id);
        for (StreamMessage message : page.messages()) {
            size += size(message);
        }
        return size;
    }

    /** Returns an upper bound of the bytes that a message takes in a page. */
    public static long size(StreamMessage message) {
        Payload payload = message.payload();
        long size = (long) MAX_FIXED_BYTES + payload.size();
        size += payload.isJson() ? 0 : size(payload.contentType());
        size += message.topic().isPresent() ? size(message.topic().get()) : 0;
        for (Map.Entry<String, String> header : message.headers().values().entrySet()) {
            size += size(header.getKey()) + size(header.getValue());
        }
        return size;
    }

    private static long size(String text) {
        return 5 + 3L * text.length();
    }

    /**
     * Writes a page.
     *
     * @param id the id of the request, as its object had it
     */
    public static void page(BinaryWriter out, String id, StreamPage page) {
        body(out.begin(MessageType.PAGE).text(id), page).end();
    }

    /** Writes the part of a page that {@link #page(BinaryReader)} reads. */
    public static BinaryWriter body(BinaryWriter out, StreamPage page) {
        // Doubling the buffer up to a megabyte would cost more than the encoding.
        out.ensure(Math.toIntExact(size("", page)));
        return out.number(page.next())
                .flag(page.adjusted())
                .list(page.messages(), PageCodec::message);
    }

    /** Reads a page, after the id of its request. */
    public static StreamPage page(BinaryReader in) {
        long next = in.number();
        boolean adjusted = in.flag();
        return new StreamPage(in.list(PageCodec::message), next, adjusted);
    }

    private static void message(StreamMessage message, BinaryWriter out) {
        Payload payload = message.payload();
        boolean hasHeaders = !message.headers().values().isEmpty();
        out.octet(
                        (message.priority() == 0 ? 0 : HAS_PRIORITY)
                                | (hasHeaders ? HAS_HEADERS : 0)
                                | (payload.isJson() ? 0 : HAS_TYPE)
                                | (message.topic().isPresent() ? HAS_TOPIC : 0))
                .number(message.offset())
                .ulid(message.messageId())
                .number(message.timestamp().toEpochMilli());
        if (message.priority() != 0) {
            out.number(Integer.toUnsignedLong(message.priority()));
        }
        if (message.topic().isPresent()) {
            out.text(message.topic().get());
        }
        if (hasHeaders) {
            out.headers(message.headers());
        }
        if (!payload.isJson()) {
            out.text(payload.contentType());
        }
        out.sized(payload.bytes());
    }

    private static StreamMessage message(BinaryReader in) {
        int flags = in.octet();
        long offset = in.number();
        Ulid id = in.ulid();
        Instant timestamp = in.instant();
        int priority = (flags & HAS_PRIORITY) != 0 ? (int) in.number() : 0;
        Optional<String> topic =
                (flags & HAS_TOPIC) != 0 ? Optional.of(in.name()) : Optional.empty();
        Headers headers = (flags & HAS_HEADERS) != 0 ? in.headers() : Headers.NONE;
        String type = (flags & HAS_TYPE) != 0 ? in.name() : Payload.JSON;
        return new StreamMessage(
                offset, id, topic, new Payload(type, in.sized()), headers, priority, timestamp);
    }
}
