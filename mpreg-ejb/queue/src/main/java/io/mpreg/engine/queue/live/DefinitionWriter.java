package io.mpreg.engine.queue.live;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregStorageException;
import io.mpreg.engine.queue.spi.StoredQueue;
import io.mpreg.engine.queue.state.QueueState;
import java.lang.System.Logger;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Stores the definition of a running queue: its settings, groups and bindings.
 *
 * <p><b>Threads.</b> Thread-safe. Its lock comes before the queue's, and is held while the store
 * writes.
 */
final class DefinitionWriter {

    private static final Logger LOG = System.getLogger(DefinitionWriter.class.getName());
    private static final Duration RETRY = Duration.ofMillis(250);

    private final LiveQueue queue;
    private final QueueContext shared;
    private final ReentrantLock saving = new ReentrantLock();
    private volatile StoredQueue definition;
    private volatile boolean frozen;

    /** True if the store had no space for the current definition. */
    private volatile boolean unsaved;

    DefinitionWriter(LiveQueue queue, StoredQueue stored) {
        this.queue = queue;
        this.shared = queue.shared();
        this.definition = stored;
        if (stored.isInTransit()) {
            queue.pins().beginLeaving();
        }
    }

    /** Returns the definition as it was last saved. */
    StoredQueue last() {
        return definition;
    }

    boolean isFrozen() {
        return frozen;
    }

    /** Ignores all later changes. */
    void freeze() {
        frozen = true;
    }

    /** Ends {@link #freeze} after a change, which no save may see half done. */
    void thaw(Runnable change) {
        inTurn(
                () -> {
                    change.run();
                    frozen = false;
                    return true;
                });
    }

    /** Stores another transit, or throws. It takes effect only once it is stored. */
    void storeTransit(StoredQueue.Transit transit) {
        inTurn(
                () -> {
                    if (frozen || queue.isClosed()) {
                        throw queue.moving();
                    }
                    StoredQueue withTransit = queue.call(this::describe).withTransit(transit);
                    shared.store.save(withTransit);
                    definition = withTransit;
                    return true;
                });
    }

    /** Makes a change while no other thread saves the definition. */
    <T> T inTurn(Supplier<T> change) {
        saving.lock();
        try {
            return change.get();
        } finally {
            saving.unlock();
        }
    }

    /**
     * Stores the definition. On a full disk the change takes effect anyway and is stored before the
     * next message is accepted, because attaching consumers and resuming the queue is the way to
     * free space.
     */
    void save() {
        try {
            store();
        } catch (MpregStorageException e) {
            if (e.code() != ErrorCode.STORAGE_FULL) {
                throw e;
            }
            if (!unsaved) {
                LOG.log(
                        Logger.Level.WARNING,
                        "a change of queue ''{0}'' will be stored when there is space: {1}",
                        queue.name(),
                        e.getMessage());
            }
            unsaved = true;
            shared.workers.after(RETRY, this::saveAgain);
        }
    }

    private void saveAgain() {
        if (unsaved && !queue.isClosed()) {
            save();
        }
    }

    /** Stores a change that a full disk has delayed, or throws. */
    void storeOverdue() {
        if (unsaved) {
            store();
        }
    }

    private void store() {
        saving.lock();
        try {
            StoredQueue current = queue.call(this::describe);
            if (frozen) {
                return;
            }
            if (!queue.isClosed()) {
                definition = current;
                shared.definitionChanged(queue.name());
            }
            if (!current.isTemporary() && (!queue.isClosed() || queue.isDeposed())) {
                shared.store.save(current);
            }
            unsaved = false;
        } finally {
            saving.unlock();
        }
    }

    private StoredQueue describe(QueueState state) {
        return new StoredQueue(
                queue.number(),
                queue.name(),
                queue.settings(),
                state.groups().isPaused(),
                state.groups().stored(),
                queue.bindings().all(),
                queue.owner(),
                definition.created(),
                "",
                definition.id(),
                queue.subscription().map(LiveSubscription::terms),
                definition.transit(),
                queue.ownRetries());
    }
}
