package io.mpreg.engine.cache.operation;

import io.mpreg.api.Correlation;
import io.mpreg.engine.cache.spi.CachePeers;
import io.mpreg.engine.cache.spi.Invalidation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a cache operation.
 *
 * @param correlation the correlation id, if known
 * @param rules the ids of the invalidation rules that led here, in order
 * @param actor the caller, topic, node or cluster; empty if unknown
 * @param selection the invalidation under way, if there is one
 */
public record ChangeCause(
        Optional<String> correlation,
        List<String> rules,
        Source source,
        String actor,
        @Nullable Invalidation selection) {
    /** The kind of actor. */
    public enum Source {
        REQUEST,
        RULE,
        NODE,
        CLUSTER
    }

    /** A local request without a correlation id. */
    public static final ChangeCause REQUEST = of(Optional.empty(), Source.REQUEST, "");

    public ChangeCause {
        rules = List.copyOf(rules);
    }

    public static ChangeCause of(Optional<String> correlation) {
        return REQUEST.correlated(correlation);
    }

    public static ChangeCause of(Optional<String> correlation, Source source, String actor) {
        return new ChangeCause(correlation, List.of(), source, actor, null);
    }

    /** Returns the cause for the peer message that the calling thread is handling. */
    public static ChangeCause ofPeer(String peer) {
        return of(Correlation.current(), Source.NODE, CachePeers.node(peer));
    }

    /** Returns a cause with the calling thread's correlation id. */
    static ChangeCause current() {
        return REQUEST.orCurrent();
    }

    /** Returns this cause, with the calling thread's correlation id unless it has one. */
    ChangeCause orCurrent() {
        return correlation.isPresent() ? this : correlated(Correlation.current());
    }

    private ChangeCause correlated(Optional<String> id) {
        return id.isEmpty() ? this : new ChangeCause(id, rules, source, actor, selection);
    }

    /** Returns whether a peer made the change and has notified the other nodes. */
    boolean remote() {
        return source == Source.NODE;
    }

    /** Returns whether the change began on this node. */
    boolean isOriginal() {
        return source == Source.REQUEST || source == Source.RULE;
    }

    ChangeCause selecting(Invalidation invalidation) {
        return new ChangeCause(correlation, rules, source, actor, invalidation);
    }

    ChangeCause through(String rule) {
        List<String> longer = new ArrayList<>(rules);
        longer.add(rule);
        return new ChangeCause(correlation, longer, source, actor, selection);
    }
}
