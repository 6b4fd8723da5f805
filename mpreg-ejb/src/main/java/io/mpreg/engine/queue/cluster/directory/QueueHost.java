package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The queues in this node's own store. Methods that change them block. */
public interface QueueHost {
    QueueReplication replication();

    @Nullable LiveQueue own(String name);

    Collection<LiveQueue> allOwn();

    /** Creates a queue with the default settings for a sender, which is null if it is the node. */
    void create(String name, @Nullable Permissions sender);

    /**
     * Returns the queue with the name of a definition, and creates it from the definition if it is
     * missing.
     */
    LiveQueue adopt(StoredQueue definition);

    /** Puts a queue in the place of the closed one that it was rebuilt from. */
    void reopen(LiveQueue rebuilt);

    /**
     * Removes a closed, empty queue. Unless {@code movedTo} is empty, its definition stays in the
     * store as a forwarding address.
     */
    void remove(LiveQueue queue, String movedTo);

    /** Returns the stored definitions of queues that are on other nodes. */
    Collection<StoredQueue> forwardingAddresses();

    /** Stores the definition of a queue on another node, unless this node has that name. */
    void keepForwardingAddress(StoredQueue definition, String node);

    void dropForwardingAddress(String name);
}
