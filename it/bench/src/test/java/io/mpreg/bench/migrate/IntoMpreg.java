package io.mpreg.bench.migrate;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.queue.QueueMessage;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The relay from the old broker. */
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(
                        propertyName = "destinationLookup",
                        propertyValue = "jms/orders"))
public class IntoMpreg implements MessageListener {
    @Inject MpregClient mpreg;

    @Override
    public void onMessage(Message order) {
        try {
            QueueMessage copy =
                    QueueMessage.of(order.getBody(String.class))
                            .guarantee(Guarantee.EXACTLY_ONCE)
                            .dedupeId(order.getJMSMessageID())
                            .transactions(TransactionMode.IGNORE);
            mpreg.queues().send("orders", copy);
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
