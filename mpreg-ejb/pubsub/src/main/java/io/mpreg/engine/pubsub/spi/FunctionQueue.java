package io.mpreg.engine.pubsub.spi;

import io.mpreg.engine.queue.spi.client.NodeConsumer;
import io.mpreg.engine.queue.spi.client.NodeDelivery;
import io.mpreg.engine.route.UnifiedMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The queue of a function that topics call. Every node sends it the guaranteed publications on
 * those topics.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #bind} and {@link #attach} block.
 */
public interface FunctionQueue {

    /**
     * A topic that no guaranteed publication has. It is the pattern of a queue whose function has
     * no topics left, and the topic of a call that was stored without one.
     */
    String NO_TOPIC = "mpreg.durable.function";

    /** The header that marks a kept result. A publisher cannot set it. */
    String RESULT = "mpreg.result";

    /**
     * The limits of each function's queue.
     *
     * @param perUser the most messages of one authenticated publisher
     * @param dedupeWindow how long it remembers the id of an {@code EXACTLY_ONCE} publication
     * @param lifetime the time without a provider after which it is deleted with its messages
     */
    record Limits(
            int messages,
            int perUser,
            long bytes,
            Duration dedupeWindow,
            Optional<Duration> lifetime) {}

    /** The receiver of its deliveries. It must not block. */
    interface Listener {
        /** Takes a publication that calls the function. */
        void onCall(UnifiedMessage message, NodeDelivery delivery);

        /** Takes a result that was {@linkplain #keep kept}. */
        void onResult(UnifiedMessage result, NodeDelivery delivery);
    }

    String queue();

    /** Returns the patterns for which it collects; none if this node does not know the queue. */
    List<String> patterns();

    /** Returns whether this node knows the queue. */
    boolean exists();

    /**
     * Returns whether this node has the definitions of its cluster, so that {@link #bind} need not
     * wait for them.
     */
    boolean isCurrent();

    /**
     * Creates the queue if necessary. It then collects for these patterns, and for those that other
     * providers still have.
     */
    void bind(List<String> patterns, Optional<String> resultTopic);

    /** Returns the topic for results of the newest provider with patterns. */
    Optional<String> resultTopic();

    /**
     * Returns whether a provider may still have one of its patterns, if only on a node that is
     * away.
     */
    boolean mayBeSubscribed();

    /** Attaches a consumer without credit. */
    NodeConsumer attach(String id, boolean longRetries, Listener listener);

    /** Stores a call that was admitted without this queue, so no limit refuses it. */
    CompletableFuture<?> add(UnifiedMessage call);

    /**
     * Stores a result for a later publication, behind those with its ordering key. It takes the
     * place of its call, so no limit refuses it.
     */
    CompletableFuture<?> keep(UnifiedMessage result);
}
