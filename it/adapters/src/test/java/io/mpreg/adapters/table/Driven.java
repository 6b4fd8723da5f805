package io.mpreg.adapters.table;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;

/**
 * The message-driven bean. Its queue comes from the server's configuration: when Open Liberty
 * redeploys an application with a {@code JMSDestinationDefinition}, the removal of that destination
 * may restart the application again, any number of times.
 */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(
                    propertyName = "destinationLookup",
                    propertyValue = "jms/xxx.ejb.driven"),
            @ActivationConfigProperty(
                    propertyName = "destinationType",
                    propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "maxConcurrency", propertyValue = "4")
        })
public class Driven implements MessageListener {

    @Inject Work work;

    @Override
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    public void onMessage(Message message) {
        try {
            work.run("xxx.ejb.driven", message.getBody(String.class));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
