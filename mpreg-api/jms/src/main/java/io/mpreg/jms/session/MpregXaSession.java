package io.mpreg.jms.session;

import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TopicSession;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XATopicSession;
import javax.transaction.xa.XAResource;

/**
 * A session whose work belongs to the branches of distributed transactions.
 *
 * <p><b>Threads.</b> One thread at a time, but for {@link #close} and the XA resource.
 */
public final class MpregXaSession extends MpregSession implements XAQueueSession, XATopicSession {

    private final XAResource resource;

    public MpregXaSession(SessionState state, Domain domain, XAResource resource) {
        super(state, domain);
        this.resource = resource;
    }

    @Override
    public XAResource getXAResource() {
        return resource;
    }

    @Override
    public Session getSession() {
        return this;
    }

    @Override
    public QueueSession getQueueSession() {
        return this;
    }

    @Override
    public TopicSession getTopicSession() {
        return this;
    }
}
