package io.mpreg.engine.queue.cluster.directory;

import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.topic.TopicName;
import java.util.HashMap;
import java.util.Map;

/**
 * The stored definitions of other nodes' bound queues. A node that restarts before a queue's owner
 * would otherwise confirm publications that miss the queue.
 *
 * <p><b>Threads.</b> Used by one worker at a time.
 */
public record ForwardingAddresses(QueueHost host, QueueDirectory directory) {
    /** The limit of definitions that one update stores, each with a flush. */
    private static final int MAX_WRITES = 64;

    /** Brings the store closer to the directory, which must be settled. */
    public void update() {
        Map<String, StoredQueue> stale = new HashMap<>();
        host.forwardingAddresses().forEach(address -> stale.put(address.name(), address));
        int writes = 0;
        for (String name : directory.names()) {
            QueueLocation location = directory.locate(name);
            StoredQueue queue = directory.definition(name).orElse(null);
            if (queue == null || location.owner() == null) {
                stale.remove(name);
            } else if (!queue.bindings().isEmpty()
                    && host.own(name) == null
                    && !name.startsWith(TopicName.CONTROL_PREFIX)) {
                StoredQueue stored = stale.remove(name);
                if ((stored == null || differs(stored, queue, location)) && writes++ < MAX_WRITES) {
                    host.keepForwardingAddress(queue, location.node());
                }
            }
        }
        stale.keySet().forEach(host::dropForwardingAddress);
    }

    /* An election is not worth a write. */
    private static boolean differs(StoredQueue stored, StoredQueue queue, QueueLocation location) {
        return !stored.bindings().equals(queue.bindings())
                || !stored.settings().withReplicas(1).equals(queue.settings().withReplicas(1))
                || (!location.replicated() && !stored.movedTo().equals(location.node()));
    }
}
