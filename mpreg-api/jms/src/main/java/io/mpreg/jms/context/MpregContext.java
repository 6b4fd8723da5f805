package io.mpreg.jms.context;

import io.mpreg.jms.connection.MpregConnection;
import io.mpreg.jms.error.JmsCall;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.session.MpregMessageConsumer;
import io.mpreg.jms.session.MpregSession;
import io.mpreg.jms.work.SessionWork;
import jakarta.jms.BytesMessage;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.io.Serializable;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A context: one session, on a connection that it may share with other contexts.
 *
 * <p><b>Threads.</b> One thread at a time, but for the methods of the connection and {@link
 * #close}.
 */
public class MpregContext implements JMSContext {

    private final MpregConnection connection;

    /** The number of open contexts of the connection. */
    private final AtomicInteger users;

    private final int mode;
    private volatile boolean autoStart = true;

    // Guarded by this. The session is created late, because a client id must be set before.
    private @Nullable MpregSession session;
    private boolean closed;

    /** Creates the first context of a connection, which ends with the last one. */
    public MpregContext(MpregConnection connection, int mode) {
        this(connection, new AtomicInteger(1), mode);
    }

    private MpregContext(MpregConnection connection, AtomicInteger users, int mode) {
        this.connection = connection;
        this.users = users;
        this.mode = mode;
    }

    MpregSession openSession() throws JMSException {
        return connection.createSession(mode);
    }

    private synchronized MpregConnection connection() throws JMSException {
        if (closed) {
            throw JmsErrors.illegalState("the context is closed; create another");
        }
        return connection;
    }

    final synchronized MpregSession session() throws JMSException {
        connection();
        if (session == null) {
            session = openSession();
        }
        return session;
    }

    private synchronized MpregContext sibling(int otherMode) throws JMSException {
        SessionWork.checkMode(otherMode);
        MpregContext other = new MpregContext(connection(), users, otherMode);
        users.incrementAndGet();
        return other;
    }

    @Override
    public JMSContext createContext(int sessionMode) {
        return JmsErrors.callUnchecked(() -> sibling(sessionMode));
    }

    @Override
    public JMSProducer createProducer() {
        return JmsErrors.callUnchecked(() -> new ContextProducer(session()));
    }

    @Override
    public @Nullable String getClientID() {
        return NullableCall.unchecked(() -> connection().getClientID());
    }

    @Override
    public void setClientID(String id) {
        JmsErrors.runUnchecked(() -> connection().setClientID(id));
    }

    @Override
    public ConnectionMetaData getMetaData() {
        return JmsErrors.callUnchecked(() -> connection().getMetaData());
    }

    @Override
    public @Nullable ExceptionListener getExceptionListener() {
        return NullableCall.unchecked(() -> connection().getExceptionListener());
    }

    @Override
    public void setExceptionListener(@Nullable ExceptionListener listener) {
        JmsErrors.runUnchecked(() -> connection().setExceptionListener(listener));
    }

    @Override
    public void start() {
        JmsErrors.runUnchecked(() -> connection().start());
    }

    @Override
    public void stop() {
        JmsErrors.runUnchecked(() -> connection().stop());
    }

    @Override
    public void setAutoStart(boolean value) {
        JmsErrors.runUnchecked(this::connection);
        autoStart = value;
    }

    @Override
    public boolean getAutoStart() {
        JmsErrors.runUnchecked(this::connection);
        return autoStart;
    }

    @Override
    public void close() {
        JmsErrors.runUnchecked(this::end);
    }

    /* The context stays open while the session closes, because its listeners may still use it. */
    private void end() throws JMSException {
        MpregSession used;
        synchronized (this) {
            used = session;
        }
        if (used != null) {
            used.close();
        }
        boolean last;
        synchronized (this) {
            last = !closed && users.decrementAndGet() == 0;
            closed = true;
        }
        if (last) {
            connection.close();
        }
    }

    @Override
    public BytesMessage createBytesMessage() {
        return JmsErrors.callUnchecked(() -> session().createBytesMessage());
    }

    @Override
    public MapMessage createMapMessage() {
        return JmsErrors.callUnchecked(() -> session().createMapMessage());
    }

    @Override
    public Message createMessage() {
        return JmsErrors.callUnchecked(() -> session().createMessage());
    }

    @Override
    public ObjectMessage createObjectMessage() {
        return JmsErrors.callUnchecked(() -> session().createObjectMessage());
    }

    @Override
    public StreamMessage createStreamMessage() {
        return JmsErrors.callUnchecked(() -> session().createStreamMessage());
    }

    @Override
    public TextMessage createTextMessage() {
        return JmsErrors.callUnchecked(() -> session().createTextMessage());
    }

    @Override
    public ObjectMessage createObjectMessage(@Nullable Serializable object) {
        return JmsErrors.callUnchecked(() -> session().createObjectMessage(object));
    }

    @Override
    public TextMessage createTextMessage(@Nullable String text) {
        return JmsErrors.callUnchecked(() -> session().createTextMessage(text));
    }

    @Override
    public boolean getTransacted() {
        return getSessionMode() == SESSION_TRANSACTED;
    }

    @Override
    public int getSessionMode() {
        JmsErrors.runUnchecked(this::connection);
        return mode;
    }

    @Override
    public void commit() {
        JmsErrors.runUnchecked(() -> session().commit());
    }

    @Override
    public void rollback() {
        JmsErrors.runUnchecked(() -> session().rollback());
    }

    @Override
    public void recover() {
        JmsErrors.runUnchecked(() -> session().recover());
    }

    @Override
    public void acknowledge() {
        JmsErrors.runUnchecked(() -> session().acknowledge());
    }

    @Override
    public JMSConsumer createConsumer(Destination from) {
        return consumer(() -> session().createConsumer(from));
    }

    @Override
    public JMSConsumer createConsumer(Destination from, @Nullable String selector) {
        return consumer(() -> session().createConsumer(from, selector));
    }

    @Override
    public JMSConsumer createConsumer(
            Destination from, @Nullable String selector, boolean noLocal) {
        return consumer(() -> session().createConsumer(from, selector, noLocal));
    }

    @Override
    public JMSConsumer createDurableConsumer(Topic from, String name) {
        return consumer(() -> session().createDurableConsumer(from, name));
    }

    @Override
    public JMSConsumer createDurableConsumer(
            Topic from, String name, @Nullable String selector, boolean noLocal) {
        return consumer(() -> session().createDurableConsumer(from, name, selector, noLocal));
    }

    @Override
    public JMSConsumer createSharedConsumer(Topic from, String name) {
        return consumer(() -> session().createSharedConsumer(from, name));
    }

    @Override
    public JMSConsumer createSharedConsumer(Topic from, String name, @Nullable String selector) {
        return consumer(() -> session().createSharedConsumer(from, name, selector));
    }

    @Override
    public JMSConsumer createSharedDurableConsumer(Topic from, String name) {
        return consumer(() -> session().createSharedDurableConsumer(from, name));
    }

    @Override
    public JMSConsumer createSharedDurableConsumer(
            Topic from, String name, @Nullable String selector) {
        return consumer(() -> session().createSharedDurableConsumer(from, name, selector));
    }

    private JMSConsumer consumer(JmsCall<MpregMessageConsumer> creation) {
        JMSConsumer consumer = new ContextConsumer(JmsErrors.callUnchecked(creation));
        if (autoStart) {
            start();
        }
        return consumer;
    }

    @Override
    public Queue createQueue(String name) {
        return JmsErrors.callUnchecked(() -> session().createQueue(name));
    }

    @Override
    public Topic createTopic(String name) {
        return JmsErrors.callUnchecked(() -> session().createTopic(name));
    }

    @Override
    public QueueBrowser createBrowser(Queue queue) {
        return JmsErrors.callUnchecked(() -> session().createBrowser(queue));
    }

    @Override
    public QueueBrowser createBrowser(Queue queue, @Nullable String selector) {
        return JmsErrors.callUnchecked(() -> session().createBrowser(queue, selector));
    }

    @Override
    public TemporaryQueue createTemporaryQueue() {
        return JmsErrors.callUnchecked(() -> session().createTemporaryQueue());
    }

    @Override
    public TemporaryTopic createTemporaryTopic() {
        return JmsErrors.callUnchecked(() -> session().createTemporaryTopic());
    }

    @Override
    public void unsubscribe(String name) {
        JmsErrors.runUnchecked(() -> session().unsubscribe(name));
    }
}
