package io.mpreg.jms.feed;

import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.Waits;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a session's message listeners: one at a time, and the consumers in turn.
 *
 * <p><b>Threads.</b> Thread-safe. It has a thread only while there are deliveries.
 */
final class Dispatcher {

    private final ConnectionScope scope;
    private final Handover handover;

    // Guarded by this.
    private final Map<Feed, MessageListener> listeners = new HashMap<>();

    /** The feeds that may have deliveries. */
    private final Set<Feed> ready = new LinkedHashSet<>();

    private boolean running;
    private @Nullable Call current;

    Dispatcher(ConnectionScope scope, Handover handover) {
        this.scope = scope;
        this.handover = handover;
    }

    synchronized @Nullable MessageListener listener(Feed feed) {
        return listeners.get(feed);
    }

    void listen(Feed feed, @Nullable MessageListener listener) {
        MessageListener former;
        synchronized (this) {
            former = listener == null ? listeners.remove(feed) : listeners.put(feed, listener);
        }
        if (listener != null) {
            feed.listen(() -> wake(feed));
        } else if (former != null) {
            feed.listen(null);
        }
    }

    private void wake(Feed feed) {
        synchronized (this) {
            ready.add(feed);
            if (running) {
                return;
            }
            running = true;
        }
        scope.threads().execute(this::run);
    }

    private void run() {
        for (Call call = next(); call != null; call = next()) {
            try {
                handover.call(call.feed, call.received, call.listener);
            } catch (JMSException e) {
                scope.reports().report(e);
            } finally {
                ended();
            }
            call.feed.fill();

            handover.acknowledger().awaitTurn();
        }
    }

    private synchronized @Nullable Call next() {
        while (!ready.isEmpty()) {
            Feed feed = ready.iterator().next();
            ready.remove(feed);
            MessageListener listener = listeners.get(feed);
            Received received = listener == null ? null : feed.poll();
            if (listener != null && received != null) {
                ready.add(feed);
                current = new Call(feed, listener, received, Thread.currentThread());
                return current;
            }
        }
        running = false;
        return null;
    }

    private synchronized void ended() {
        current = null;
        notifyAll();
    }

    /** Returns whether the calling thread is in a listener. */
    synchronized boolean isListening() {
        return current != null && current.thread == Thread.currentThread();
    }

    /** Waits for the present call of a listener of the given feeds, unless it is the caller. */
    synchronized void awaitCall(Predicate<Feed> feeds) {
        Call call = current;
        if (call != null && feeds.test(call.feed) && !isListening()) {
            Waits.until(this, () -> !call.equals(current));
        }
    }

    private record Call(Feed feed, MessageListener listener, Received received, Thread thread) {}
}
