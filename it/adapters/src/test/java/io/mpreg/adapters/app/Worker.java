package io.mpreg.adapters.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.ObjectMessage;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;

/** Reports, and then does what the message says. */
@JMSDestinationDefinition(
        name = "java:app/jms/work",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "work")
@MessageDriven(
        activationConfig =
                @ActivationConfigProperty(
                        propertyName = "destinationLookup",
                        propertyValue = "java:app/jms/work"))
public class Worker extends Reporter implements MessageListener {
    private static final CyclicBarrier FOUR = new CyclicBarrier(4);
    private static final Set<String> BUSY_GROUPS = ConcurrentHashMap.newKeySet();

    @Override
    void handle(Message message) throws Exception {
        if (message instanceof ObjectMessage object) {
            report(message, String.valueOf(object.getObject()));
            return;
        }
        String text = message.getBody(String.class);
        report(message, text + " " + attempt(message) + (message.getJMSRedelivered() ? "*" : ""));
        switch (text) {
            case "roll back once" -> {
                if (attempt(message) == 1) {
                    container.setRollbackOnly();
                }
            }
            case "throw" -> throw new IOException("asked to fail");
            case "meet" -> FOUR.await(30, TimeUnit.SECONDS);
            case "two phases" -> {
                try (JMSContext remote = Rules.factory("remote").createContext()) {
                    remote.createProducer().send(message.getJMSReplyTo(), text + " remote");
                }
                if (attempt(message) == 1) {
                    container.setRollbackOnly();
                }
            }
            default -> workInGroup(message);
        }
    }

    private static void workInGroup(Message message) throws Exception {
        String group = message.getStringProperty("JMSXGroupID");
        if (group != null) {
            if (!BUSY_GROUPS.add(group)) {
                throw new IOException("two calls for the group " + group);
            }
            Thread.sleep(5);
            BUSY_GROUPS.remove(group);
        }
    }
}
