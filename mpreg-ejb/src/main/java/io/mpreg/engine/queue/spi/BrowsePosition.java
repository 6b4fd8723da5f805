package io.mpreg.engine.queue.spi;

import io.mpreg.api.MpregRequestException;
import java.util.Comparator;
import java.util.Optional;

/**
 * A place in the order in which a queue is browsed: messages that can be delivered by priority and
 * order, then those that are delayed, by when they are due. It stays one when messages come and go.
 *
 * @param delayed whether it is among the delayed ones
 * @param rank the priority of a message in a priority queue, higher ones first, else 0; of a
 *     delayed one when it is due, by the time in queues, the earliest first
 * @param order the place among equals
 */
public record BrowsePosition(boolean delayed, long rank, long order)
        implements Comparable<BrowsePosition> {

    /** Before the first message. */
    public static final BrowsePosition START = new BrowsePosition(false, Long.MAX_VALUE, -1);

    private static final Comparator<BrowsePosition> ORDER =
            Comparator.comparing(BrowsePosition::delayed)
                    .thenComparingLong(place -> place.delayed ? place.rank : -place.rank)
                    .thenComparingLong(BrowsePosition::order);

    /** The place that a cursor means. */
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

    /** A number in a cursor. */
    public static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw wrong();
        }
    }

    private static MpregRequestException wrong() {
        return MpregRequestException.field("cursor", "it is none that this operation returned");
    }

    /** The cursor that means this place. */
    public String cursor() {
        return (delayed ? "d_" : "w_") + rank + '_' + order;
    }

    @Override
    public int compareTo(BrowsePosition other) {
        return ORDER.compare(this, other);
    }
}
