package io.mpreg.jms.work;

import io.mpreg.api.MpregException;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.Received;
import io.mpreg.jms.link.ConnectionScope;
import jakarta.jms.JMSException;
import jakarta.jms.Session;

/** The mode of a transacted session. */
final class LocalTransaction implements SessionWork {

    private final ConnectionScope scope;

    // Guarded by this.
    private PendingWork work = new PendingWork();
    private boolean closed;

    LocalTransaction(ConnectionScope scope) {
        this.scope = scope;
    }

    @Override
    public int mode() {
        return Session.SESSION_TRANSACTED;
    }

    @Override
    public synchronized void handing(Received received) {
        work.add(received);
    }

    @Override
    public synchronized void defer(DeferredOperation operation) throws JMSException {
        open().add(operation);
    }

    @Override
    public synchronized void acknowledge() throws JMSException {
        if (closed) {
            throw ClientAcknowledgements.closed();
        }
    }

    @Override
    public void commit() throws JMSException {
        try {
            finish().commit(scope);
        } catch (MpregException e) {
            if (TransactionClient.isRolledBack(e)) {
                throw JmsErrors.rolledBack("the transaction was rolled back: " + e.getMessage(), e);
            }
            throw JmsErrors.of(
                    MpregException.of(
                            e.code(),
                            "the outcome of the commit is unknown; all of it or nothing takes"
                                    + " effect, and its received messages come again if nothing"
                                    + " does: "
                                    + e.getMessage(),
                            e.details(),
                            e));
        }
    }

    @Override
    public void rollback() throws JMSException {
        finish().rollBack("the transaction was rolled back");
    }

    /* A commit that races with the close must not find an empty transaction, and succeed. */
    private synchronized PendingWork open() throws JMSException {
        if (closed) {
            throw JmsErrors.illegalState(
                    "the session was closed, which has rolled its transaction back; create another");
        }
        return work;
    }

    private synchronized PendingWork finish() throws JMSException {
        PendingWork finished = open();
        work = new PendingWork();
        return finished;
    }

    @Override
    public void close() {
        PendingWork last;
        synchronized (this) {
            closed = true;
            last = work;
            work = new PendingWork();
        }
        last.rollBack("the session was closed without a commit");
    }
}
