package io.mpreg.wire.bin;

import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The binary form of <i>blocks</i>, and of the acknowledgement of a range of deliveries. A block
 * has neighbouring messages of a stream: first deliveries of consecutive offsets, or a part of a
 * page. {@link BlockWriter} writes them.
 *
 * <p>The id of such a delivery is a prefix and a number in base 36, and the numbers are as
 * consecutive as the offsets.
 *
 * <p><b>Threads.</b> Stateless.
 */
public final class BlockCodec {

    /** The limit of deliveries in a block, and in a range. */
    public static final int MAX_MESSAGES = QueueCodec.MAX_ACKS;

    static final int HAS_KEY = 1;
    static final int HAS_HEADERS = 2;
    static final int HAS_TYPE = 4;

    /** The message has the topic, headers and content type of the one before it. */
    static final int AS_BEFORE = 8;

    static final int HAS_TOPIC = 16;

    /** Offsets are missing before the message. */
    static final int SKIPS = 32;

    static final int HAS_PRIORITY = 64;

    /** The byte in the place of the flags, behind the last message. */
    static final int END = 128;

    private BlockCodec() {}

    /**
     * The fields before the messages of a block of deliveries.
     *
     * @param offset that of the first message
     * @param seenBelow the offset below which a listener may have had the messages before
     */
    public record Head(
            String consumer,
            String queue,
            String idPrefix,
            long offset,
            long epoch,
            long seenBelow) {}

    /**
     * A block of deliveries as it was read.
     *
     * @param firstNumber the number for the offset of the head
     * @param deliveries the leased messages; each has only the prefix of its id
     */
    public record Block(Head head, long firstNumber, List<QueueCodec.Pushed> deliveries) {

        /** Returns the number in the id of one of the deliveries. */
        public long numberOf(QueueCodec.Pushed delivery) {
            StreamMark mark = delivery.mark();
            return firstNumber + (mark == null ? 0 : mark.offset() - head.offset());
        }
    }

    /** The deliveries whose ids have one prefix and consecutive numbers. */
    public record Range(String idPrefix, long firstNumber, int count) {

        /** Returns the id of the delivery at a place of the range. */
        public String id(int place) {
            return deliveryId(idPrefix, firstNumber + place);
        }
    }

    public static String deliveryId(String prefix, long number) {
        return prefix + Long.toString(number, Character.MAX_RADIX);
    }

    /** Reads a block of deliveries. */
    public static Block block(BinaryReader in) {
        Head head =
                new Head(in.name(), in.name(), in.name(), in.number(), in.number(), in.number());
        List<QueueCodec.Pushed> all = messages(in, head);
        long firstNumber = in.number();
        List<Long> leftOut = in.list(BinaryReader::number);
        for (long place : leftOut.reversed()) {
            if (place >= all.size()) {
                throw new BinaryException("the block has no message " + place);
            }
            all.remove((int) place);
        }
        return new Block(head, firstNumber, all);
    }

    private static List<QueueCodec.Pushed> messages(BinaryReader in, Head head) {
        List<QueueCodec.Pushed> all = new ArrayList<>();
        BlockReader one = new BlockReader(in, head.offset());
        while (one.next()) {
            all.add(
                    new QueueCodec.Pushed(
                            head.consumer(),
                            head.queue(),
                            head.idPrefix(),
                            one.id,
                            one.topic,
                            one.payload,
                            one.headers,
                            1,
                            one.sent,
                            new StreamMark(one.offset, head.epoch(), 0),
                            false,
                            one.offset < head.seenBelow(),
                            one.key));
        }
        return all;
    }

    /**
     * Reads a block of a page, after the id of its request.
     *
     * @param all has the messages of the earlier blocks, and gets those of this one
     * @return the page, if this is its last block
     */
    public static Optional<StreamPage> page(BinaryReader in, List<StreamMessage> all) {
        BlockReader one = new BlockReader(in, 0);
        while (one.next()) {
            all.add(
                    new StreamMessage(
                            one.offset,
                            one.id,
                            one.topic,
                            one.payload,
                            one.headers,
                            one.priority,
                            one.sent));
        }
        return in.hasMoreFields()
                ? Optional.of(new StreamPage(all, in.number(), in.flag()))
                : Optional.empty();
    }

    /** Writes a request to acknowledge a range. Its reply is {@link QueueCodec#allAcked}. */
    public static void ackRange(BinaryWriter out, long id, Range range) {
        out.begin(MessageType.ACK_RANGE)
                .number(id)
                .text(range.idPrefix())
                .number(range.firstNumber())
                .number(range.count())
                .end();
    }

    /**
     * Reads the range of an acknowledgement, after the request id.
     *
     * @throws BinaryException if it is malformed, empty or too long
     */
    public static Range range(BinaryReader in) {
        String prefix = in.name();
        long first = in.number();
        long count = in.number();
        if (count < 1 || count > MAX_MESSAGES) {
            throw new BinaryException(
                    "a range has 1 to " + MAX_MESSAGES + " deliveries, not " + count);
        }
        if (first > Long.MAX_VALUE - count || prefix.length() > Long.SIZE) {
            throw new BinaryException("no delivery can have the ids of this range");
        }
        return new Range(prefix, first, (int) count);
    }
}
