package io.mpreg.jms.session;

import io.mpreg.jms.destination.Destinations;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.message.SendTerms;
import jakarta.jms.CompletionListener;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueSender;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import org.jspecify.annotations.Nullable;

/**
 * A producer for queues and topics.
 *
 * <p><b>Threads.</b> One thread at a time, but for {@link #close}.
 */
final class MpregMessageProducer implements QueueSender, TopicPublisher {

    private final SessionState session;

    /** Null if each send names its destination. */
    private final @Nullable MpregDestination destination;

    private boolean withoutIds;
    private boolean withoutTimestamps;
    private int defaultMode = Message.DEFAULT_DELIVERY_MODE;
    private int defaultPriority = Message.DEFAULT_PRIORITY;
    private long defaultTimeToLive = Message.DEFAULT_TIME_TO_LIVE;
    private long deliveryDelay = Message.DEFAULT_DELIVERY_DELAY;
    private volatile boolean closed;

    MpregMessageProducer(SessionState session, @Nullable MpregDestination destination) {
        this.session = session;
        this.destination = destination;
    }

    private void checkOpen() throws JMSException {
        session.checkOpen();
        if (closed) {
            throw JmsErrors.illegalState("the producer is closed; create another");
        }
    }

    @Override
    public void setDisableMessageID(boolean value) throws JMSException {
        checkOpen();
        withoutIds = value;
    }

    @Override
    public boolean getDisableMessageID() throws JMSException {
        checkOpen();
        return withoutIds;
    }

    @Override
    public void setDisableMessageTimestamp(boolean value) throws JMSException {
        checkOpen();
        withoutTimestamps = value;
    }

    @Override
    public boolean getDisableMessageTimestamp() throws JMSException {
        checkOpen();
        return withoutTimestamps;
    }

    @Override
    public void setDeliveryMode(int value) throws JMSException {
        checkOpen();
        SendTerms.checkDeliveryMode(value);
        defaultMode = value;
    }

    @Override
    public int getDeliveryMode() throws JMSException {
        checkOpen();
        return defaultMode;
    }

    @Override
    public void setPriority(int value) throws JMSException {
        checkOpen();
        SendTerms.checkPriority(value);
        defaultPriority = value;
    }

    @Override
    public int getPriority() throws JMSException {
        checkOpen();
        return defaultPriority;
    }

    @Override
    public void setTimeToLive(long value) throws JMSException {
        checkOpen();
        defaultTimeToLive = value;
    }

    @Override
    public long getTimeToLive() throws JMSException {
        checkOpen();
        return defaultTimeToLive;
    }

    @Override
    public void setDeliveryDelay(long value) throws JMSException {
        checkOpen();
        deliveryDelay = value;
    }

    @Override
    public long getDeliveryDelay() throws JMSException {
        checkOpen();
        return deliveryDelay;
    }

    @Override
    public @Nullable Destination getDestination() throws JMSException {
        checkOpen();
        return destination;
    }

    @Override
    public @Nullable Queue getQueue() throws JMSException {
        return getDestination() instanceof Queue queue ? queue : null;
    }

    @Override
    public @Nullable Topic getTopic() throws JMSException {
        return getDestination() instanceof Topic topic ? topic : null;
    }

    @Override
    public void close() throws JMSException {
        if (!closed) {
            session.awaitSends("close a producer of its session");
            closed = true;
        }
    }

    @Override
    public void send(Message message) throws JMSException {
        send(message, defaultMode, defaultPriority, defaultTimeToLive);
    }

    @Override
    public void send(Message message, int deliveryMode, int priority, long timeToLive)
            throws JMSException {
        transmit(own(), message, terms(deliveryMode, priority, timeToLive), null);
    }

    @Override
    public void send(Destination to, Message message) throws JMSException {
        send(to, message, defaultMode, defaultPriority, defaultTimeToLive);
    }

    @Override
    public void send(
            Destination to, Message message, int deliveryMode, int priority, long timeToLive)
            throws JMSException {
        transmit(named(to), message, terms(deliveryMode, priority, timeToLive), null);
    }

    @Override
    public void send(Message message, CompletionListener listener) throws JMSException {
        send(message, defaultMode, defaultPriority, defaultTimeToLive, listener);
    }

    @Override
    public void send(
            Message message,
            int deliveryMode,
            int priority,
            long timeToLive,
            CompletionListener listener)
            throws JMSException {
        transmit(own(), message, terms(deliveryMode, priority, timeToLive), given(listener));
    }

    @Override
    public void send(Destination to, Message message, CompletionListener listener)
            throws JMSException {
        send(to, message, defaultMode, defaultPriority, defaultTimeToLive, listener);
    }

    @Override
    public void send(
            Destination to,
            Message message,
            int deliveryMode,
            int priority,
            long timeToLive,
            CompletionListener listener)
            throws JMSException {
        transmit(named(to), message, terms(deliveryMode, priority, timeToLive), given(listener));
    }

    @Override
    public void send(Queue to, Message message) throws JMSException {
        send(to, message, defaultMode, defaultPriority, defaultTimeToLive);
    }

    @Override
    public void send(Queue to, Message message, int deliveryMode, int priority, long timeToLive)
            throws JMSException {
        transmit(named(to), message, terms(deliveryMode, priority, timeToLive), null);
    }

    @Override
    public void publish(Message message) throws JMSException {
        send(message);
    }

    @Override
    public void publish(Message message, int deliveryMode, int priority, long timeToLive)
            throws JMSException {
        send(message, deliveryMode, priority, timeToLive);
    }

    @Override
    public void publish(Topic to, Message message) throws JMSException {
        send(to, message);
    }

    @Override
    public void publish(Topic to, Message message, int deliveryMode, int priority, long timeToLive)
            throws JMSException {
        send(to, message, deliveryMode, priority, timeToLive);
    }

    private MpregDestination own() throws JMSException {
        checkOpen();
        if (destination == null) {
            throw new UnsupportedOperationException(
                    "the producer has no destination; name one in each send");
        }
        return destination;
    }

    private MpregDestination named(@Nullable Destination to) throws JMSException {
        checkOpen();
        MpregDestination named = Destinations.of(to);
        if (destination != null) {
            throw new UnsupportedOperationException(
                    "the producer has a destination; create one without, to name it in each send");
        }
        return named;
    }

    private static CompletionListener given(@Nullable CompletionListener listener) {
        if (listener == null) {
            throw new IllegalArgumentException("the completion listener is null; give one");
        }
        return listener;
    }

    private SendTerms terms(int deliveryMode, int priority, long timeToLive) {
        return new SendTerms(
                session.scope.operations().nextId(),
                System.currentTimeMillis(),
                deliveryMode,
                priority,
                timeToLive,
                deliveryDelay);
    }

    private void transmit(
            MpregDestination to,
            Message message,
            SendTerms terms,
            @Nullable CompletionListener listener)
            throws JMSException {
        JmsErrors.run(() -> session.sender.send(to, message, terms, listener));
    }
}
