package io.mpreg.bench.adapter.table;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;

/** The message-driven bean. */
@JMSDestinationDefinition(
        name = "java:app/jms/driven",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "xxx.ejb.driven")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(
                    propertyName = "destinationLookup",
                    propertyValue = "java:app/jms/driven"),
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
