package io.mpreg.client;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Notifies observers of each change of the connection's state: once, in order, one at a time.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Observers run on callback threads.
 */
final class StateNews {

    private static final System.Logger LOG = System.getLogger(StateNews.class.getName());

    /** A capacity that only a stuck observer reaches. */
    private static final int WAITING = 10_000;

    private final List<Consumer<ConnectionState>> observers = new CopyOnWriteArrayList<>();
    private final Mailbox mailbox;

    StateNews(Executor callbacks) {
        this.mailbox = new Mailbox(callbacks, WAITING);
    }

    void observe(Consumer<ConnectionState> observer) {
        observers.add(observer);
    }

    /** Reports a change, on the calling thread if no callback thread is available. */
    void changed(ConnectionState now) {
        for (Consumer<ConnectionState> observer : observers) {
            if (!mailbox.offer(() -> tell(observer, now))) {
                tell(observer, now);
            }
        }
    }

    private static void tell(Consumer<ConnectionState> observer, ConnectionState now) {
        try {
            observer.accept(now);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "an observer of a connection failed", e);
        }
    }
}
