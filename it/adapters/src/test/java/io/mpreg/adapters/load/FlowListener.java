package io.mpreg.adapters.load;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The message-driven bean among the receivers. */
@JMSDestinationDefinition(
        name = "java:app/jms/load",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "load.bean")
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(
                        propertyName = "destinationLookup",
                        propertyValue = "java:app/jms/load"))
public class FlowListener implements MessageListener {

    @Inject Flows flows;

    @Override
    public void onMessage(Message message) {
        try {
            flows.all().get("bean").received(Integer.parseInt(message.getBody(String.class)));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
