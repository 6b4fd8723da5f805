package io.mpreg.engine.queue.host;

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
import io.mpreg.engine.queue.spi.StoredNote;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.spi.client.ConsumerEnd;
import io.mpreg.engine.queue.state.QueueContents;
import io.mpreg.engine.queue.state.QueueState;
import io.mpreg.engine.topic.QueueKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The queues in the node's own store, by name.
 *
 * <p><b>Threads.</b> Thread-safe. Lookups take no lock.
 */
public final class OwnQueues implements AutoCloseable {
    private final QueueContext shared;
    private final Map<String, LiveQueue> queues = new ConcurrentHashMap<>();

    private final BiConsumer<String, Boolean> nameWatcher;

    /** The deleted queues with held copies that the store still has. */
    private final Set<LiveQueue> deleting = ConcurrentHashMap.newKeySet();

    private List<StoredNote> notes;
    private int numbers;
    private int temporaries;
    private volatile boolean closed;

    /**
     * Recovers the queues from the store.
     *
     * @param nameWatcher gets each present and new name with true, and each removed one with false
     */
    public OwnQueues(QueueContext shared, BiConsumer<String, Boolean> nameWatcher) {
        this.shared = shared;
        this.nameWatcher = nameWatcher;
        QueueRecovery recovered = new QueueRecovery(shared);
        shared.store.batchCallbacksWith(shared.batches::during);
        shared.store.recover(recovered);
        this.numbers = recovered.highestNumber();
        this.notes = recovered.notes();
        queues.putAll(recovered.queues());
        shared.account.add(queues.size() * LiveQueue.BYTES);
        queues.keySet().forEach(name -> nameWatcher.accept(name, true));
    }

    /**
     * Returns some of the notes that the start has found, in the order of writing, and forgets
     * them.
     */
    public synchronized List<StoredNote> takeNotes(Predicate<StoredNote> wanted) {
        Map<Boolean, List<StoredNote>> parts =
                notes.stream().collect(Collectors.partitioningBy(wanted));
        notes = parts.getOrDefault(false, List.of());
        return parts.getOrDefault(true, List.of());
    }

    /**
     * Closes the definitions that a release without a registry has kept of other nodes' queues, and
     * returns their numbers.
     */
    public synchronized List<Integer> unlistForeign() {
        List<Integer> foreign = new ArrayList<>();
        for (LiveQueue queue : all()) {
            // The definition says that another node has the queue. Still, remove it only if it is
            // empty here: this node may since have run outside the cluster and stored messages in
            // it, which would be lost.
            if (!queue.definition().movedTo().isEmpty() && queue.call(QueueContents::isEmpty)) {
                foreign.add(queue.number());
                unlist(queue);
            }
        }
        return foreign;
    }

    public @Nullable LiveQueue find(String name) {
        return queues.get(name);
    }

    public Collection<LiveQueue> all() {
        return queues.values();
    }

    /**
     * Creates a queue for a client, or for the node if that is null; returns false if it exists.
     */
    public synchronized boolean create(StoredQueue wanted, @Nullable Permissions by) {
        checkOpen();
        String name = wanted.name();
        if (queues.containsKey(name)) {
            return false;
        }
        admit(name, by);
        shared.account.add(LiveQueue.BYTES);
        try {
            queues.put(name, LiveQueue.create(shared, wanted.numbered(numbers + 1)));
        } catch (MpregException e) {
            shared.account.release(LiveQueue.BYTES);
            throw e;
        }
        numbers++;
        nameWatcher.accept(name, true);
        shared.definitionChanged(name);
        return true;
    }

    /** Creates a queue of which neither the store nor the watcher of names learns. */
    synchronized LiveQueue createTemporary(StoredQueue wanted, Permissions by) {
        checkOpen();
        admit(wanted.name(), by);
        temporaries = (temporaries + 1) % StoredQueue.TEMPORARY;
        LiveQueue queue =
                new QueueRecovery(shared)
                        .created(wanted.numbered(StoredQueue.TEMPORARY + temporaries));
        shared.account.add(LiveQueue.BYTES);
        queues.put(queue.name(), queue);
        shared.definitionChanged(queue.name());
        return queue;
    }

    /** Throws if a client, which is null if it is the node, may not create a further queue. */
    public void admit(String name, @Nullable Permissions by) {
        int limit = shared.settings.maxQueues();
        // Subscription queues are exempt from the queue limit, because the limit of subscriptions
        // covers them.
        if (queues.size() >= limit
                && isLimited(name)
                && queues.keySet().stream().filter(OwnQueues::isLimited).count() >= limit) {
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

        if (!shared.account.reserve(LiveQueue.BYTES)) {
            throw shared.memory.refusal("queue '" + name + "'");
        }
        shared.account.release(LiveQueue.BYTES);
    }

    private static boolean isLimited(String name) {
        return !QueueKind.of(name).isSubscription();
    }

    boolean delete(LiveQueue queue) {
        synchronized (this) {
            checkOpen();
            if (find(queue.name()) != queue) {
                return false;
            }
            if (queue.call(OwnQueues::endHolding)) {
                deleting.add(queue);
            }
            unlist(queue);
        }
        queue.consumers().forEach(LocalConsumer::deleted);
        shared.store.drop(queue.number(), queue.call(QueueState::delete));
        deleting.remove(queue);
        return true;
    }

    /** Refuses new holds, and returns whether the queue has any. */
    private static boolean endHolding(QueueState state) {
        state.holds().refuseNew(true);
        return state.holds().size() > 0;
    }

    /** Throws while a queue of a name is deleted with its holds, and that is not stored yet. */
    public void checkNotDeleting(String name) {
        if (!deleting.isEmpty() && deleting.stream().anyMatch(one -> one.name().equals(name))) {
            throw MpregException.of(
                    ErrorCode.UNAVAILABLE, "queue '" + name + "' is being deleted; try again");
        }
    }

    /** Removes a closed queue whose messages have left. */
    synchronized void remove(LiveQueue queue) {
        checkOpen();
        if (find(queue.name()) == queue) {
            shared.store.drop(queue.number(), new long[0]);
            unlist(queue);
        }
    }

    synchronized void reopen(LiveQueue rebuilt) {
        queues.put(rebuilt.name(), rebuilt);
        if (closed) {
            rebuilt.close();
        }
        shared.definitionChanged(rebuilt.name());
    }

    private void unlist(LiveQueue queue) {
        queues.remove(queue.name());
        nameWatcher.accept(queue.name(), false);
        queue.close();
        shared.account.release(LiveQueue.BYTES);
    }

    /** Closes the queues, waits for their listeners, and closes the store. */
    @Override
    public void close() {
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
                // The call above has waited a limited time for a running listener to return. Now
                // take back the deliveries that are still unsettled; they are redelivered after the
                // next start.
                consumer.end(ConsumerEnd.LOST);
            }
        }
        shared.store.close();
    }

    public void checkOpen() {
        if (closed) {
            throw MpregException.of(ErrorCode.UNAVAILABLE, "the node is stopping");
        }
    }
}
