package io.mpreg.engine.queue.spi;

import io.mpreg.api.MpregRequestException;
import java.util.Comparator;
import java.util.Optional;

/**
 * A position in the browse order: ready messages by priority and order, then delayed ones by due
 * time. It stays valid while messages come and go.
 *
 * @param delayed true among the delayed messages
 * @param rank the priority (0 outside priority queues), or the monotonic due time of a delayed
 *     message
 * @param order the position within the rank
 */
public record BrowsePosition(boolean delayed, long rank, long order)
        implements Comparable<BrowsePosition> {

    /** The position before the first message. */
    public static final BrowsePosition START = new BrowsePosition(false, Long.MAX_VALUE, -1);

    /** The position between the ready and the delayed messages. */
    public static final BrowsePosition DELAYED = new BrowsePosition(true, Long.MIN_VALUE, -1);

    private static final Comparator<BrowsePosition> ORDER =
            Comparator.comparing(BrowsePosition::delayed)
                    .thenComparingLong(place -> place.delayed ? place.rank : -place.rank)
                    .thenComparingLong(BrowsePosition::order);

    /** Returns the position of a stream's message. These follow all other messages. */
    public static BrowsePosition inStream(long offset) {
        return new BrowsePosition(true, Long.MAX_VALUE, offset);
    }

    /** Returns whether this is the position of a stream's message, whose offset is its order. */
    public boolean isInStream() {
        return delayed && rank == Long.MAX_VALUE;
    }

    /** Parses a cursor. */
    public static BrowsePosition of(Optional<String> cursor) {
        if (cursor.isEmpty()) {
            return START;
        }
        String[] parts = cursor.get().split("_", -1);
        if (parts.length != 3) {
            throw wrong();
        }
        return new BrowsePosition(parts[0].equals("d"), number(parts[1]), number(parts[2]));
    }

    /** Parses a number in a cursor. */
    public static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw wrong();
        }
    }

    private static MpregRequestException wrong() {
        return MpregRequestException.field("cursor", "it was not returned by this operation");
    }

    /** Formats this position as a cursor. */
    public String cursor() {
        return (delayed ? "d_" : "w_") + rank + '_' + order;
    }

    @Override
    public int compareTo(BrowsePosition other) {
        return ORDER.compare(this, other);
    }
}
