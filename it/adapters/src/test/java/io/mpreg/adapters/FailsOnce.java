package io.mpreg.adapters;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The bean of an application of edition 0.3. It rolls back the first delivery of each message. */
@JMSDestinationDefinition(
        name = "java:app/jms/older",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "older")
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(
                        propertyName = "destinationLookup",
                        propertyValue = "java:app/jms/older"))
public class FailsOnce implements MessageListener {

    @Override
    public void onMessage(Message message) {
        try {
            if (!message.getJMSRedelivered()) {
                throw new EJBException("the first delivery fails");
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
