package org.example.billing;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Topic;

/**
 * Charges the invoices of a queue, and publishes each payment in the same transaction. An expired
 * card rolls that back: nobody sees the payment, and the invoice comes again until the provider
 * makes it a dead letter.
 */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(
                    propertyName = "destinationLookup",
                    propertyValue = InvoicesResource.INVOICES),
            @ActivationConfigProperty(
                    propertyName = "destinationType",
                    propertyValue = "jakarta.jms.Queue")
        })
@JMSDestinationDefinition(
        name = Cashier.PAYMENTS,
        interfaceName = "jakarta.jms.Topic",
        destinationName = "payments")
public class Cashier implements MessageListener {

    static final String PAYMENTS = "java:app/jms/payments";

    @Inject JMSContext jms;

    @Resource(lookup = PAYMENTS)
    Topic payments;

    @Resource MessageDrivenContext transaction;

    @Inject Journal journal;

    @Override
    public void onMessage(Message message) {
        try {
            Invoice invoice = Invoice.of(message);
            int delivery = message.getIntProperty("JMSXDeliveryCount");
            jms.createProducer()
                    .setProperty("cents", invoice.cents())
                    .send(payments, invoice.body());
            if (invoice.cardExpired()) {
                transaction.setRollbackOnly();
                journal.add(Journal.Step.ROLLED_BACK, invoice, delivery);
            } else {
                journal.add(Journal.Step.PAID, invoice, delivery);
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
