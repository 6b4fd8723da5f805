package io.mpreg.jms.feed;

import io.mpreg.api.MpregException;
import io.mpreg.api.spi.StartupHold;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.Waits;
import io.mpreg.jms.message.IncomingMessages;
import io.mpreg.jms.source.Source;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The listeners that share the deliveries of one consumer, and run at the same time. A slow call
 * holds up no other message.
 *
 * <p><b>Threads.</b> Thread-safe. It has threads only while there are deliveries. Its monitor is
 * taken before the feed's.
 */
public final class ListenerPool {

    /** The pause after a listener could not take a message, which would come again at once. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The time after which a server that has refused a further listener is asked again. */
    private static final Duration LIMIT_HOLDS = Duration.ofMinutes(1);

    private final ConnectionScope scope;
    private final Feed feed;
    private final IncomingMessages messages;
    private final int size;
    private final StartupHold hold;
    private final Supplier<PooledListener> listeners;

    private volatile boolean closed;

    // Guarded by this.
    private final Deque<PooledListener> idle = new ArrayDeque<>();
    private int running;

    /** The listeners that exist, and the most that their server has allowed. */
    private int made;

    private int limit;

    private boolean starting;
    private boolean paused;
    private boolean failing;

    private ListenerPool(
            ConnectionScope scope,
            Feed feed,
            int size,
            StartupHold hold,
            Supplier<PooledListener> listeners) {
        this.hold = hold;
        this.scope = scope;
        this.feed = feed;
        this.messages = new IncomingMessages(scope.options().objectFilter());
        this.size = size;
        this.limit = size;
        this.listeners = listeners;
    }

    /**
     * Opens a consumer and begins its deliveries. The source is closed with it, also if this fails.
     *
     * @param size the most listeners that run at a time
     * @param listeners makes a listener when all others are busy; it must not block
     */
    public static ListenerPool open(
            ConnectionScope scope,
            Source source,
            MpregDestination destination,
            int size,
            StartupHold hold,
            Supplier<PooledListener> listeners) {
        Feed feed;
        try {
            feed =
                    new Feed(
                            scope,
                            source,
                            destination,
                            new DeliveryKeeper(scope.threads()),
                            new GroupHolders(),
                            size);
        } catch (RuntimeException e) {
            source.close();
            throw e;
        }
        ListenerPool pool = new ListenerPool(scope, feed, size, hold, listeners);
        feed.listen(pool::wake);
        feed.start();
        return pool;
    }

    /* Each thread wakes the next once it has a delivery, so that none is woken in vain. */
    private void wake() {
        synchronized (this) {
            if (starting || running >= limit || !feed.hasWaiting()) {
                return;
            }
            starting = true;
            running++;
        }
        scope.threads().execute(this::run, this::notStarted);
    }

    private synchronized void notStarted() {
        starting = false;
        running--;
        notifyAll();
    }

    private void run() {
        awaitStartup();
        PooledListener listener = started();
        if (!listener.open() && isBeyondLimit()) {
            listener.close();
            wake();
            return;
        }
        Handover handover = new Handover(messages, listener);
        for (Received one = next(listener); one != null; one = next(listener)) {
            wake();
            try {
                handover.call(feed, one, listener);
                succeeded();
                listener.takePause().ifPresent(this::pause);
            } catch (JMSException e) {
                pause(e);
            }
            feed.fill();

            listener.awaitTurn();
            awaitStartup();
        }
    }

    /* It comes before a delivery is taken, so the server has begun no transaction. */
    private void awaitStartup() {
        hold.await(() -> !closed);
    }

    private synchronized PooledListener started() {
        starting = false;
        if (!idle.isEmpty()) {
            return idle.pop();
        }
        made++;
        return listeners.get();
    }

    /**
     * Makes the other listeners the limit; returns false if there are none, so that the refusal has
     * another cause.
     */
    private synchronized boolean isBeyondLimit() {
        if (made == 1) {
            return false;
        }
        if (limit == size) {
            scope.threads().after(LIMIT_HOLDS, this::forgetLimit);
        }
        limit = --made;
        running--;
        notifyAll();
        return true;
    }

    private synchronized void forgetLimit() {
        limit = size;
    }

    private synchronized @Nullable Received next(PooledListener listener) {
        Received next = feed.poll();
        if (next == null) {
            idle.push(listener);
            running--;
            notifyAll();
        }
        return next;
    }

    private synchronized void succeeded() {
        failing = false;
    }

    private void pause(JMSException why) {
        synchronized (this) {
            if (!failing) {
                failing = true;
                scope.reports().report(why);
            }
        }
        pause(PAUSE);
    }

    private void pause(Duration time) {
        synchronized (this) {
            if (paused) {
                return;
            }
            paused = true;
        }
        feed.stop();
        scope.threads().after(time, this::resume);
    }

    private synchronized void resume() {
        paused = false;
        feed.start();
    }

    /** Returns the cause for which its takes fail now, if they do. */
    public Optional<MpregException> trouble() {
        return feed.trouble();
    }

    /** Opens the consumer again at once, if it has ended. */
    public void reopen() {
        feed.fillNow();
    }

    /** Ends the deliveries, and waits for the calls that have begun. */
    public void close() {
        feed.close();
        closed = true;
        List<PooledListener> all;
        synchronized (this) {
            Waits.until(this, () -> running == 0);
            all = List.copyOf(idle);
            idle.clear();
        }
        all.forEach(PooledListener::close);
        Waits.despiteInterrupt(feed.source()::close);
    }
}
