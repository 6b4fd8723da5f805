package org.example.billing;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Subscribes to the payments, with a selector for those of 1,000 euros and more. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(
                    propertyName = "destinationLookup",
                    propertyValue = Cashier.PAYMENTS),
            @ActivationConfigProperty(
                    propertyName = "destinationType",
                    propertyValue = "jakarta.jms.Topic"),
            @ActivationConfigProperty(
                    propertyName = "messageSelector",
                    propertyValue = "cents >= 100000")
        })
public class Reviewer implements MessageListener {

    @Inject Journal journal;

    @Override
    public void onMessage(Message message) {
        try {
            journal.add(
                    Journal.Step.REVIEWED,
                    Invoice.of(message),
                    message.getIntProperty("JMSXDeliveryCount"));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
