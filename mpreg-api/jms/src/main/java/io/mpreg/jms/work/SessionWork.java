package io.mpreg.jms.work;

import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.jms.error.JmsErrors;
import io.mpreg.jms.feed.Acknowledger;
import io.mpreg.jms.link.ConnectionScope;
import jakarta.jms.JMSException;
import jakarta.jms.Session;

/**
 * The mode of a session, and the sends and deliveries that it has not finished.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface SessionWork extends Acknowledger {

    /** Returns the work of a session with one of the four modes of {@link Session}. */
    static SessionWork of(ConnectionScope scope, int mode) throws JMSException {
        checkMode(mode);
        return switch (mode) {
            case Session.SESSION_TRANSACTED -> new LocalTransaction(scope);
            case Session.CLIENT_ACKNOWLEDGE -> new ClientAcknowledgements();
            default -> new AutomaticAcknowledgements(mode);
        };
    }

    /** Refuses a number that is no mode. */
    static void checkMode(int mode) throws JMSException {
        if (mode < Session.SESSION_TRANSACTED || mode > Session.DUPS_OK_ACKNOWLEDGE) {
            throw JmsErrors.badRequest(
                    mode
                            + " is no session mode; use AUTO_ACKNOWLEDGE, CLIENT_ACKNOWLEDGE,"
                            + " DUPS_OK_ACKNOWLEDGE or SESSION_TRANSACTED");
        }
    }

    /** Returns the mode, as {@link Session#getAcknowledgeMode} does. */
    int mode() throws JMSException;

    /** Fails if the session can have no message listener. */
    default void checkListeners() throws JMSException {}

    /** Keeps a send for the commit. */
    default void defer(DeferredOperation operation) throws JMSException {
        throw notTransacted();
    }

    default void commit() throws JMSException {
        throw notTransacted();
    }

    default void rollback() throws JMSException {
        throw notTransacted();
    }

    /** Has all unacknowledged messages delivered again. */
    default void recover() throws JMSException {
        throw JmsErrors.illegalState("a transacted session cannot recover; roll back instead");
    }

    /** Ends the work of a session that hands out no more messages. */
    void close();

    private static JMSException notTransacted() {
        return JmsErrors.illegalState(
                "the session is not transacted; create it with SESSION_TRANSACTED");
    }
}
