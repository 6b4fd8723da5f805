package io.mpreg.bench.beans.app.broker;

import io.mpreg.bench.beans.app.ArrivedOrders;
import io.mpreg.bench.beans.app.ShopOrder;
import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The message-driven bean, which the receiver's descriptor declares for the queue. */
public class OrderListener implements MessageListener {

    @Override
    public void onMessage(Message message) {
        try {
            ArrivedOrders.add(
                    BrokerTransport.JSON.fromJson(message.getBody(String.class), ShopOrder.class));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
