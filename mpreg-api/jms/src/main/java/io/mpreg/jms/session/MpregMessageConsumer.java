package io.mpreg.jms.session;

import io.mpreg.api.MpregException;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.Feed;
import io.mpreg.jms.feed.Inbox;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueReceiver;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicSubscriber;
import org.jspecify.annotations.Nullable;

/**
 * A consumer of a queue or of a subscription.
 *
 * <p><b>Threads.</b> One thread at a time, but for {@link #close}.
 */
public final class MpregMessageConsumer implements QueueReceiver, TopicSubscriber {

    private final SessionState session;
    private final Feed feed;
    private final MpregDestination destination;
    private final String selector;
    private final boolean noLocal;
    private volatile boolean closed;

    MpregMessageConsumer(
            SessionState session,
            Feed feed,
            MpregDestination destination,
            String selector,
            boolean noLocal) {
        this.session = session;
        this.feed = feed;
        this.destination = destination;
        this.selector = selector;
        this.noLocal = noLocal;
    }

    private void checkOpen() throws JMSException {
        session.checkOpen();
        if (closed) {
            throw JmsErrors.illegalState("the consumer is closed; create another");
        }
    }

    @Override
    public @Nullable String getMessageSelector() throws JMSException {
        checkOpen();
        return selector.isEmpty() ? null : selector;
    }

    @Override
    public @Nullable Queue getQueue() throws JMSException {
        checkOpen();
        return destination instanceof Queue queue ? queue : null;
    }

    @Override
    public @Nullable Topic getTopic() throws JMSException {
        checkOpen();
        return destination instanceof Topic topic ? topic : null;
    }

    @Override
    public boolean getNoLocal() throws JMSException {
        checkOpen();
        return noLocal;
    }

    @Override
    public @Nullable MessageListener getMessageListener() throws JMSException {
        checkOpen();
        return session.inbox.listener(feed);
    }

    @Override
    public void setMessageListener(@Nullable MessageListener listener) throws JMSException {
        checkOpen();
        if (listener != null) {
            session.work.checkListeners();
        }
        session.inbox.listen(feed, listener);
    }

    @Override
    public @Nullable Message receive() throws JMSException {
        return receive(0);
    }

    @Override
    public @Nullable Message receive(long timeout) throws JMSException {
        return receive(waitOf(timeout), message -> message);
    }

    @Override
    public @Nullable Message receiveNoWait() throws JMSException {
        return receive(0, message -> message);
    }

    /** Returns the wait for a timeout, in which 0 means none. */
    public static long waitOf(long timeout) {
        return timeout == 0 ? Long.MAX_VALUE : Math.max(0, timeout);
    }

    /**
     * Receives a body. A message with another type of body stays the next one if the session
     * acknowledges automatically, and otherwise counts as received.
     */
    public <T> @Nullable T receiveBody(Class<T> type, long waitMs) throws JMSException {
        int mode = session.work.mode();
        if (mode == Session.AUTO_ACKNOWLEDGE || mode == Session.DUPS_OK_ACKNOWLEDGE) {
            return receive(waitMs, message -> body(message, type));
        }
        Message message = receive(waitMs, whole -> whole);
        return message == null ? null : body(message, type);
    }

    private static <T> T body(Message message, Class<T> type) throws JMSException {
        T body = message.getBody(type);
        if (body == null) {
            throw JmsErrors.messageFormat("the message has no body; take it with receive");
        }
        return body;
    }

    private <T> @Nullable T receive(long waitMs, Inbox.Reader<T> reader) throws JMSException {
        if (getMessageListener() != null) {
            throw JmsErrors.illegalState("the consumer has a listener; remove that first");
        }
        try {
            return session.inbox.receive(feed, waitMs, reader);
        } catch (MpregException e) {
            throw JmsErrors.of(e);
        }
    }

    @Override
    public void close() throws JMSException {
        JmsErrors.run(() -> session.inbox.close(feed));
        closed = true;
    }
}
