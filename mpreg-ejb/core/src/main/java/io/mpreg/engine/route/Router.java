package io.mpreg.engine.route;

import io.mpreg.api.Guarantee;
import io.mpreg.api.Priority;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Finds the receivers of a topic in all four systems, and dispatches messages to them.
 *
 * <p>Subscriptions, queue bindings, providers, cache rules and federation rules are all registered
 * and matched here.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads; routing is never blocked by a change.
 */
public interface Router {

    /**
     * Registers an interest for a pattern.
     *
     * @return false if it was already registered
     */
    boolean add(TopicPattern pattern, Interest interest);

    /**
     * Unregisters an interest from a pattern; no later route uses that registration.
     *
     * @return false if it was not registered
     */
    boolean remove(TopicPattern pattern, Interest interest);

    /** Returns the route of a message. */
    RouteResult route(UnifiedMessage message);

    /** Returns the route of a message of this kind on this topic. */
    default RouteResult route(TopicName topic, MessageKind kind) {
        return route(topic, kind, Priority.NORMAL);
    }

    /** Returns the route of such a message with a priority, which may select another policy. */
    RouteResult route(TopicName topic, MessageKind kind, Priority priority);

    /** Returns the interests that a policy keeps such a message from, each with the reason. */
    Map<Interest, String> excludedByPolicy(TopicName topic, MessageKind kind, Priority priority);

    /** Returns false if finding the receivers of a publication may take a look at many filters. */
    boolean isQuick(TopicName topic, Priority priority);

    /** Returns the index that the route of a publication will have, and counts no message. */
    TargetIndex prepare(TopicName topic, Priority priority);

    /** Notes that an interest with this pattern has another {@link Interest#filter}. */
    void filterChanged(TopicPattern pattern);

    /**
     * Routes a message and hands it to every {@link RouteReceiver} that it reaches, on the calling
     * thread.
     */
    RouteResult dispatch(UnifiedMessage message);

    /**
     * Returns whether such a message would have a receiver; cheap enough to call before building an
     * event.
     */
    boolean reachesAnyone(TopicName topic, MessageKind kind);

    /**
     * Returns a {@link #reachesAnyone} check for repeated use, which may cache the absence of
     * receivers until a pattern changes.
     */
    BooleanSupplier audience(TopicName topic, MessageKind kind);

    /**
     * Returns the guarantee to explain if a request names none. Without a kind, that is the one
     * with the most receivers.
     */
    static Guarantee assumed(Optional<MessageKind> kind) {
        return kind.isPresent() ? Guarantee.FIRE_AND_FORGET : Guarantee.AT_LEAST_ONCE;
    }

    /**
     * Lists the receivers of a message and the excluded interests, with reasons.
     *
     * @param kind the message kind; a publication if empty
     * @param guarantee the guarantee of a publication; ignored for other kinds
     */
    Explanation explain(TopicName topic, Optional<MessageKind> kind, Guarantee guarantee);

    /** Reports a measured latency in milliseconds, which updates the estimates of routes. */
    void measured(TrafficClass trafficClass, double millis);

    /** Returns the counts since the start. */
    RouterStatistics statistics();

    /**
     * Returns a future that completes when the other nodes know the interests registered so far, or
     * have had their time to. It never fails.
     */
    CompletableFuture<Void> announced();

    /**
     * Returns whether a stored request, or a command on another node, waits for the end of a
     * command.
     */
    boolean commandsAwaitedElsewhere();

    /** Returns whether any binding takes publications without a guarantee. */
    boolean hasBindingsForAll();

    /**
     * Returns the interests whose patterns match a topic. Unlike a route, it is not counted or
     * cached.
     */
    List<Interest> matching(TopicName topic);

    /** Waits for {@link #announced}. */
    void awaitAnnounced();

    /** Returns the clusters that send to this one; empty without federation. */
    Optional<OtherClusters> otherClusters();

    /** The federated clusters, which send only to receivers that they know. */
    interface OtherClusters {
        /**
         * Returns a future that completes when they know the present receivers of some names, or
         * have had their time to. It never fails.
         */
        CompletableFuture<Void> announce(Collection<TopicPattern> names);

        /** Announces the receivers of all names. */
        default CompletableFuture<Void> announceAll() {
            return announce(List.of(TopicPattern.of("#")));
        }

        /** Waits for an announcement. */
        void await(CompletableFuture<?> announcement);
    }
}
