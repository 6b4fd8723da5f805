package io.mpreg.engine.cache.operation;

import io.mpreg.api.Correlation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Why something is done to the cache.
 *
 * @param correlation what ties it to others, where that is known
 * @param rules the ids of the invalidation rules on the way, the first one first
 * @param remote whether another node did it and told the others itself
 */
public record ChangeCause(Optional<String> correlation, List<String> rules, boolean remote) {

    /** A request of which nothing more is known. */
    public static final ChangeCause REQUEST = new ChangeCause(Optional.empty(), List.of(), false);

    public ChangeCause {
        rules = List.copyOf(rules);
    }

    public static ChangeCause of(Optional<String> correlation) {
        return correlation.isEmpty() ? REQUEST : new ChangeCause(correlation, List.of(), false);
    }

    /** What the calling thread works on. */
    static ChangeCause current() {
        return of(Correlation.current());
    }

    /**
     * The same, or what the calling thread works on if nothing is known of what ties it to others.
     */
    ChangeCause orCurrent() {
        return correlation.isPresent() ? this : current();
    }

    /** Something that another node did, of which the calling thread has learned. */
    public static ChangeCause ofPeer() {
        return new ChangeCause(Correlation.current(), List.of(), true);
    }

    ChangeCause through(String rule) {
        List<String> longer = new ArrayList<>(rules);
        longer.add(rule);
        return new ChangeCause(correlation, longer, remote);
    }
}
