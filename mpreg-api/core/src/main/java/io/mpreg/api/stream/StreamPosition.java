package io.mpreg.api.stream;

import java.time.Instant;
import java.util.Objects;

/**
 * A place in a stream, at which a consumer group or a page begins.
 *
 * <p>A stream is a queue with a {@linkplain io.mpreg.api.queue.QueueSpec#retainTime retention}. It
 * numbers its messages with offsets, which rise by one from 0 and never change. A position outside
 * the retained messages is no error: the nearest one is taken, and the result says so by {@link
 * StreamStart#adjusted}.
 *
 * <pre>{@code
 * QueueClient queues = mpreg.queues();
 * queues.create(QueueSpec.builder("orders").retainTime(Duration.ofDays(7)).build());
 * ConsumerSpec audit = ConsumerSpec.of("orders").group("audit").from(StreamPosition.FIRST);
 * queues.consume(audit, Order.class, delivery -> delivery.ack());
 * queues.seek("orders", "audit", StreamPosition.time(Instant.parse("2026-01-31T08:30:00Z")));
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param kind the way in which the place is named
 * @param value the offset, or the time in milliseconds since 1970; 0 for the two ends
 * @since 0.3
 */
public record StreamPosition(Kind kind, long value) {

    /** The oldest message that the stream still has. */
    public static final StreamPosition FIRST = new StreamPosition(Kind.FIRST, 0);

    /** The end of the stream: the place of the next message that is sent. */
    public static final StreamPosition NEXT = new StreamPosition(Kind.NEXT, 0);

    /** The ways to name a place. */
    public enum Kind {
        /** The oldest retained message. */
        FIRST,
        /** The next message that is sent. */
        NEXT,
        /** The message with an offset. */
        OFFSET,
        /** The first message that the stream accepted at or after a time. */
        TIME
    }

    /**
     * Creates a position.
     *
     * @throws IllegalArgumentException if one of the two ends has a value other than 0
     */
    public StreamPosition {
        Objects.requireNonNull(kind, "kind");
        if (value != 0 && (kind == Kind.FIRST || kind == Kind.NEXT)) {
            throw new IllegalArgumentException(
                    "the position " + kind + " has no value, but got " + value);
        }
    }

    /** Returns the position of the message with an offset. A negative one is before the first. */
    public static StreamPosition offset(long offset) {
        return new StreamPosition(Kind.OFFSET, offset);
    }

    /**
     * Returns the position of the first message that the stream accepted at or after a time, by the
     * clock of the stream's node. The time is cut to whole milliseconds, as are those of messages.
     */
    public static StreamPosition time(Instant time) {
        Objects.requireNonNull(time, "time");
        long millis;
        try {
            millis = time.toEpochMilli();
        } catch (ArithmeticException beyondEveryMessage) {
            millis = time.isBefore(Instant.EPOCH) ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
        return new StreamPosition(Kind.TIME, millis);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case FIRST, NEXT -> kind.name();
            case OFFSET -> "offset " + value;
            case TIME -> "time " + Instant.ofEpochMilli(value);
        };
    }
}
