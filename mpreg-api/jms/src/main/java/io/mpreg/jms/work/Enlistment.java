package io.mpreg.jms.work;

import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.jms.feed.Received;
import jakarta.jms.JMSException;

/**
 * A branch as its transaction's thread sees it. It takes work from any session until it is prepared
 * or rolled back, and refuses it afterwards.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface Enlistment {

    /** Adds a delivery, which the commit acknowledges. */
    void add(Received received) throws JMSException;

    /** Adds a send. */
    void add(DeferredOperation operation) throws JMSException;
}
