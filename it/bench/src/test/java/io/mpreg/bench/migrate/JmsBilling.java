package io.mpreg.bench.migrate;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Topic;

/** The service on Jakarta Messaging. */
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(
                        propertyName = "destinationLookup",
                        propertyValue = "jms/orders"))
public class JmsBilling implements MessageListener {
    @Inject Invoices invoices;
    @Inject JMSContext jms;

    @Resource(lookup = "jms/billed")
    Topic billed;

    @Override
    public void onMessage(Message order) {
        try {
            jms.createProducer().send(billed, invoices.write(order.getBody(String.class)));
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
