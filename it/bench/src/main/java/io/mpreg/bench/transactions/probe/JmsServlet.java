package io.mpreg.bench.transactions.probe;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.transaction.UserTransaction;

/** The loop with WildFly's Artemis, through its pooled in-VM XA connection factory. */
public class JmsServlet extends CostServlet {

    private static final long serialVersionUID = 1L;
    private static final long PATIENCE_MS = 30_000;

    @Resource(lookup = "java:/JmsXA")
    transient ConnectionFactory connections;

    @Resource(lookup = "java:/jms/cost")
    transient Queue queue;

    @Resource transient UserTransaction transaction;

    @Override
    protected void send(byte[] payload) {
        try (JMSContext jms = connections.createContext()) {
            jms.createProducer().setDeliveryMode(DeliveryMode.PERSISTENT).send(queue, payload);
        }
    }

    @Override
    protected void awaitArrival(long messages) {
        // A message is in its queue when the commit returns.
    }

    @Override
    protected long drain(long expected) throws Exception {
        long received = 0;
        transaction.begin();
        try (JMSContext jms = connections.createContext();
                JMSConsumer consumer = jms.createConsumer(queue)) {
            // A receive that does not wait can return nothing while the queue still has messages.
            while (received < expected && consumer.receive(PATIENCE_MS) != null) {
                received++;
            }
            while (consumer.receiveNoWait() != null) {
                received++;
            }
        } finally {
            transaction.commit();
        }
        return received;
    }
}
