package io.mpreg.engine.queue;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.gate.UserLimits;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueRecovery;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.ConsumerEnd;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.queue.state.QueueState;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The queues in the node's own store, by name.
 *
 * <p><b>Threads.</b> Thread-safe. Lookups take no lock.
 */
final class OwnQueues {
    private final QueueContext shared;
    private final Map<String, LiveQueue> queues = new ConcurrentHashMap<>();

    /**
     * The stored definitions of queues on other nodes, by which a restarted node knows them before
     * it has joined.
     */
    private final Map<String, StoredQueue> forwarding = new ConcurrentHashMap<>();

    private BiConsumer<String, Boolean> nameWatcher = (name, exists) -> {};
    private int numbers;
    private volatile boolean closed;

    OwnQueues(QueueContext shared, QueueRecovery recovered) {
        this.shared = shared;
        this.numbers = recovered.highestNumber();
        queues.putAll(recovered.queues());
        shared.account.add(queues.size() * LiveQueue.BYTES);
    }

    /**
     * Sets the forwarding addresses apart, and from now on reports each present and new name with
     * true and each removed one with false.
     */
    synchronized void join(BiConsumer<String, Boolean> watcher) {
        for (LiveQueue queue : all()) {
            // A node that has run alone meanwhile may have used the queue.
            if (!queue.definition().movedTo().isEmpty() && queue.call(QueueContents::isEmpty)) {
                forwarding.put(queue.name(), queue.definition());
                unlist(queue);
            }
        }
        nameWatcher = watcher;
        queues.keySet().forEach(name -> watcher.accept(name, true));
    }

    @Nullable LiveQueue find(String name) {
        return queues.get(name);
    }

    Collection<LiveQueue> all() {
        return queues.values();
    }

    /**
     * Creates a queue for a client, or for the node if that is null; returns false if it exists.
     */
    synchronized boolean create(StoredQueue wanted, @Nullable Permissions by) {
        checkOpen();
        String name = wanted.name();
        if (queues.containsKey(name)) {
            return false;
        }
        int limit = shared.settings.maxQueues();
        if (queues.size() >= limit) {
            throw MpregLimitException.of(
                    "this node has "
                            + limit
                            + " queues, which is the limit (mpreg.queue.max-queues); delete one or raise the limit",
                    limit);
        }
        if (by != null) {
            by.authorizeUnlessDenied(Action.ADMINISTER, name);
            by.limits().checkShare(UserLimits.Resource.QUEUES, limit, all(), LiveQueue::owner);
        }
        dropForwardingAddress(name);
        if (!shared.account.reserve(LiveQueue.BYTES)) {
            throw shared.memory.refusal("queue '" + name + "'");
        }
        try {
            queues.put(
                    name,
                    LiveQueue.create(shared, wanted.placed(numbers + 1, wanted.created(), "")));
        } catch (MpregException e) {
            shared.account.release(LiveQueue.BYTES);
            throw e;
        }
        numbers++;
        nameWatcher.accept(name, true);
        shared.definitionChanged(name);
        return true;
    }

    boolean delete(String name) {
        LiveQueue queue;
        synchronized (this) {
            checkOpen();
            queue = queues.get(name);
            if (queue == null) {
                return false;
            }
            unlist(queue);
        }
        queue.consumers().forEach(LocalConsumer::deleted);
        shared.store.drop(queue.number(), queue.call(QueueState::delete));
        return true;
    }

    /**
     * Removes a queue whose messages have left, and keeps its forwarding address unless that is
     * empty.
     */
    synchronized void remove(LiveQueue queue, String movedTo) {
        checkOpen();
        if (movedTo.isEmpty()) {
            shared.store.drop(queue.number(), new long[0]);
        } else {
            StoredQueue address =
                    queue.definition()
                            .placed(queue.number(), queue.definition().created(), movedTo);
            shared.store.save(address);
            forwarding.put(queue.name(), address);
        }
        unlist(queue);
    }

    synchronized void reopen(LiveQueue rebuilt) {
        queues.put(rebuilt.name(), rebuilt);
        if (closed) {
            rebuilt.close();
        }
        shared.definitionChanged(rebuilt.name());
    }

    Collection<StoredQueue> forwardingAddresses() {
        return forwarding.values();
    }

    synchronized void keepForwardingAddress(StoredQueue definition, String node) {
        checkOpen();
        if (!queues.containsKey(definition.name())) {
            StoredQueue before = forwarding.get(definition.name());
            StoredQueue address =
                    definition.placed(
                            before == null ? ++numbers : before.number(),
                            definition.created(),
                            node);
            shared.store.save(address);
            forwarding.put(address.name(), address);
        }
    }

    synchronized void dropForwardingAddress(String name) {
        StoredQueue address = forwarding.get(name);
        if (address != null) {
            shared.store.drop(address.number(), new long[0]);
            forwarding.remove(name);
        }
    }

    private void unlist(LiveQueue queue) {
        queues.remove(queue.name());
        nameWatcher.accept(queue.name(), false);
        queue.close();
        shared.account.release(LiveQueue.BYTES);
    }

    /** Closes the queues, waits for their listeners, and closes the store. */
    void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        all().forEach(LiveQueue::close);
        for (LiveQueue queue : all()) {
            for (LocalConsumer consumer : queue.consumers()) {
                consumer.end(ConsumerEnd.STOPPED);
                // Unsettled messages are redelivered after the next start.
                consumer.end(ConsumerEnd.LOST);
            }
        }
        shared.store.close();
    }

    void checkOpen() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
    }
}
