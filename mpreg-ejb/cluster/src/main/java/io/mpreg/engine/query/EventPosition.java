package io.mpreg.engine.query;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.NodeInfo;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An event's place in the order of all nodes. A cause comes before its effects. Its text is the
 * cursor of a search.
 *
 * @param stamp the hybrid time
 * @param origin the cluster and the node
 * @param sequence the event's number on its node
 */
record EventPosition(long stamp, String origin, long sequence)
        implements Comparable<EventPosition> {

    private static final Pattern TEXT =
            Pattern.compile("([0-9a-f]{1,16})\\.([0-9a-f]{1,15})\\.(.+)");
    private static final Comparator<EventPosition> ORDER =
            Comparator.comparingLong(EventPosition::stamp)
                    .thenComparing(EventPosition::origin)
                    .thenComparingLong(EventPosition::sequence);

    static String origin(NodeInfo node) {
        return node.cluster() + "." + node.node();
    }

    static EventPosition parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw MpregRequestException.field(
                    "cursor",
                    "it must be the cursor of an earlier page; leave it out for the first page");
        }
        return new EventPosition(
                Long.parseUnsignedLong(parts.group(1), 16),
                parts.group(3),
                Long.parseLong(parts.group(2), 16));
    }

    String text() {
        return Long.toHexString(stamp) + "." + Long.toHexString(sequence) + "." + origin;
    }

    @Override
    public int compareTo(EventPosition other) {
        return ORDER.compare(this, other);
    }
}
