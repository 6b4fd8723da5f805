package io.mpreg.jms.connection;

import io.mpreg.jms.session.MpregSession.Domain;
import io.mpreg.jms.session.MpregXaSession;
import jakarta.jms.JMSException;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicSession;

/**
 * A connection that also creates XA sessions. Its other sessions are ordinary ones.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MpregXaConnection extends MpregConnection
        implements XAQueueConnection, XATopicConnection {

    public MpregXaConnection(OpenSessions sessions, Domain domain) {
        super(sessions, domain);
    }

    @Override
    public MpregXaSession createXASession() throws JMSException {
        return sessions.openXa(Domain.BOTH);
    }

    @Override
    public XAQueueSession createXAQueueSession() throws JMSException {
        return sessions.openXa(Domain.QUEUES);
    }

    @Override
    public XATopicSession createXATopicSession() throws JMSException {
        return sessions.openXa(Domain.TOPICS);
    }
}
