package io.mpreg.engine.cache.operation;

import io.mpreg.api.Correlation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The origin of a cache operation.
 *
 * @param correlation the correlation id, if known
 * @param rules the ids of the invalidation rules that led here, in order
 * @param remote whether a peer made the change and has notified the other nodes
 */
public record ChangeCause(Optional<String> correlation, List<String> rules, boolean remote) {

    /** A local request without a correlation id. */
    public static final ChangeCause REQUEST = new ChangeCause(Optional.empty(), List.of(), false);

    public ChangeCause {
        rules = List.copyOf(rules);
    }

    public static ChangeCause of(Optional<String> correlation) {
        return correlation.isEmpty() ? REQUEST : new ChangeCause(correlation, List.of(), false);
    }

    /** Returns a cause with the calling thread's correlation id. */
    static ChangeCause current() {
        return of(Correlation.current());
    }

    /** Returns this cause if it has a correlation id, otherwise {@link #current}. */
    ChangeCause orCurrent() {
        return correlation.isPresent() ? this : current();
    }

    /** Returns the cause for the peer message that the calling thread is handling. */
    public static ChangeCause ofPeer() {
        return new ChangeCause(Correlation.current(), List.of(), true);
    }

    ChangeCause through(String rule) {
        List<String> longer = new ArrayList<>(rules);
        longer.add(rule);
        return new ChangeCause(correlation, longer, remote);
    }
}
