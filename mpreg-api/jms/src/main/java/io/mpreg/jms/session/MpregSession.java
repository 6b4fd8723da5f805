package io.mpreg.jms.session;

import io.mpreg.jms.destination.Destinations;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.Feed;
import io.mpreg.jms.message.MpregBytesMessage;
import io.mpreg.jms.message.MpregMapMessage;
import io.mpreg.jms.message.MpregMessage;
import io.mpreg.jms.message.MpregObjectMessage;
import io.mpreg.jms.message.MpregStreamMessage;
import io.mpreg.jms.message.MpregTextMessage;
import io.mpreg.jms.source.Source;
import jakarta.jms.BytesMessage;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSender;
import jakarta.jms.QueueSession;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * A session. It has the methods of both domains, and refuses those of the other if it was created
 * for one.
 *
 * <p><b>Threads.</b> One thread at a time, but for {@link #close}.
 */
public class MpregSession implements QueueSession, TopicSession {

    private final SessionState state;
    private final Domain domain;

    public MpregSession(SessionState state, Domain domain) {
        this.state = state;
        this.domain = domain;
    }

    /** The kinds of destinations that a connection or a session was created for. */
    public enum Domain {
        BOTH,
        QUEUES,
        TOPICS;

        /** Refuses a method of the other domain. */
        public void require(Domain needed) throws JMSException {
            if (this != BOTH && this != needed) {
                throw JmsErrors.illegalState(
                        "the method is not for "
                                + (this == QUEUES ? "queues" : "topics")
                                + "; use createConnection and createSession");
            }
        }
    }

    private void check(Domain needed) throws JMSException {
        state.checkOpen();
        domain.require(needed);
    }

    @Override
    public BytesMessage createBytesMessage() throws JMSException {
        state.checkOpen();
        return new MpregBytesMessage();
    }

    @Override
    public MapMessage createMapMessage() throws JMSException {
        state.checkOpen();
        return new MpregMapMessage();
    }

    @Override
    public Message createMessage() throws JMSException {
        state.checkOpen();
        return new MpregMessage();
    }

    @Override
    public ObjectMessage createObjectMessage() throws JMSException {
        state.checkOpen();
        return new MpregObjectMessage(state.scope.options().objectFilter());
    }

    @Override
    public ObjectMessage createObjectMessage(@Nullable Serializable object) throws JMSException {
        ObjectMessage message = createObjectMessage();
        message.setObject(object);
        return message;
    }

    @Override
    public StreamMessage createStreamMessage() throws JMSException {
        state.checkOpen();
        return new MpregStreamMessage();
    }

    @Override
    public TextMessage createTextMessage() throws JMSException {
        state.checkOpen();
        return new MpregTextMessage();
    }

    @Override
    public TextMessage createTextMessage(@Nullable String text) throws JMSException {
        TextMessage message = createTextMessage();
        message.setText(text);
        return message;
    }

    @Override
    public boolean getTransacted() throws JMSException {
        return getAcknowledgeMode() == SESSION_TRANSACTED;
    }

    @Override
    public int getAcknowledgeMode() throws JMSException {
        state.checkOpen();
        return state.work.mode();
    }

    @Override
    public void commit() throws JMSException {
        state.checkOpen();
        state.awaitSends("commit its session");
        state.work.commit();
    }

    @Override
    public void rollback() throws JMSException {
        state.checkOpen();
        state.awaitSends("roll its session back");
        state.work.rollback();
    }

    @Override
    public void recover() throws JMSException {
        state.checkOpen();
        state.work.recover();
    }

    /** Acknowledges all messages that the application has got, if the mode asks it to. */
    public void acknowledge() throws JMSException {
        state.checkOpen();
        state.work.acknowledge();
    }

    @Override
    public void close() throws JMSException {
        JmsErrors.run(state::close);
    }

    @Override
    public @Nullable MessageListener getMessageListener() throws JMSException {
        state.checkOpen();
        return null;
    }

    @Override
    public void setMessageListener(@Nullable MessageListener listener) throws JMSException {
        state.checkOpen();
        // A pool clears the listener of each session that it gets back.
        if (listener != null) {
            throw withoutSessionPools();
        }
    }

    @Override
    public void run() {
        throw JmsErrors.unchecked(withoutSessionPools());
    }

    /** Returns the refusal of the specification's optional facilities for application servers. */
    public static JMSException withoutSessionPools() {
        return JmsErrors.badRequest(
                "connection consumers and listeners of sessions are not supported; set the"
                        + " listener on a consumer");
    }

    @Override
    public MessageProducer createProducer(@Nullable Destination to) throws JMSException {
        return producer(to);
    }

    @Override
    public QueueSender createSender(@Nullable Queue to) throws JMSException {
        return producer(to);
    }

    @Override
    public TopicPublisher createPublisher(@Nullable Topic to) throws JMSException {
        return producer(to);
    }

    private MpregMessageProducer producer(@Nullable Destination to) throws JMSException {
        state.checkOpen();
        return new MpregMessageProducer(state, to == null ? null : Destinations.of(to));
    }

    @Override
    public MpregMessageConsumer createConsumer(Destination from) throws JMSException {
        return createConsumer(from, null, false);
    }

    @Override
    public MpregMessageConsumer createConsumer(Destination from, @Nullable String selector)
            throws JMSException {
        return createConsumer(from, selector, false);
    }

    @Override
    public MpregMessageConsumer createConsumer(
            Destination from, @Nullable String selector, boolean noLocal) throws JMSException {
        state.checkOpen();
        return consumer(
                from, selector, noLocal, (queue, text) -> state.sources.of(queue, text, noLocal));
    }

    @Override
    public QueueReceiver createReceiver(Queue from) throws JMSException {
        return createConsumer(from);
    }

    @Override
    public QueueReceiver createReceiver(Queue from, @Nullable String selector) throws JMSException {
        return createConsumer(from, selector);
    }

    @Override
    public TopicSubscriber createSubscriber(Topic from) throws JMSException {
        return createConsumer(from);
    }

    @Override
    public TopicSubscriber createSubscriber(Topic from, @Nullable String selector, boolean noLocal)
            throws JMSException {
        return createConsumer(from, selector, noLocal);
    }

    @Override
    public TopicSubscriber createDurableSubscriber(Topic from, String name) throws JMSException {
        return createDurableConsumer(from, name);
    }

    @Override
    public TopicSubscriber createDurableSubscriber(
            Topic from, String name, @Nullable String selector, boolean noLocal)
            throws JMSException {
        return createDurableConsumer(from, name, selector, noLocal);
    }

    @Override
    public MpregMessageConsumer createDurableConsumer(Topic from, String name) throws JMSException {
        return createDurableConsumer(from, name, null, false);
    }

    @Override
    public MpregMessageConsumer createDurableConsumer(
            Topic from, String name, @Nullable String selector, boolean noLocal)
            throws JMSException {
        check(Domain.TOPICS);
        return consumer(
                from,
                selector,
                noLocal,
                (topic, text) -> state.sources.durable(topic, name, text, noLocal));
    }

    @Override
    public MpregMessageConsumer createSharedConsumer(Topic from, String name) throws JMSException {
        return createSharedConsumer(from, name, null);
    }

    @Override
    public MpregMessageConsumer createSharedConsumer(
            Topic from, String name, @Nullable String selector) throws JMSException {
        check(Domain.TOPICS);
        return consumer(
                from,
                selector,
                false,
                (topic, text) -> state.sources.shared(topic, name, text, false));
    }

    @Override
    public MpregMessageConsumer createSharedDurableConsumer(Topic from, String name)
            throws JMSException {
        return createSharedDurableConsumer(from, name, null);
    }

    @Override
    public MpregMessageConsumer createSharedDurableConsumer(
            Topic from, String name, @Nullable String selector) throws JMSException {
        check(Domain.TOPICS);
        return consumer(
                from,
                selector,
                false,
                (topic, text) -> state.sources.shared(topic, name, text, true));
    }

    private MpregMessageConsumer consumer(
            Destination from, @Nullable String selector, boolean noLocal, SourceChoice choice)
            throws JMSException {
        MpregDestination destination = Destinations.of(from);
        String text = textOf(selector);
        Feed feed =
                JmsErrors.call(() -> state.inbox.open(choice.of(destination, text), destination));
        return new MpregMessageConsumer(state, feed, destination, text, noLocal);
    }

    private static String textOf(@Nullable String selector) {
        return selector == null || selector.isBlank() ? "" : selector;
    }

    private interface SourceChoice {
        Source of(MpregDestination destination, String selector) throws JMSException;
    }

    @Override
    public void unsubscribe(String name) throws JMSException {
        check(Domain.TOPICS);
        JmsErrors.run(() -> state.sources.unsubscribe(name));
    }

    @Override
    public QueueBrowser createBrowser(Queue queue) throws JMSException {
        return createBrowser(queue, null);
    }

    @Override
    public QueueBrowser createBrowser(Queue queue, @Nullable String selector) throws JMSException {
        check(Domain.QUEUES);
        return JmsErrors.call(() -> MpregQueueBrowser.open(state, queue, textOf(selector)));
    }

    @Override
    public Queue createQueue(String name) throws JMSException {
        check(Domain.QUEUES);
        return Destinations.queue(name);
    }

    @Override
    public Topic createTopic(String name) throws JMSException {
        check(Domain.TOPICS);
        return Destinations.topic(name);
    }

    @Override
    public TemporaryQueue createTemporaryQueue() throws JMSException {
        check(Domain.QUEUES);
        return JmsErrors.call(state.sources.temporaries()::createQueue);
    }

    @Override
    public TemporaryTopic createTemporaryTopic() throws JMSException {
        check(Domain.TOPICS);
        return state.sources.temporaries().createTopic();
    }
}
