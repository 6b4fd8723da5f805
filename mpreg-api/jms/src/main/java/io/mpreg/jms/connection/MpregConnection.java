package io.mpreg.jms.connection;

import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.session.MpregSession;
import io.mpreg.jms.session.MpregSession.Domain;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import org.jspecify.annotations.Nullable;

/**
 * A connection. It has the methods of both domains.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public class MpregConnection implements QueueConnection, TopicConnection {

    final OpenSessions sessions;
    private final Domain domain;

    public MpregConnection(OpenSessions sessions, Domain domain) {
        this.sessions = sessions;
        this.domain = domain;
    }

    @Override
    public MpregSession createSession(boolean transacted, int mode) throws JMSException {
        return session(transacted, mode, Domain.BOTH);
    }

    @Override
    public MpregSession createSession(int mode) throws JMSException {
        return session(mode == Session.SESSION_TRANSACTED, mode, Domain.BOTH);
    }

    @Override
    public MpregSession createSession() throws JMSException {
        return createSession(Session.AUTO_ACKNOWLEDGE);
    }

    @Override
    public QueueSession createQueueSession(boolean transacted, int mode) throws JMSException {
        return session(transacted, mode, Domain.QUEUES);
    }

    @Override
    public TopicSession createTopicSession(boolean transacted, int mode) throws JMSException {
        return session(transacted, mode, Domain.TOPICS);
    }

    /* Programs for application servers pass (false, 0), because the server ignores both. */
    private MpregSession session(boolean transacted, int mode, Domain of) throws JMSException {
        int plain = mode == Session.SESSION_TRANSACTED ? Session.AUTO_ACKNOWLEDGE : mode;
        return new MpregSession(sessions.open(transacted ? Session.SESSION_TRANSACTED : plain), of);
    }

    @Override
    public @Nullable String getClientID() throws JMSException {
        return sessions.clientId();
    }

    @Override
    public void setClientID(@Nullable String id) throws JMSException {
        JmsErrors.run(() -> sessions.identify(id));
    }

    @Override
    public ConnectionMetaData getMetaData() throws JMSException {
        sessions.checkOpen();
        return new ProviderMetaData();
    }

    @Override
    public @Nullable ExceptionListener getExceptionListener() throws JMSException {
        return sessions.reports().listener();
    }

    @Override
    public void setExceptionListener(@Nullable ExceptionListener listener) throws JMSException {
        sessions.reports().listener(listener);
    }

    @Override
    public void start() throws JMSException {
        sessions.start();
    }

    @Override
    public void stop() throws JMSException {
        sessions.stop();
    }

    @Override
    public void close() throws JMSException {
        JmsErrors.run(sessions::close);
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Destination from, String selector, ServerSessionPool pool, int messages)
            throws JMSException {
        throw withoutSessionPools(domain);
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Queue from, String selector, ServerSessionPool pool, int messages) throws JMSException {
        throw withoutSessionPools(domain);
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(
            Topic from, String selector, ServerSessionPool pool, int messages) throws JMSException {
        throw withoutSessionPools(domain);
    }

    @Override
    public ConnectionConsumer createSharedConnectionConsumer(
            Topic from, String name, String selector, ServerSessionPool pool, int messages)
            throws JMSException {
        throw withoutSessionPools(Domain.TOPICS);
    }

    @Override
    public ConnectionConsumer createDurableConnectionConsumer(
            Topic from, String name, String selector, ServerSessionPool pool, int messages)
            throws JMSException {
        throw withoutSessionPools(Domain.TOPICS);
    }

    @Override
    public ConnectionConsumer createSharedDurableConnectionConsumer(
            Topic from, String name, String selector, ServerSessionPool pool, int messages)
            throws JMSException {
        throw withoutSessionPools(Domain.TOPICS);
    }

    private JMSException withoutSessionPools(Domain needed) throws JMSException {
        sessions.checkOpen();
        domain.require(needed);
        return MpregSession.withoutSessionPools();
    }
}
