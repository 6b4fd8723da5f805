package io.mpreg.api.spi;

import io.mpreg.wire.Millis;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The registry in which applications find a node that shares their API classes.
 *
 * <p>There is at most one node per class loader of this class.
 *
 * <p><b>Threads.</b> Thread-safe.
 *
 * @since 0.1
 */
public final class NodeRegistry {

    private static final System.Logger LOG = System.getLogger(NodeRegistry.class.getName());
    private static final ReentrantLock LOCK = new ReentrantLock();
    private static final Condition CHANGED = LOCK.newCondition();
    private static final List<Observer> OBSERVERS = new CopyOnWriteArrayList<>();
    private static volatile @Nullable MpregNode current;

    private NodeRegistry() {}

    /** Registers a node, replacing any earlier one. */
    public static void publish(MpregNode node) {
        set(node);
    }

    /** Removes a node if it is the registered one. */
    @SuppressWarnings("ReferenceEquality") // the same instance
    public static void withdraw(MpregNode node) {
        if (current == node) {
            set(null);
        }
    }

    /** Returns the registered node, if there is one. */
    public static Optional<MpregNode> current() {
        return Optional.ofNullable(current);
    }

    /** Waits for a node; returns empty if none is registered in time. */
    public static Optional<MpregNode> await(Duration limit) throws InterruptedException {
        long left = Millis.bounded(limit).toNanos();
        LOCK.lock();
        try {
            while (current == null && left > 0) {
                left = CHANGED.awaitNanos(left);
            }
            return current();
        } finally {
            LOCK.unlock();
        }
    }

    /**
     * Runs an action whenever the registered node changes, on the thread that changes it. An
     * exception of the action is logged, and affects neither the node nor other actions.
     *
     * @return a handle that ends the notifications; an application must close it before it stops
     */
    public static AutoCloseable onChange(Runnable action) {
        Observer observer = new Observer(action);
        OBSERVERS.add(observer);
        return () -> OBSERVERS.remove(observer);
    }

    private static void set(@Nullable MpregNode node) {
        LOCK.lock();
        try {
            current = node;
            CHANGED.signalAll();
        } finally {
            LOCK.unlock();
        }
        OBSERVERS.forEach(Observer::run);
    }

    /** A wrapper that makes each observer distinct by identity. */
    private static final class Observer {
        private final Runnable action;

        Observer(Runnable action) {
            this.action = action;
        }

        void run() {
            try {
                action.run();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "an observer of the node has failed", e);
            }
        }
    }
}
