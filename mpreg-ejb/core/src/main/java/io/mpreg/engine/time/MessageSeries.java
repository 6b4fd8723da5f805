package io.mpreg.engine.time;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * EXACTLY_ONCE messages with rising ids, each of which is sent only when the one before it is
 * confirmed or given up. A receiver therefore keeps just the latest id, and recognises a repeat
 * however late it comes. Schedules send series; clients cannot.
 *
 * <p>An id has the message's time in its upper half, and the number of the series in its lower. A
 * send is marked by its deduplication id, and a publication by {@link #HEADER}. Both count only if
 * the node is the caller: from a client, the same deduplication id is an ordinary one.
 */
public final class MessageSeries {

    /** The header of a publication in a series. It is removed from those of clients. */
    public static final String HEADER = "mpreg.series";

    /**
     * The number of series that a receiver remembers; the one that is silent longest goes first.
     */
    public static final int MAX_PER_RECEIVER = 100_000;

    private static final String PREFIX = "mpreg.series.";
    private static final int TIME_SHIFT = 16;
    private static final long BELOW_TIME = 0xFFFF;

    /** The bits after the time, which spare other publications the search for the header. */
    private static final long TAG = 0x5E71;

    /** The treatments of a message. Their names are stored. */
    public enum Rule {
        /** It is a duplicate unless its id is higher than all earlier ones. */
        NEXT,
        /** Like {@link #NEXT}, and also a duplicate of any unfinished message of the series. */
        ALONE,
        /** It stands outside the order of the ids, but counts as unfinished. */
        EXTRA;

        private final String prefix = PREFIX + name() + ":";

        /** Returns the deduplication id that gives a message of the node this treatment. */
        public String dedupeId(Ulid id) {
            return prefix + id;
        }
    }

    private MessageSeries() {}

    /** Returns the id of a series' message for a time in milliseconds since 1970. */
    public static Ulid id(long series, long millis) {
        return new Ulid(millis << TIME_SHIFT | TAG, series);
    }

    /** Returns an id for {@link Rule#EXTRA}, with the time and some bits of a fresh id. */
    public static Ulid extraId(long series, Ulid fresh) {
        // The tag is odd, so no due time has this id.
        return new Ulid(fresh.millis() << TIME_SHIFT | (fresh.low() << 1 & BELOW_TIME), series);
    }

    /** Returns the number of the series of a message. */
    public static long numberOf(Ulid id) {
        return id.low();
    }

    /** Returns the rule that a deduplication id names; null if it names none. */
    public static @Nullable Rule ruleOf(Optional<String> dedupeId) {
        if (dedupeId.isPresent()) {
            for (Rule rule : Rule.values()) {
                if (dedupeId.orElseThrow().startsWith(rule.prefix)) {
                    return rule;
                }
            }
        }
        return null;
    }

    /** Returns whether a publication belongs to a series. */
    public static boolean includes(Guarantee guarantee, Ulid id, Headers headers) {
        return guarantee == Guarantee.EXACTLY_ONCE
                && (id.high() & BELOW_TIME) == TAG
                && headers.values().containsKey(HEADER);
    }
}
