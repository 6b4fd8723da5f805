package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.QueueReplication;
import io.mpreg.engine.queue.spi.StoredQueue;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The queues in this node's stores. Methods that change them block. */
public interface QueueHost {
    QueueReplication replication();

    @Nullable LiveQueue own(String name);

    Collection<LiveQueue> allOwn();

    /** Returns the settings of a queue that a sender creates, which is null if it is the node. */
    QueueSettings implicitSettings(String name, @Nullable Permissions sender);

    /**
     * Throws if a client, which is null if it is the node, may not add a queue to this node's own
     * store.
     */
    void admit(String name, @Nullable Permissions by);

    /**
     * Returns the queue with the name of a definition, and creates it from the definition if it is
     * missing.
     */
    LiveQueue adopt(StoredQueue definition);

    /** Puts a queue in the place of the closed one that it was rebuilt from. */
    void reopen(HeldQueue rebuilt);

    /**
     * Removes a queue: an open one with its messages and consumers, a closed one after its messages
     * have left.
     */
    void remove(HeldQueue held);
}
