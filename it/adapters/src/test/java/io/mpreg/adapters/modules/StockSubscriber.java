package io.mpreg.adapters.modules;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** A bean whose durable subscription does not exist before the first start. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(
                    propertyName = "destinationLookup",
                    propertyValue = "jms/xxx.modules.news"),
            @ActivationConfigProperty(
                    propertyName = "destinationType",
                    propertyValue = "jakarta.jms.Topic"),
            @ActivationConfigProperty(
                    propertyName = "subscriptionDurability",
                    propertyValue = "Durable")
        })
public class StockSubscriber implements MessageListener {

    @Inject Stock stock;

    @Override
    public void onMessage(Message message) {
        stock.report("subscriber");
    }
}
