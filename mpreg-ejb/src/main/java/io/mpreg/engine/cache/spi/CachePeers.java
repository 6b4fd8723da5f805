package io.mpreg.engine.cache.spi;

import io.mpreg.engine.route.UnifiedMessage;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The transport between the caches of a cluster.
 *
 * <p>Messages may be lost, duplicated or delayed; the cache detects and repairs that. The transport
 * sends messages of higher {@link UnifiedMessage#priority() priority} first, but keeps the order
 * within a topic.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface CachePeers {

    /** Returns this node's id, which changes with every start. */
    String self();

    /** Returns the ids of the reachable peers. */
    Set<String> others();

    /**
     * Sends a message to a peer. The message is lost if the peer has left.
     *
     * <p>The caller holds locks, so this method must not block or deliver on the calling thread.
     */
    void send(String peer, UnifiedMessage message);

    /** Sends a message to all peers, under the rules of {@link #send}. */
    void broadcast(UnifiedMessage message);

    /**
     * Sets the receiver, which gets the sender's id and the message. The messages of one sender
     * arrive one at a time.
     */
    void deliverTo(BiConsumer<String, UnifiedMessage> receiver);
}
