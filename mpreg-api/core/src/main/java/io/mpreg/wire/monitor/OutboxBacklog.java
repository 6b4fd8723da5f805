package io.mpreg.wire.monitor;

import io.mpreg.api.MpregRequestException;
import java.util.List;
import java.util.Optional;

/**
 * The committed calls and publications in an application's outbox. A workflow may be waiting for
 * one of them.
 *
 * @param ageMs the time since the reading of the table began
 * @param rows the oldest row of each destination, oldest first. A full list may lack younger ones
 * @param last whether this instance of the application is stopping
 * @param found the result of the search that the node's last reply asked for
 */
public record OutboxBacklog(
        String application,
        long ageMs,
        List<Row> rows,
        boolean last,
        Optional<OutboxSearch.Result> found) {

    public static final int MAX_ROWS = 100;

    /** The longest name of an application, and the length at which a destination is cut. */
    public static final int MAX_NAME = 255;

    /** More than any two times of ids differ, and small enough for sums. */
    private static final long MAX_AGE_MS = 1L << 48;

    /** A node, as an outbox sees it. The monitor clients implement it. */
    public interface Receiver {
        /** Takes a backlog, and returns the next search for that outbox. */
        Optional<OutboxSearch> backlog(OutboxBacklog backlog);
    }

    /**
     * A waiting row.
     *
     * @param ageMs the time from its send to the beginning of the reading
     */
    public record Row(String destination, long ageMs) {
        public Row {
            check("destination", destination, ageMs);
        }
    }

    public OutboxBacklog {
        check("application", application, ageMs);
        rows = List.copyOf(rows);
        if (rows.size() > MAX_ROWS) {
            throw MpregRequestException.field("rows", "a report has at most " + MAX_ROWS);
        }
    }

    public OutboxBacklog(String application, long ageMs, List<Row> rows, boolean last) {
        this(application, ageMs, rows, last, Optional.empty());
    }

    public OutboxBacklog with(OutboxSearch.Result result) {
        return new OutboxBacklog(application, ageMs, rows, last, Optional.of(result));
    }

    /** Returns this backlog as it is some time later, without a result. */
    public OutboxBacklog olderBy(long millis) {
        return new OutboxBacklog(application, Math.min(MAX_AGE_MS, ageMs + millis), rows, last);
    }

    private static void check(String field, String name, long ageMs) {
        if (name.isBlank() || name.length() > MAX_NAME) {
            throw MpregRequestException.field(
                    field, "it must have 1 to " + MAX_NAME + " characters");
        }
        if (ageMs < 0 || ageMs > MAX_AGE_MS) {
            throw MpregRequestException.field("ageMs", "it must be from 0 to " + MAX_AGE_MS);
        }
    }
}
