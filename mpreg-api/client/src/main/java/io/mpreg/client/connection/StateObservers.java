package io.mpreg.client.connection;

import io.mpreg.client.ConnectionState;
import io.mpreg.concurrent.SerialExecutor;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Notifies observers of each change of the connection's state: once, in order, one at a time.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Observers run on callback threads.
 */
final class StateObservers {

    private static final System.Logger LOG = System.getLogger(StateObservers.class.getName());

    /** A capacity that only a stuck observer reaches. */
    private static final int CAPACITY = 10_000;

    private final List<Consumer<ConnectionState>> observers = new CopyOnWriteArrayList<>();
    private final SerialExecutor<Callback> notifications;

    StateObservers(Executor callbacks) {
        this.notifications = Callback.serialExecutor(callbacks, CAPACITY);
    }

    void observe(Consumer<ConnectionState> observer) {
        observers.add(observer);
    }

    /** Reports a change, on the calling thread if no callback thread is available. */
    void changed(ConnectionState now) {
        for (Consumer<ConnectionState> observer : observers) {
            if (!notifications.offer(() -> notifyObserver(observer, now))) {
                notifyObserver(observer, now);
            }
        }
    }

    private static void notifyObserver(Consumer<ConnectionState> observer, ConnectionState now) {
        try {
            observer.accept(now);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "an observer of a connection failed", e);
        }
    }
}
