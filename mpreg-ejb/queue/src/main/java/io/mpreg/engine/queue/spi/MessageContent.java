package io.mpreg.engine.queue.spi;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;

/**
 * The part of a message that is needed only for its delivery.
 *
 * @param topic the topic that the message was sent with
 */
public record MessageContent(Optional<String> topic, Headers headers, Payload payload) {

    /** The approximate size of the objects without their text and bytes. */
    private static final int OVERHEAD = 64;

    public MessageContent {
        Objects.requireNonNull(topic, "topic");
        Objects.requireNonNull(headers, "headers");
        Objects.requireNonNull(payload, "payload");
    }

    /** Returns this topic, headers and content type with a copy of a buffer's remaining bytes. */
    public MessageContent withPayload(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        return new MessageContent(topic, headers, new Payload(payload.contentType(), copy));
    }

    /** Returns the approximate size in bytes. */
    public int size() {
        int size = OVERHEAD + payload.size() + payload.contentType().length();
        size += topic.isPresent() ? topic.get().length() : 0;
        for (var header : headers.values().entrySet()) {
            size += header.getKey().length() + header.getValue().length();
        }
        return size;
    }
}
