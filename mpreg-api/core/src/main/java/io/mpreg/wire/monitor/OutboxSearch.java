package io.mpreg.wire.monitor;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.name.SegmentMatcher;
import java.util.List;
import java.util.Optional;

/**
 * A node's question to an outbox: which of some waits could one of its rows end? They are either
 * all overdue ones, for which the last {@link OutboxBacklog} is too old or too short, or all those
 * of cancellations for their starts.
 */
public record OutboxSearch(String id, List<Wait> waits) {

    public static final int MAX_WAITS = 1000;

    /** The destination of a call without its workflow, as 0.4.0 wrote it. */
    public static final String CALL = "CALL";

    /** The beginning of the destination of a publication. */
    public static final String PUBLISH = "PUBLISH ";

    private static final String START = "START ";

    /**
     * A wait whose time is over, or that of a cancellation.
     *
     * @param awaited {@code CALL WORKFLOW} for a signal, {@code PUBLISH PATTERN} for an event,
     *     {@code START WORKFLOW} for a start of any age
     * @param ageMs the least age of a row that was sent in time. A question that is delayed
     *     therefore finds more rows, never fewer
     */
    public record Wait(String awaited, long ageMs) {
        public Wait {
            ageMs = Math.max(0, ageMs);
        }

        public static Wait forSignal(String workflow, long ageMs) {
            return new Wait(CALL + " " + workflow, ageMs);
        }

        public static Wait forEvent(String pattern, long ageMs) {
            return new Wait(PUBLISH + pattern, ageMs);
        }

        public static Wait forStart(String workflow) {
            return new Wait(START + workflow, 0);
        }

        /** Returns the workflow whose start it awaits. */
        public Optional<String> start() {
            return awaited.startsWith(START)
                    ? Optional.of(awaited.substring(START.length()))
                    : Optional.empty();
        }
    }

    /**
     * An outbox's request for its next search.
     *
     * @param found the result of its last one
     */
    public record Poll(String application, Optional<Result> found) {}

    /**
     * The answer to a search.
     *
     * @param held the positions of the waits for which the outbox has a row
     */
    public record Result(String id, List<Integer> held) {
        public Result {
            held = List.copyOf(held);
            if (held.size() > MAX_WAITS) {
                throw MpregRequestException.field("held", "a result has at most " + MAX_WAITS);
            }
        }
    }

    public OutboxSearch {
        waits = List.copyOf(waits);
    }

    /** Returns whether a destination lacks its workflow, or may have lost its end. */
    public static boolean isPartial(String destination) {
        return destination.length() == OutboxBacklog.MAX_NAME || destination.equals(CALL);
    }

    /** Returns whether a row with a destination may be what a {@link Wait} awaits. */
    public static boolean matches(String awaited, String destination) {
        if (!awaited.startsWith(PUBLISH) || !destination.startsWith(PUBLISH)) {
            return isPartial(destination)
                    ? awaited.startsWith(destination)
                    : awaited.equals(destination);
        }
        String pattern = awaited.substring(PUBLISH.length());
        String topic = destination.substring(PUBLISH.length());
        return isPartial(destination)
                ? matchesBeginning(pattern, topic)
                : SegmentMatcher.matches(pattern, topic);
    }

    private static boolean matchesBeginning(String pattern, String beginning) {
        String[] wanted = pattern.split("\\.", -1);
        String[] known = beginning.split("\\.", -1);
        for (int i = 0; i < Math.min(wanted.length, known.length); i++) {
            if (wanted[i].equals("#")) {
                return true;
            }
            boolean fits =
                    i == known.length - 1
                            ? wanted[i].startsWith(known[i])
                            : wanted[i].equals(known[i]);
            if (!fits && !wanted[i].equals("*")) {
                return false;
            }
        }
        return wanted.length >= known.length;
    }
}
