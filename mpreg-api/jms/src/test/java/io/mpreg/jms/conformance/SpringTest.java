package io.mpreg.jms.conformance;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jms.InvalidSelectorException;
import org.springframework.jms.MessageFormatException;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.jms.listener.SimpleMessageListenerContainer;
import org.springframework.jms.listener.adapter.MessageListenerAdapter;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring's template and listener containers as clients, over the client protocol. */
class SpringTest {

    private static final long PATIENCE_S = 30;
    private static final RunningNode NODE = RunningNode.start();

    private final MpregConnectionFactory factory =
            new MpregConnectionFactory((user, password) -> NODE.remote("spring"));
    private final CachingConnectionFactory cached = new CachingConnectionFactory(factory);
    private final JmsTemplate template = template(cached);
    private final List<AbstractMessageListenerContainer> containers = new ArrayList<>();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    record Order(String item) implements Serializable {}

    /** A listener that knows nothing of messaging. */
    public static final class Shouting {
        public String handleMessage(String text) {
            return text + "!";
        }
    }

    @AfterEach
    void close() {
        containers.forEach(AbstractMessageListenerContainer::destroy);
        cached.destroy();
    }

    @AfterAll
    static void stop() {
        NODE.close();
    }

    private static JmsTemplate template(jakarta.jms.ConnectionFactory connections) {
        JmsTemplate template = new JmsTemplate(connections);
        template.setReceiveTimeout(SECONDS.toMillis(PATIENCE_S));
        return template;
    }

    private static DefaultMessageListenerContainer polling() {
        DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
        container.setReceiveTimeout(50);
        return container;
    }

    private void listen(AbstractMessageListenerContainer container, String name, Object listener) {
        container.setConnectionFactory(factory);
        container.setDestinationName(name);
        container.setupMessageListener(listener);
        container.setErrorHandler(failure -> heard.add(failure.getMessage()));
        containers.add(container);
        container.afterPropertiesSet();
        container.start();
    }

    private MessageListener recording() {
        return message -> {
            try {
                heard.add(message.getBody(String.class));
            } catch (JMSException e) {
                heard.add(e.toString());
            }
        };
    }

    private String next() throws InterruptedException {
        return heard.poll(PATIENCE_S, SECONDS);
    }

    @Test
    void theTemplateConvertsEachBodyWithAConnectionForEachCall() {
        JmsTemplate plain = template(factory.objectFilter(Order.class.getName()));
        List<Object> bodies = List.of("text", new byte[] {1}, Map.of("n", 1L), new Order("tea"));

        bodies.forEach(body -> plain.convertAndSend("bodies", body));

        bodies.forEach(body -> assertThat(plain.receiveAndConvert("bodies")).isEqualTo(body));
    }

    @Test
    void theTemplateSelectsAndBrowses() {
        for (int amount : new int[] {5, 50, 7}) {
            template.convertAndSend(
                    "amounts",
                    "of " + amount,
                    message -> {
                        message.setIntProperty("amount", amount);
                        return message;
                    });
        }

        assertThat(template.receiveSelectedAndConvert("amounts", "amount > 10")).isEqualTo("of 50");
        int left =
                template.browse(
                        "amounts",
                        (session, browser) -> Collections.list(browser.getEnumeration()).size());
        assertThat(left).isEqualTo(2);
    }

    @Test
    void refusalsBecomeSpringsExceptionsWithOurCodes() {
        template.convertAndSend("refused", new Order("tea"));

        assertThatThrownBy(() -> template.receiveSelected("refused", "amount >"))
                .isInstanceOf(InvalidSelectorException.class)
                .hasMessageContaining("MPREG-1422");
        assertThatThrownBy(() -> template.receiveAndConvert("refused"))
                .isInstanceOf(MessageFormatException.class)
                .hasMessageContaining("MPREG-2002");
    }

    @Test
    void aRequestGetsItsReplyThroughATemporaryQueue() throws JMSException {
        listen(
                new SimpleMessageListenerContainer(),
                "requests",
                new MessageListenerAdapter(new Shouting()));
        Message[] request = new Message[1];

        Message reply =
                template.sendAndReceive(
                        "requests", session -> request[0] = session.createTextMessage("hi"));

        assertThat(reply.getBody(String.class)).isEqualTo("hi!");
        assertThat(reply.getJMSCorrelationID()).isEqualTo(request[0].getJMSMessageID());
    }

    @Test
    void aTransactionSendsAllOrNothing() {
        TransactionTemplate transactions =
                new TransactionTemplate(new JmsTransactionManager(cached));

        transactions.executeWithoutResult(
                status -> {
                    template.convertAndSend("atomic", "lost");
                    status.setRollbackOnly();
                });
        transactions.executeWithoutResult(status -> template.convertAndSend("atomic", "kept"));

        assertThat(template.receiveAndConvert("atomic")).isEqualTo("kept");
    }

    @Test
    void aTransactedListenerThatFailsGetsItsMessageAgainAndSendsOnce() throws InterruptedException {
        DefaultMessageListenerContainer container = polling();
        container.setSessionTransacted(true);
        SessionAwareMessageListener<TextMessage> listener =
                (message, session) -> {
                    String text = "attempt " + message.getIntProperty("JMSXDeliveryCount");
                    send(session, "done", text);
                    if (!message.getJMSRedelivered()) {
                        throw new IllegalStateException("failed");
                    }
                };
        listen(container, "work", listener);

        template.convertAndSend("work", "job");

        assertThat(next()).isEqualTo("failed");
        assertThat(template.receiveAndConvert("done")).isEqualTo("attempt 2");
    }

    private static void send(Session session, String queue, String text) throws JMSException {
        try (var producer = session.createProducer(session.createQueue(queue))) {
            producer.send(session.createTextMessage(text));
        }
    }

    @Test
    void concurrentConsumersGetEachMessageOnce() throws InterruptedException {
        DefaultMessageListenerContainer container = polling();
        container.setConcurrency("3-3");
        listen(container, "shared", recording());
        List<String> sent = IntStream.range(0, 60).mapToObj(Integer::toString).toList();

        sent.forEach(text -> template.convertAndSend("shared", text));

        List<String> received = new ArrayList<>();
        while (received.size() < sent.size()) {
            String text = next();
            assertThat(text).isNotNull();
            received.add(text);
        }
        assertThat(received).containsExactlyInAnyOrderElementsOf(sent);
    }

    @Test
    void aDurableSubscriberGetsWhatWasPublishedWhileItWasAway() throws InterruptedException {
        DefaultMessageListenerContainer first = durable();
        await().pollInterval(Duration.ofMillis(5)).until(first::isRegisteredWithDestination);
        first.destroy();

        template.setPubSubDomain(true);
        template.convertAndSend("prices", "17");
        durable();

        assertThat(next()).isEqualTo("17");
    }

    private DefaultMessageListenerContainer durable() {
        DefaultMessageListenerContainer container = polling();
        container.setClientId("shop 1");
        container.setSubscriptionDurable(true);
        container.setSubscriptionName("prices for $");
        listen(container, "prices", recording());
        return container;
    }
}
