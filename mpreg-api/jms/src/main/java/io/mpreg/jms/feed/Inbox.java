package io.mpreg.jms.feed;

import io.mpreg.api.queue.Refusal;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.link.ConnectionScope;
import io.mpreg.jms.link.Waits;
import io.mpreg.jms.message.IncomingMessages;
import io.mpreg.jms.source.Source;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of a session: the feeds of its consumers, and the threads that wait for them.
 *
 * <p><b>Threads.</b> Thread-safe. The monitors are taken in the order of this one, the
 * dispatcher's, a feed's.
 */
public final class Inbox {

    private final ConnectionScope scope;
    private final Handover handover;
    private final Dispatcher dispatcher;
    private final DeliveryKeeper keeper;
    private final GroupHolders groups = new GroupHolders();

    // Guarded by this.
    private final Set<Feed> feeds = new LinkedHashSet<>();
    private int receivers;
    private boolean started;
    private boolean closed;

    public Inbox(ConnectionScope scope, Acknowledger acknowledger) {
        this.scope = scope;
        this.handover =
                new Handover(new IncomingMessages(scope.options().objectFilter()), acknowledger);
        this.dispatcher = new Dispatcher(scope, handover);
        this.keeper = new DeliveryKeeper(scope.threads());
    }

    /** Opens the feed of a new consumer. The source is closed with it, also if this fails. */
    public Feed open(Source source, MpregDestination destination) throws JMSException {
        Feed feed;
        try {
            feed = new Feed(scope, source, destination, keeper, groups, 1);
        } catch (RuntimeException e) {
            source.close();
            throw e;
        }
        synchronized (this) {
            if (!closed) {
                feeds.add(feed);
                if (started) {
                    feed.start();
                }
                return feed;
            }
        }
        feed.close();
        source.close();
        throw JmsErrors.illegalState("the session is closed; create another");
    }

    /**
     * Receives a message on the caller's thread.
     *
     * @param waitMs the longest wait; {@link Long#MAX_VALUE} for none
     * @param reader makes the result. If it fails, the message goes back to its queue unseen
     * @return null if there is no message, or the consumer is closed meanwhile
     */
    public <T> @Nullable T receive(Feed feed, long waitMs, Reader<T> reader) throws JMSException {
        long now = scope.threads().millis();
        long deadline = now + waitMs < now ? Long.MAX_VALUE : now + waitMs;
        Acknowledger acknowledger = handover.acknowledger();
        acknowledger.checkReady();
        acknowledger.awaitTurn();
        count(1);
        try {
            for (Received one = feed.take(deadline); one != null; one = feed.take(deadline)) {
                Message message = handover.open(feed, one);
                if (message != null) {
                    T result = read(feed, one, message, reader);
                    handover.begin(feed, one);
                    acknowledger.handed(one, false);
                    return result;
                }
            }
            return null;
        } finally {
            count(-1);
        }
    }

    private static <T> T read(Feed feed, Received received, Message message, Reader<T> reader)
            throws JMSException {
        try {
            return reader.read(message);
        } catch (JMSException | RuntimeException | Error e) {
            feed.rewind(List.of(received), Refusal.release());
            throw e;
        }
    }

    private synchronized void count(int change) {
        receivers += change;
        notifyAll();
    }

    public @Nullable MessageListener listener(Feed feed) {
        return dispatcher.listener(feed);
    }

    /** Sets the listener of a feed; null removes it. */
    public void listen(Feed feed, @Nullable MessageListener listener) {
        dispatcher.listen(feed, listener);
    }

    /** Returns whether the calling thread is in one of the session's message listeners. */
    public boolean isListening() {
        return dispatcher.isListening();
    }

    /** Starts or stops the deliveries, without waiting. */
    public synchronized void started(boolean value) {
        if (started != value && !closed) {
            started = value;
            feeds.forEach(value ? Feed::start : Feed::stop);
        }
    }

    /** Waits for the present call of a listener. */
    public void awaitListener() {
        dispatcher.awaitCall(any -> true);
    }

    /** Closes a feed, and waits for its listener unless that is the caller. */
    public void close(Feed feed) {
        feed.close();
        dispatcher.awaitCall(feed::equals);
        dispatcher.listen(feed, null);
        boolean first;
        synchronized (this) {
            first = feeds.remove(feed);
        }
        if (first) {
            Waits.despiteInterrupt(feed.source()::close);
        }
    }

    /** Ends all deliveries and blocked receives, also those that a listener waits for. */
    public void endDeliveries() {
        lastFeeds().forEach(Feed::close);
    }

    private synchronized List<Feed> lastFeeds() {
        closed = true;
        return List.copyOf(feeds);
    }

    /** Closes all feeds, and waits until the application gets no further message. */
    public void close() {
        endDeliveries();
        awaitListener();
        lastFeeds().forEach(this::close);
        synchronized (this) {
            Waits.until(this, () -> receivers == 0);
        }
        groups.close();
    }

    /** The conversion of a message to the result of a receive. */
    public interface Reader<T> {
        T read(Message message) throws JMSException;
    }
}
