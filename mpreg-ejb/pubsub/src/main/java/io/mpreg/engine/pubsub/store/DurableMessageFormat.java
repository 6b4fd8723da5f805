package io.mpreg.engine.pubsub.store;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.MpregSystem;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Provenance;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.topic.TopicName;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The journal format of a message. The record header holds everything except the payload bytes.
 * Strings are length-prefixed, and numbers are big-endian.
 */
final class DurableMessageFormat {

    private static final byte VERSION = 1;

    /**
     * A flag after the headers: the node has set the roles. Earlier versions stored whatever the
     * client sent under that name.
     */
    private static final long ROLES_VERIFIED = 1;

    private DurableMessageFormat() {}

    /**
     * Decodes a record.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static Stored read(ByteBuffer header, ByteBuffer body) {
        try {
            Reader in = new Reader(header);
            String name = in.text();
            Ulid id = new Ulid(in.number(), in.number());
            TopicName topic = TopicName.of(in.text());
            MessageKind kind = MessageKind.valueOf(in.text());
            Guarantee guarantee = Guarantee.valueOf(in.text());
            Priority priority = Priority.valueOf(in.text());
            long timestamp = in.number();
            long deadline = in.number();
            String contentType = in.text();
            Provenance provenance =
                    new Provenance(MpregSystem.valueOf(in.text()), in.text(), in.texts());
            List<String> pairs = in.texts();
            Map<String, String> headers = new HashMap<>();
            for (int i = 0; i + 1 < pairs.size(); i += 2) {
                headers.put(pairs.get(i), pairs.get(i + 1));
            }
            if (!header.hasRemaining() || (in.number() & ROLES_VERIFIED) == 0) {
                headers.remove(Headers.ROLES);
            }
            byte[] bytes = new byte[body.remaining()];
            body.get(bytes);
            return new Stored(
                    name,
                    new UnifiedMessage(
                            id,
                            topic,
                            kind,
                            guarantee,
                            priority,
                            new Payload(contentType, bytes),
                            new Headers(headers),
                            provenance,
                            timestamp,
                            deadline));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the record of a message is too short", e);
        }
    }

    /**
     * A message and the durable name that it waits for.
     *
     * @param name the name
     * @param message the message
     */
    record Stored(String name, UnifiedMessage message) {}

    private static final class Reader {

        private final ByteBuffer buffer;

        Reader(ByteBuffer buffer) {
            this.buffer = buffer;
            byte version = buffer.get();
            if (version != VERSION) {
                throw new IllegalArgumentException("unknown format " + version + " of a message");
            }
        }

        long number() {
            return buffer.getLong();
        }

        String text() {
            byte[] utf8 = new byte[length()];
            buffer.get(utf8);
            return new String(utf8, StandardCharsets.UTF_8);
        }

        List<String> texts() {
            int size = length();
            List<String> values = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                values.add(text());
            }
            return values;
        }

        private int length() {
            int length = buffer.getInt();
            if (length < 0 || length > buffer.remaining()) {
                throw new IllegalArgumentException("invalid length " + length + " in a message");
            }
            return length;
        }
    }
}
