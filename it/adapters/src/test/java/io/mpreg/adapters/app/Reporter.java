package io.mpreg.adapters.app;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The part that all beans have. Each reports to the queue that a message names. */
public abstract class Reporter implements MessageListener {
    @Inject JMSContext jms;
    @Resource MessageDrivenContext container;

    @Override
    public void onMessage(Message message) {
        try {
            handle(message);
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }

    void handle(Message message) throws Exception {
        report(message, message.getBody(String.class));
    }

    void report(Message message, String text) throws JMSException {
        jms.createProducer().send(message.getJMSReplyTo(), text);
    }

    static int attempt(Message message) throws JMSException {
        return message.getIntProperty("JMSXDeliveryCount");
    }
}
