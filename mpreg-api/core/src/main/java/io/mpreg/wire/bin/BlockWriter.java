package io.mpreg.wire.bin;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * Writes one {@linkplain BlockCodec block} after the other, each as a frame of its own. A message
 * is written by {@link #head} and then {@link #content}.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class BlockWriter {

    private final BinaryWriter out = new BinaryWriter();

    /** The size of the frame behind each message. */
    private int[] ends = new int[64];

    private int count;
    private long nextOffset;
    private int flagsAt;
    private Optional<String> lastTopic = Optional.empty();
    private Headers lastHeaders = Headers.NONE;
    private String lastType = Payload.JSON;

    /** Begins a block of deliveries, and drops an unfinished one. */
    public void beginLease(BlockCodec.Head head) {
        begin(MessageType.BLOCK, head.offset())
                .text(head.consumer())
                .text(head.queue())
                .text(head.idPrefix())
                .number(head.offset())
                .number(head.epoch())
                .number(head.seenBelow());
    }

    /** Begins a block of the page that answers a request, and drops an unfinished one. */
    public void beginPage(String requestId) {
        begin(MessageType.PAGE_BLOCK, 0).text(requestId);
    }

    private BinaryWriter begin(int type, long offset) {
        count = 0;
        nextOffset = offset;
        out.clear();
        return out.begin(type);
    }

    /** Returns the size of the frame so far. */
    public int size() {
        return out.size();
    }

    /** Returns the size of the buffer that this writer keeps. */
    public int capacity() {
        return out.array().length;
    }

    /**
     * Begins a message.
     *
     * @param offset above that of the message before
     * @param sentAt the time of its send in milliseconds since 1970
     */
    public void head(long offset, Ulid id, long sentAt, int priority, Optional<String> key) {
        flagsAt = out.size();
        out.octet(
                (offset > nextOffset ? BlockCodec.SKIPS : 0)
                        | (priority != 0 ? BlockCodec.HAS_PRIORITY : 0)
                        | (key.isPresent() ? BlockCodec.HAS_KEY : 0));
        if (offset > nextOffset) {
            out.number(offset - nextOffset);
        }
        out.ulid(id).number(sentAt);
        if (priority != 0) {
            out.number(Integer.toUnsignedLong(priority));
        }
        if (key.isPresent()) {
            out.text(key.get());
        }
        nextOffset = offset + 1;
    }

    /** Ends a message, whose payload is the remaining bytes of a buffer. */
    @SuppressWarnings("ReferenceEquality") // Equal headers are merely written again.
    public void content(Optional<String> topic, Headers headers, String type, ByteBuffer payload) {
        if (count > 0
                && headers == lastHeaders
                && topic.equals(lastTopic)
                && type.equals(lastType)) {
            flag(BlockCodec.AS_BEFORE);
        } else {
            envelope(topic, headers, type);
        }
        if (count == ends.length) {
            ends = Arrays.copyOf(ends, 2 * count);
        }
        ends[count++] = out.sized(payload).size();
    }

    private void envelope(Optional<String> topic, Headers headers, String type) {
        if (topic.isPresent()) {
            flag(BlockCodec.HAS_TOPIC).text(topic.get());
        }
        if (!headers.values().isEmpty()) {
            flag(BlockCodec.HAS_HEADERS).headers(headers);
        }
        if (!type.equals(Payload.JSON)) {
            flag(BlockCodec.HAS_TYPE).text(type);
        }
        lastTopic = topic;
        lastHeaders = headers;
        lastType = type;
    }

    private BinaryWriter flag(int flag) {
        out.array()[flagsAt] |= (byte) flag;
        return out;
    }

    /**
     * Ends a block of deliveries behind its last leased message, and returns its frame. The queue
     * leases the messages only after they have been written.
     *
     * @param firstNumber the delivery number for the first offset
     * @param leased the places of the leased messages; at least one
     */
    public byte[] endLease(long firstNumber, BitSet leased) {
        int length = leased.length();
        out.truncate(ends[length - 1]);
        out.octet(BlockCodec.END).number(firstNumber).number(length - leased.cardinality());
        for (int at = leased.nextClearBit(0); at < length; at = leased.nextClearBit(at + 1)) {
            out.number(at);
        }
        return out.end().toBytes();
    }

    /** Returns the frame of a block of a page that has more. The block may also go on. */
    public byte[] blockOfPage() {
        byte[] frame = out.octet(BlockCodec.END).end().toBytes();
        out.truncate(frame.length - 1);
        return frame;
    }

    /** Ends the last block of a page, and returns its frame. */
    public byte[] endPage(long next, boolean adjusted) {
        return out.octet(BlockCodec.END).number(next).flag(adjusted).end().toBytes();
    }
}
