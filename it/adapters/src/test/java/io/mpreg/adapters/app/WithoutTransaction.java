package io.mpreg.adapters.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;

/** Has no transaction, and fails its first attempt. */
@TransactionManagement(TransactionManagementType.BEAN)
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "plain"),
            @ActivationConfigProperty(
                    propertyName = "destinationType",
                    propertyValue = "jakarta.jms.Queue")
        })
public class WithoutTransaction extends Reporter implements MessageListener {
    @Override
    void handle(Message message) throws Exception {
        report(message, "attempt " + attempt(message));
        if (attempt(message) == 1) {
            throw new IOException("asked to fail");
        }
    }
}
