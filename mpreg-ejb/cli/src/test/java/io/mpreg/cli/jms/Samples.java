package io.mpreg.cli.jms;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.Stateless;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Topic;
import java.io.Serializable;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** The classes of the applications that the tests pack. */
final class Samples {
    private Samples() {}

    static class Base implements MessageListener {
        @Override
        public void onMessage(Message message) {}
    }

    @MessageDriven(
            activationConfig =
                    @ActivationConfigProperty(
                            propertyName = "destinationLookup",
                            propertyValue = "jms/orders"))
    static class Billing extends Base {}

    @MessageDriven(name = "Mapped", mappedName = "jms/mapped")
    static class MappedBean extends Base {}

    @MessageDriven
    static class Bare extends Base {}

    @MessageDriven
    static class OfOtherInterface implements Runnable {
        @Override
        public void run() {}
    }

    @ResourceAdapter("wmq.jmsra.rar")
    @MessageDriven(mappedName = "jms/mainframe")
    static class OfOtherAdapter extends Base {}

    @ResourceAdapter("activemq-ra")
    @MessageDriven(
            activationConfig = {
                @ActivationConfigProperty(
                        propertyName = "destination",
                        propertyValue = "java:/jms/topic/news"),
                @ActivationConfigProperty(
                        propertyName = "destinationType",
                        propertyValue = "javax.jms.Topic"),
                @ActivationConfigProperty(propertyName = "clientID", propertyValue = "desk"),
                @ActivationConfigProperty(propertyName = "user", propertyValue = "guest"),
                @ActivationConfigProperty(propertyName = "consumerWindowSize", propertyValue = "0")
            })
    static class OfArtemis extends Base {}

    @Resource(name = "jms/onClass", type = Topic.class)
    @Stateless
    static class Sender {
        @Resource ConnectionFactory standard;

        @Resource(lookup = "jms/orders")
        Queue orders;

        @Resource(lookup = "jdbc/shop")
        Object database;

        @JMSConnectionFactory("jms/injected")
        JMSContext context;

        @Resource(name = "factory", lookup = "jms/queues")
        void setFactory(QueueConnectionFactory factory) {}

        @SuppressWarnings("BanJNDI") // It is read, and never run.
        Topic late() throws NamingException {
            return (Topic) new InitialContext().lookup("jms/late");
        }
    }

    static class ForWildFly {
        @Resource(mappedName = "java:/jms/queue/orders")
        Queue orders;

        @Resource(lookup = "java:/JmsXA")
        ConnectionFactory pooled;

        @Resource(lookup = "java:/ConnectionFactory")
        ConnectionFactory plain;

        @Resource(lookup = "java:comp/DefaultJMSConnectionFactory")
        ConnectionFactory standard;
    }

    @JMSDestinationDefinition(name = "java:/queue/hello", interfaceName = "jakarta.jms.Queue")
    static class OnlyForWildFly {
        @JMSConnectionFactory("java:/JmsXA")
        JMSContext context;
    }

    static class Unresolved {
        @Resource Queue nameless;

        @Resource(lookup = "java:global/jms/elsewhere")
        Destination elsewhere;

        @Resource(lookup = "${queue}")
        Queue variable;
    }

    @JMSDestinationDefinition(
            name = "java:app/jms/in",
            interfaceName = "jakarta.jms.Queue",
            destinationName = "inbox")
    @JMSDestinationDefinition(
            name = "java:app/jms/out",
            interfaceName = "jakarta.jms.Topic",
            destinationName = "outbox")
    @Stateless
    static class Destinations {}

    @JMSConnectionFactoryDefinition(
            name = "java:app/jms/factory",
            user = "guest",
            password = "secret",
            clientId = "a\"b\\${c}\n<d>",
            maxPoolSize = 7,
            properties = "connectors=in-vm")
    static class OwnFactory {}

    record Order(int number) implements Serializable {}

    static class Receiver {
        Order next(JMSContext context, Queue queue) {
            return context.createConsumer(queue).receiveBody(Order.class, 1000);
        }
    }

    static class TextReceiver {
        String next(JMSContext context, Queue queue) {
            return context.createConsumer(queue).receiveBody(String.class, 1000);
        }
    }
}
