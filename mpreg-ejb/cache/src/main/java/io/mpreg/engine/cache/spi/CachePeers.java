package io.mpreg.engine.cache.spi;

import io.mpreg.api.Payload;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The transport between the caches of a cluster. Messages may be lost, duplicated or delayed; the
 * cache detects and repairs that.
 *
 * <p><b>Threads.</b> Thread-safe. Senders hold locks, so no method may block or deliver on the
 * calling thread.
 */
public interface CachePeers {
    /** Returns this node's id, which changes with every start: its name, a slash and a suffix. */
    String self();

    /** Returns the name of the node with an id. */
    static String node(String id) {
        int slash = id.lastIndexOf('/');
        return slash < 0 ? id : id.substring(0, slash);
    }

    /** Returns the ids of the reachable peers. */
    Set<String> others();

    /** Returns the next stamp of the node's hybrid clock. */
    long time();

    /**
     * Returns 0 while this node is in touch with its cluster, and otherwise the rank with which its
     * writes lose a merge. It is cheap enough for each write.
     */
    default long provisional() {
        return 0;
    }

    /** Returns whether a peer's regions date from before this node has won the casting vote. */
    default boolean yields(String peer) {
        return false;
    }

    /** Sends a message to a peer. The message is lost if the peer has left. */
    void send(String peer, Payload message);

    /** Sends a message to all peers. */
    void broadcast(Payload message);

    /**
     * Sends the parts of a region, each encoded when the link has room. Other messages may overtake
     * them.
     */
    void transfer(String peer, String region, List<Supplier<Payload>> parts);

    /**
     * Sets the receiver, which gets the sender's id and the message under the sender's correlation
     * id. The messages of one sender arrive one at a time.
     */
    void deliverTo(BiConsumer<String, Payload> receiver);
}
