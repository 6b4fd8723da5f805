package io.mpreg.bench.jms.probe;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

/**
 * A message-driven bean that reads a text. In a transaction, the message counts after the commit.
 */
public class CountingBean implements MessageListener {

    @Resource TransactionSynchronizationRegistry transactions;

    /** Does the bean's work for a message. */
    protected void handle(long number) {}

    @Override
    public void onMessage(Message message) {
        try {
            long number = message.getLongProperty(Backlog.NUMBER);
            if (message.getBody(String.class).isEmpty()) {
                throw new EJBException("message " + number + " has lost its text");
            }
            handle(number);
            if (transactions.getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
                Backlog.SHARED.handled(number);
            } else {
                transactions.registerInterposedSynchronization(new CountAtCommit(number));
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    private record CountAtCommit(long number) implements Synchronization {

        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
                Backlog.SHARED.handled(number);
            }
        }
    }
}
