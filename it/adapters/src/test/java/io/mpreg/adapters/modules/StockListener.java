package io.mpreg.adapters.modules;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The message-driven bean of the EJB module. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(
                    propertyName = "destinationLookup",
                    propertyValue = "jms/xxx.modules.driven"),
            @ActivationConfigProperty(
                    propertyName = "destinationType",
                    propertyValue = "jakarta.jms.Queue")
        })
public class StockListener implements MessageListener {

    @Inject Stock stock;

    @Override
    public void onMessage(Message message) {
        stock.report("bean");
    }
}
