package io.mpreg.engine.queue.replica;

import io.mpreg.engine.consensus.spi.Leadership;
import io.mpreg.engine.queue.live.LiveQueue;
import io.mpreg.engine.queue.live.LocalConsumer;
import io.mpreg.engine.queue.live.QueueContext;
import io.mpreg.engine.queue.live.QueueRecovery;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.QueueState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The live queues of a group during one leadership of this node.
 *
 * <p><b>Threads.</b> Thread-safe. Queues are attached and detached in the order of a serial
 * executor, off the replica's thread.
 */
final class LedQueues {
    private final QueueContext context;
    private final ReplicatedStore store;
    private final Executor serial;
    private final Map<String, LiveQueue> queues = new ConcurrentHashMap<>();

    // Used on the serial executor.
    private final Map<String, CompletableFuture<Boolean>> creations = new HashMap<>();
    private int highestNumber;

    private volatile boolean attached;

    LedQueues(QueueContext shared, ReplicatedStore store, int highestNumber, Executor serial) {
        this.context = new QueueContext(shared, store);
        this.store = store;
        this.highestNumber = highestNumber;
        this.serial = serial;
    }

    ReplicatedStore store() {
        return store;
    }

    @Nullable LiveQueue find(String name) {
        return queues.get(name);
    }

    Collection<LiveQueue> all() {
        return queues.values();
    }

    /** Returns whether the group is known to have no queue. */
    boolean isEmpty() {
        // The map is also empty before the queues are attached, and after they are detached.
        boolean filled = attached;
        return filled && queues.isEmpty() && attached;
    }

    /** Builds the queues from the store, as after a restart. */
    void attach(Leadership leadership) {
        serial.execute(
                () -> {
                    QueueRecovery recovery = new QueueRecovery(context);
                    try {
                        store.recover(recovery);
                    } catch (RuntimeException | OutOfMemoryError e) {
                        recovery.queues().values().forEach(queue -> queue.depose(store.deposed()));
                        leadership.resign(
                                new IllegalStateException("the queues cannot be built", e));
                        return;
                    }
                    add(recovery);
                    attached = true;
                    leadership.ready();
                });
    }

    private void add(QueueRecovery recovery) {
        context.account.add(recovery.queues().size() * LiveQueue.BYTES);
        queues.putAll(recovery.queues());
        recovery.queues().keySet().forEach(context::definitionChanged);
    }

    void detach() {
        serial.execute(
                () -> {
                    attached = false;
                    for (String name : List.copyOf(queues.keySet())) {
                        remove(name).ifPresent(queue -> queue.depose(store.deposed()));
                    }
                });
        store.close();
    }

    private Optional<LiveQueue> remove(String name) {
        Optional<LiveQueue> queue = Optional.ofNullable(queues.remove(name));
        queue.ifPresent(any -> context.account.release(LiveQueue.BYTES));
        return queue;
    }

    CompletableFuture<Boolean> has(String name) {
        return CompletableFuture.supplyAsync(
                () -> {
                    checkAttached();
                    return queues.containsKey(name);
                },
                serial);
    }

    /** Creates a queue; the result is false if it exists. */
    CompletableFuture<Boolean> create(StoredQueue wanted) {
        return CompletableFuture.completedFuture(wanted).thenComposeAsync(this::define, serial);
    }

    private CompletableFuture<Boolean> define(StoredQueue wanted) {
        checkAttached();
        String name = wanted.name();
        if (queues.containsKey(name)) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> earlier = creations.get(name);
        if (earlier != null) {
            return earlier.thenApply(any -> false);
        }
        StoredQueue stored = store.numbered(wanted, ++highestNumber);
        CompletableFuture<Boolean> created =
                store.define(stored)
                        .thenApplyAsync(
                                any -> {
                                    checkAttached();
                                    creations.remove(name);
                                    QueueRecovery recovery = new QueueRecovery(context);
                                    recovery.created(stored);
                                    add(recovery);
                                    return true;
                                },
                                serial);
        creations.put(name, created);
        return created;
    }

    private void checkAttached() {
        if (!attached) {
            throw store.deposed();
        }
    }

    /** Removes a queue. The consumers of an open one are told only once that is certain. */
    void delete(LiveQueue queue) {
        store.drop(queue.number(), new long[0]);
        if (queues.remove(queue.name(), queue)) {
            context.account.release(LiveQueue.BYTES);
            boolean open = !queue.isClosed();
            queue.close();
            if (open) {
                queue.consumers().forEach(LocalConsumer::deleted);
                queue.run(QueueState::delete);
            }
        }
    }

    /**
     * Puts a queue in the place of the closed one that it was rebuilt from, if this leadership
     * lasts.
     */
    void reopen(LiveQueue rebuilt) {
        serial.execute(
                () -> {
                    if (attached && rebuilt.shared() == context) {
                        queues.put(rebuilt.name(), rebuilt);
                        context.definitionChanged(rebuilt.name());
                    } else {
                        rebuilt.depose(store.deposed());
                    }
                });
    }

    boolean isAtWork() {
        return queues.values().stream().anyMatch(LiveQueue::isAtWork);
    }
}
