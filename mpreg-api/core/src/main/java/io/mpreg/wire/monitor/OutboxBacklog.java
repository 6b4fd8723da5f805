package io.mpreg.wire.monitor;

import io.mpreg.api.MpregRequestException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The committed calls and publications in an application's outbox. A workflow may be waiting for
 * one of them.
 *
 * @param ageMs the time since the reading of the table began
 * @param rows the oldest row of each destination, oldest first. A full list may lack younger ones
 * @param last whether this instance of the application is stopping
 * @param searches whether this instance polls for an {@link OutboxSearch}, as from 0.6.0
 * @param cancels whether its cancellations join transactions, and so may be among the rows
 */
public record OutboxBacklog(
        String application,
        long ageMs,
        List<Row> rows,
        boolean last,
        boolean searches,
        boolean cancels) {

    public static final int MAX_ROWS = 100;

    /** The longest name of an application, and the length at which a destination is cut. */
    public static final int MAX_NAME = 255;

    /** More than any two times of ids differ, and small enough for sums. */
    private static final long MAX_AGE_MS = 1L << 48;

    /** A node, as an outbox sees it. The monitor clients implement it. */
    public interface Receiver {
        void backlog(OutboxBacklog backlog);

        /**
         * Yields the next search for an outbox that has reported, when there is one. It yields
         * empty when that outbox polls again or stops.
         */
        CompletionStage<Optional<OutboxSearch>> nextSearch(OutboxSearch.Poll poll);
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
        this(application, ageMs, rows, last, false, false);
    }

    /** Returns this backlog as it is some time later. */
    public OutboxBacklog olderBy(long millis) {
        return new OutboxBacklog(
                application, Math.min(MAX_AGE_MS, ageMs + millis), rows, last, searches, cancels);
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
