package io.mpreg.adapters.app;

import jakarta.annotation.Resource;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.security.auth.x500.X500Principal;

/**
 * The steps that the test runs in the server, which know nothing of MPREG. {@code /steps?name=x}
 * calls the method {@code x} with a new queue, and answers with its result.
 */
@WebServlet("/steps")
public class Rules extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final long LONG = 30_000;

    @Inject transient JMSContext jms;
    @Inject transient Event<Queue> events;
    @Resource transient ConnectionFactory factory;
    @Resource transient UserTransaction transaction;

    @Resource(lookup = "java:app/jms/work")
    transient Queue work;

    @Resource(lookup = "java:app/jms/news")
    transient Topic news;

    @Resource(name = "jms/managed", mappedName = "java:/jms/managed")
    transient ConnectionFactory managed;

    private transient JMSContext kept;

    /** A class of the application. */
    public record Parcel(int weight) implements Serializable {}

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        try {
            Queue queue = jms.createQueue("q" + UUID.randomUUID());
            response.getWriter()
                    .print(
                            Rules.class
                                    .getMethod(request.getParameter("name"), Queue.class)
                                    .invoke(this, queue));
        } catch (ReflectiveOperationException | RuntimeException e) {
            e.printStackTrace(response.getWriter());
        }
    }

    @SuppressWarnings("BanJNDI") // the server's own names
    static ConnectionFactory factory(String name) throws NamingException {
        return InitialContext.doLookup("jms/" + name);
    }

    /** Waits for some messages, and adds those that are there beyond them. */
    private List<String> received(Queue queue, int expected) {
        List<String> all = new ArrayList<>();
        try (JMSContext own = factory.createContext()) {
            JMSConsumer consumer = own.createConsumer(queue);
            while (true) {
                String text =
                        all.size() < expected
                                ? consumer.receiveBody(String.class, LONG)
                                : consumer.receiveBodyNoWait(String.class);
                if (text == null) {
                    return all;
                }
                all.add(text);
            }
        }
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }

    private static String failure(Callable<?> step) {
        try {
            return "no failure: " + step.call();
        } catch (JMSException e) {
            return e.getClass().getSimpleName() + " " + e.getErrorCode();
        } catch (JMSRuntimeException e) {
            return e.getClass().getSimpleName() + " " + e.getErrorCode();
        } catch (Exception e) {
            return e.toString();
        }
    }

    public Object sendAtTheStart(Queue unused) {
        return received(jms.createQueue("started"), 1);
    }

    public Object sendsFollowTheTransaction(Queue queue) throws Exception {
        transaction.begin();
        jms.createProducer().send(queue, "rolled back");
        transaction.rollback();
        transaction.begin();
        jms.createProducer().send(queue, "1");
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(true, 0);
            session.createProducer(queue).send(session.createTextMessage("2"));
        }
        jms.createProducer().send(queue, "3");
        boolean early = jms.createBrowser(queue).getEnumeration().hasMoreElements();
        transaction.commit();
        return early + " " + received(queue, 0);
    }

    public Object keepAContext(Queue queue) {
        kept = factory.createContext();
        kept.createProducer().send(queue, "at once");
        return received(queue, 0);
    }

    public Object useTheKeptContext(Queue queue) throws Exception {
        transaction.begin();
        kept.createProducer().send(queue, "rolled back");
        transaction.rollback();
        transaction.begin();
        kept.createProducer().send(queue, "committed");
        transaction.commit();
        kept.close();
        return received(queue, 0);
    }

    public Object receiptsFollowTheTransaction(Queue queue) throws Exception {
        jms.createProducer().send(queue, "a");
        transaction.begin();
        List<String> first = received(queue, 1);
        transaction.rollback();
        transaction.begin();
        List<String> second = received(queue, 1);
        transaction.commit();
        return first + " " + second + " " + received(queue, 0);
    }

    public Object sendAfterTheTimeout(Queue queue) throws Exception {
        try (JMSContext own = factory.createContext()) {
            transaction.setTransactionTimeout(1);
            transaction.begin();
            transaction.setTransactionTimeout(0);
            own.createProducer().send(queue, "in time");
            while (transaction.getStatus() == Status.STATUS_ACTIVE) {
                Thread.sleep(20);
            }
            // One server has rolled back by now, the other has only marked the transaction.
            failure(() -> own.createProducer().send(queue, "late"));
            transaction.rollback();
        }
        return received(queue, 0);
    }

    public Object sendAfterSuccess(Queue queue) throws Exception {
        transaction.begin();
        jms.createProducer().send(queue, "within");
        events.fire(queue);
        transaction.commit();
        return received(queue, 2);
    }

    public Object factoryWithoutTransactions(Queue queue) throws Exception {
        transaction.begin();
        jms.createProducer().send(queue, "rolled back");
        try (JMSContext own = factory("immediate").createContext()) {
            own.createProducer().send(queue, "at once");
        }
        transaction.rollback();
        return received(queue, 0);
    }

    public Object loginOfTheServer(Queue queue) {
        try (JMSContext remote = managed.createContext()) {
            remote.createProducer().send(queue, "logged in");
        }
        return received(queue, 1);
    }

    public Object factoriesOfOneDomain(Queue queue) throws Exception {
        try (QueueConnection connection =
                ((QueueConnectionFactory) factory("queues")).createQueueConnection()) {
            QueueSession session = connection.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createSender(queue).send(session.createTextMessage("by queue"));
        }
        try (TopicConnection connection =
                ((TopicConnectionFactory) factory("topics")).createTopicConnection()) {
            TopicSession session = connection.createTopicSession(false, Session.AUTO_ACKNOWLEDGE);
            Topic topic = session.createTopic(queue.getQueueName());
            TopicSubscriber subscriber = session.createSubscriber(topic);
            connection.start();
            session.createPublisher(topic).publish(session.createTextMessage("by topic"));
            return received(queue, 1) + " " + subscriber.receive(LONG).getBody(String.class);
        }
    }

    public Object localTransaction(Queue queue) throws Exception {
        try (JMSContext own = factory("immediate").createContext(JMSContext.SESSION_TRANSACTED)) {
            own.createProducer().send(queue, "rolled back");
            own.rollback();
            own.createProducer().send(queue, "committed");
            own.commit();
        }
        return received(queue, 0);
    }

    public Object requestAndReply(Queue unused) {
        TemporaryQueue replies = jms.createTemporaryQueue();
        jms.createProducer().setJMSReplyTo(replies).send(work, "hello");
        return jms.createConsumer(replies).receiveBody(String.class, LONG);
    }

    public Object beanRollsBack(Queue queue) {
        jms.createProducer().setJMSReplyTo(queue).send(work, "roll back once");
        return received(queue, 1);
    }

    public Object beanThrows(Queue queue) {
        jms.createProducer().setJMSReplyTo(queue).send(work, "throw");
        return queue;
    }

    public Object beanWithTwoBranches(Queue queue) {
        jms.createProducer().setJMSReplyTo(queue).send(work, "two phases");
        return sorted(received(queue, 2));
    }

    public Object beanWithoutTransaction(Queue queue) {
        jms.createProducer().setJMSReplyTo(queue).send(jms.createQueue("plain"), "x");
        return received(queue, 2);
    }

    public Object beansRunAtOnce(Queue queue) {
        for (int i = 0; i < 4; i++) {
            jms.createProducer().setJMSReplyTo(queue).send(work, "meet");
        }
        return received(queue, 4);
    }

    public Object groupKeepsItsOrder(Queue queue) throws Exception {
        transaction.begin();
        for (String text : List.of("a", "roll back once", "b", "c", "d")) {
            jms.createProducer()
                    .setJMSReplyTo(queue)
                    .setProperty("JMSXGroupID", "g")
                    .send(work, text);
        }
        transaction.commit();
        return received(queue, 5);
    }

    public Object subscriptions(Queue queue) {
        jms.createProducer().setJMSReplyTo(queue).setProperty("level", 1).send(news, "low");
        jms.createProducer().setJMSReplyTo(queue).setProperty("level", 3).send(news, "high");
        return sorted(received(queue, 3));
    }

    public Object objectOfTheApplication(Queue queue) {
        jms.createProducer().setJMSReplyTo(queue).send(work, new Parcel(7));
        return received(queue, 1);
    }

    public Object objectThatTheFilterRefuses(Queue queue) {
        jms.createProducer().send(queue, new X500Principal("CN=x"));
        return failure(() -> jms.createConsumer(queue).receive(LONG).getBody(Serializable.class));
    }

    public Object wrongSelector(Queue queue) {
        return failure(() -> jms.createConsumer(queue, "level >"));
    }

    public Object unusualNames(Queue queue) throws JMSException {
        Queue odd = jms.createQueue(queue.getQueueName() + " $#");
        jms.createProducer().send(odd, "arrives");
        return received(odd, 1)
                + " "
                + failure(() -> jms.createProducer().send(jms.createQueue("x".repeat(5000)), "x"));
    }

    public Object deniedQueue(Queue unused) {
        return failure(() -> jms.createProducer().send(jms.createQueue("secret"), "x"));
    }

    public Object logins(Queue unused) {
        return failure(() -> factory.createConnection("admin", "unchecked"))
                + ", "
                + failure(() -> factory("remote").createConnection("admin", "wrong"));
    }
}
