package io.mpreg.wire.monitor;

import io.mpreg.api.MpregRequestException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The rows of one application in an outbox table, whichever server wrote them.
 *
 * @param origins the rows by their writer. Servers that share a table report the same origins, so
 *     an origin is counted once however many report it
 * @param refusals the first refused rows
 * @param retried the id of the last retry that was carried out; empty if there was none
 */
public record OutboxState(List<Origin> origins, List<RefusedRow> refusals, String retried) {

    /** The most origins, and the most refused rows, of one report. */
    public static final int MAX_ITEMS = 50;

    private static final int MAX_TEXT = 1000;

    /**
     * The rows of one writer.
     *
     * @param oldestMs the age of the oldest waiting row
     */
    public record Origin(String origin, long waiting, long refused, long oldestMs) {
        public Origin {
            checkLength("origin", origin);
            if (waiting < 0 || refused < 0 || oldestMs < 0) {
                throw MpregRequestException.field("origins", "no figure may be negative");
            }
        }

        /** Returns the rows of both, under the name of this one. */
        public Origin plus(Origin other) {
            return new Origin(
                    origin,
                    waiting + other.waiting,
                    refused + other.refused,
                    Math.max(oldestMs, other.oldestMs));
        }
    }

    /** A row that the node has refused for good. */
    public record RefusedRow(String id, String destination, String refusal) {
        public RefusedRow {
            checkLength("id", id);
            checkLength("destination", destination);
            checkLength("refusal", refusal);
        }
    }

    public OutboxState {
        origins = List.copyOf(origins);
        refusals = List.copyOf(refusals);
        if (Math.max(origins.size(), refusals.size()) > MAX_ITEMS) {
            throw MpregRequestException.field(
                    "outbox", "it has at most " + MAX_ITEMS + " origins, and as many refusals");
        }
        checkLength("retried", retried);
    }

    /** Returns the rows of all origins. */
    public Origin total() {
        return origins.stream().reduce(new Origin("", 0, 0, 0), Origin::plus);
    }

    /** Returns this state with the origins and refused rows that only an older one has. */
    public OutboxState before(OutboxState older) {
        Map<String, Origin> byName = new LinkedHashMap<>();
        Stream.concat(origins.stream(), older.origins.stream())
                .forEach(rows -> byName.putIfAbsent(rows.origin, rows));
        List<Origin> both = new ArrayList<>(byName.values());
        while (both.size() > MAX_ITEMS) {
            Origin last = both.remove(both.size() - 1);
            both.set(MAX_ITEMS - 1, both.get(MAX_ITEMS - 1).plus(last));
        }
        return new OutboxState(
                both,
                Stream.concat(refusals.stream(), older.refusals.stream())
                        .distinct()
                        .limit(MAX_ITEMS)
                        .toList(),
                retried);
    }

    private static void checkLength(String field, String text) {
        if (text.length() > MAX_TEXT) {
            throw MpregRequestException.field(field, "it has at most " + MAX_TEXT + " characters");
        }
    }
}
