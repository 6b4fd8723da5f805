package io.mpreg.jms.adapter;

import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.Received;
import io.mpreg.jms.work.BranchWork;
import io.mpreg.jms.work.Enlistment;
import io.mpreg.jms.work.SessionWork;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.Optional;

/**
 * The mode of a session in a server. Each send and receipt joins the transaction that its thread
 * has at that moment, however old the session is. Without one the session's own mode applies.
 */
final class ServerWork implements SessionWork {

    private final SessionWork own;
    private final CurrentTransaction transaction;
    private final Branches branches;

    /** The way into the thread's transaction. */
    interface Branches {
        /** Returns the branch; empty if the factory is configured to join no transactions. */
        Optional<Enlistment> join() throws JMSException;
    }

    ServerWork(SessionWork own, CurrentTransaction transaction, Branches branches) {
        this.own = own;
        this.transaction = transaction;
        this.branches = branches;
    }

    private Optional<Enlistment> branch() throws JMSException {
        return transaction.exists() ? branches.join() : Optional.empty();
    }

    @Override
    public int mode() throws JMSException {
        return branch().isPresent() ? Session.SESSION_TRANSACTED : own.mode();
    }

    @Override
    public void awaitTurn() {
        own.awaitTurn();
    }

    @Override
    public void checkReady() throws JMSException {
        branch();
    }

    @Override
    public void checkListeners() throws JMSException {
        throw JmsErrors.illegalState(
                "a session of an application server has no message listeners; use a message-driven bean");
    }

    @Override
    public void handing(Received received) throws JMSException {
        Optional<Enlistment> branch = branch();
        if (branch.isPresent()) {
            branch.get().add(received);
        } else {
            own.handing(received);
        }
    }

    /* The session's own mode ignores a delivery that it was not handed. */
    @Override
    public void handed(Received received, boolean failed) {
        own.handed(received, failed);
    }

    @Override
    public void acknowledge() throws JMSException {
        own.acknowledge();
    }

    @Override
    public void defer(DeferredOperation operation) throws JMSException {
        Optional<Enlistment> branch = branch();
        if (branch.isPresent()) {
            branch.get().add(operation);
        } else {
            own.defer(operation);
        }
    }

    @Override
    public void commit() throws JMSException {
        local().commit();
    }

    @Override
    public void rollback() throws JMSException {
        local().rollback();
    }

    private SessionWork local() throws JMSException {
        if (branch().isPresent()) {
            throw BranchWork.managed();
        }
        if (own.mode() != Session.SESSION_TRANSACTED) {
            throw JmsErrors.illegalState(
                    "the session is not transacted; use a JTA transaction, or set the factory's"
                            + " localTransactions to true and create it with SESSION_TRANSACTED");
        }
        return own;
    }

    @Override
    public void recover() throws JMSException {
        if (branch().isPresent()) {
            throw JmsErrors.illegalState(
                    "a session in a transaction cannot recover; roll back instead");
        }
        own.recover();
    }

    @Override
    public void close() {
        own.close();
    }
}
