package io.mpreg.jms.context;

import io.mpreg.jms.connection.MpregXaConnection;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.session.MpregXaSession;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.XAJMSContext;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * A context whose work belongs to the branches of distributed transactions.
 *
 * <p><b>Threads.</b> As its superclass; the XA resource is thread-safe.
 */
public final class MpregXaContext extends MpregContext implements XAJMSContext {

    private final MpregXaConnection connection;
    private @Nullable MpregXaSession xaSession;

    public MpregXaContext(MpregXaConnection connection) {
        super(connection, SESSION_TRANSACTED);
        this.connection = connection;
    }

    @Override
    synchronized MpregXaSession openSession() throws JMSException {
        if (xaSession == null) {
            xaSession = connection.createXASession();
        }
        return xaSession;
    }

    @Override
    public JMSContext getContext() {
        return this;
    }

    @Override
    public XAResource getXAResource() {
        return JmsErrors.callUnchecked(this::openSession).getXAResource();
    }
}
