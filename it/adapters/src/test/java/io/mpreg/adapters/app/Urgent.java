package io.mpreg.adapters.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Subscribes while it runs, with a selector. */
@JMSDestinationDefinition(
        name = "java:app/jms/news",
        interfaceName = "jakarta.jms.Topic",
        destinationName = "news")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(
                    propertyName = "destinationLookup",
                    propertyValue = "java:app/jms/news"),
            @ActivationConfigProperty(propertyName = "messageSelector", propertyValue = "level > 2")
        })
public class Urgent extends Reporter implements MessageListener {
    @Override
    void handle(Message message) throws JMSException {
        report(message, "urgent " + message.getBody(String.class));
    }
}
