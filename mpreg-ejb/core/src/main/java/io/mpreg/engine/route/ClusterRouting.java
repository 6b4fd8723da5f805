package io.mpreg.engine.route;

import io.mpreg.api.Guarantee;
import io.mpreg.api.route.Explanation;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.engine.topic.TopicPattern;
import java.util.concurrent.CompletableFuture;

/**
 * The router's port to the other nodes of a cluster.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Only {@link #explain} and {@link
 * #awaitAnnounced} may block.
 */
public interface ClusterRouting {
    /** Handles the registration of an interest of this node. */
    void added(TopicPattern pattern, Interest interest);

    /** Handles the removal of an interest of this node. */
    void removed(TopicPattern pattern, Interest interest);

    /** Hands an event to all receivers of a route that leads to other nodes. */
    void dispatch(UnifiedMessage event, RouteResult route);

    /** Explains a route with the receivers of all nodes. */
    Explanation explain(TopicName topic, MessageKind kind, Guarantee guarantee);

    /** Implements {@link Router#announced}. */
    CompletableFuture<Void> announced();

    /** Implements {@link Router#commandsAwaitedElsewhere}. */
    boolean commandsAwaitedElsewhere();

    /** Implements {@link Router#awaitAnnounced}. */
    void awaitAnnounced();
}
