package io.mpreg.engine.queue.store;

import io.mpreg.engine.queue.spi.MessageContent;
import io.mpreg.engine.queue.spi.StoredCopies;
import io.mpreg.engine.queue.spi.StoredHead;
import io.mpreg.engine.queue.spi.StoredMark;
import io.mpreg.engine.queue.spi.StoredMessage;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The record formats of queues, for a store that keeps them elsewhere than in the queues' journal.
 */
public final class RecordFormats {
    private RecordFormats() {}

    /** The head of a message with the message's approximate size. */
    public record SizedHead(StoredHead head, int size) {}

    /**
     * Encodes all of a message but its payload bytes, for a clock that is {@code offset}
     * milliseconds ahead.
     */
    public static byte[] header(StoredMessage message, long offset) {
        return MessageRecord.header(
                offset == 0
                        ? message
                        : new StoredMessage(
                                ClockCorrection.earlier(message.head(), -offset),
                                message.content()),
                0);
    }

    /** Returns the number of leading bytes of a header that {@link #head} needs. */
    public static int headLength(byte[] header) {
        ByteBuffer bytes = ByteBuffer.wrap(header);
        MessageRecord.skipHead(new FieldReader(bytes));
        return bytes.position();
    }

    /** Decodes a head whose times are {@code offset} milliseconds ahead. */
    public static SizedHead head(byte[] header, long offset) {
        MessageRecord.ParsedHead parsed = MessageRecord.head(ByteBuffer.wrap(header));
        return new SizedHead(
                offset == 0 ? parsed.head() : ClockCorrection.earlier(parsed.head(), offset),
                parsed.size());
    }

    public static MessageContent content(byte[] header, byte[] body) {
        return MessageRecord.content(ByteBuffer.wrap(header), ByteBuffer.wrap(body));
    }

    public static byte[] bytes(StoredQueue queue) {
        return QueueRecord.write(queue);
    }

    public static byte[] bytes(StoredCopies copies) {
        return StateRecord.write(0, copies);
    }

    public static byte[] bytes(StoredMark mark) {
        return MarkRecord.write(List.of(mark)).get(0);
    }

    public static StoredQueue queue(byte[] bytes) {
        return QueueRecord.read(ByteBuffer.wrap(bytes));
    }

    public static StoredCopies copies(byte[] bytes) {
        return StateRecord.read(ByteBuffer.wrap(bytes)).states();
    }

    public static StoredMark mark(byte[] bytes) {
        return MarkRecord.read(ByteBuffer.wrap(bytes)).get(0);
    }
}
