package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.spi.Identity;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.jms.ClientSource;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import io.mpreg.jms.destination.MpregTopic;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.TemporaryTopic;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class PermissionTest extends ProviderCase {

    @Override
    RunningNode newNode() {
        return RunningNode.start(
                Map.of(
                        "mpreg.transport.secured",
                        "true",
                        "mpreg.security.rule.sender",
                        "allow send on orders to user:sender",
                        "mpreg.security.rule.blind",
                        "deny browse, administer on # to user:sender",
                        "mpreg.security.rule.locks",
                        "allow lock on client-id.#, jms.# to user:reader",
                        "mpreg.security.rule.queues",
                        "allow consume on jms.# to user:reader",
                        "mpreg.security.rule.topics",
                        "allow subscribe on news to user:reader"));
    }

    private JMSContext as(String name, int mode) {
        ClientSource clients =
                (user, password) ->
                        node.node()
                                .as(new Identity(user, Set.of("mpreg-client")))
                                .client("shop", Codecs.plain());
        return closing(new MpregConnectionFactory(clients).createContext(name, "", mode));
    }

    @Test
    void aUserWhoMayOnlySendNeedsNoOtherRight() {
        send(ORDERS, "first");
        JMSProducer producer = as("sender", JMSContext.AUTO_ACKNOWLEDGE).createProducer();

        producer.send(ORDERS, "second");

        assertThat(drain(ORDERS)).containsExactly("first", "second");
        assertThatThrownBy(() -> producer.send(INVOICES, "a"))
                .isInstanceOf(JMSSecurityRuntimeException.class);
    }

    @Test
    void theRulesOfTheManualAllowEveryKindOfSubscription() {
        as("owner", JMSContext.AUTO_ACKNOWLEDGE).createSharedDurableConsumer(NEWS, "pool");
        JMSContext reader = as("reader", JMSContext.SESSION_TRANSACTED);
        JMSConsumer ofAnotherUser = reader.createSharedDurableConsumer(NEWS, "pool");
        JMSContext identified = as("reader", JMSContext.SESSION_TRANSACTED);
        identified.setClientID("shop");
        List<JMSConsumer> all =
                List.of(
                        ofAnotherUser,
                        reader.createConsumer(NEWS, "1 = 1", true),
                        reader.createSharedConsumer(NEWS, "pool"),
                        identified.createDurableConsumer(NEWS, "audit"));
        send(NEWS, "a");

        assertThat(all).map(ProviderCase::next).containsOnly("a");
        reader.commit();
        identified.commit();

        all.forEach(JMSConsumer::close);
        identified.unsubscribe("audit");
        assertThatThrownBy(() -> reader.createSharedDurableConsumer(new MpregTopic("other"), "x"))
                .isInstanceOf(JMSSecurityRuntimeException.class);
        assertThat(node.client("test").queues().list()).hasSize(1);
    }

    @Test
    void onlyItsConnectionReadsATemporaryTopic() throws JMSException {
        MpregClient bob =
                node.node()
                        .as(new Identity("bob", Set.of("mpreg-client")))
                        .client("shop", Codecs.plain());
        BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        JMSContext owner = as("hr", JMSContext.AUTO_ACKNOWLEDGE);
        TemporaryTopic replies = owner.createTemporaryTopic();
        String name = replies.getTopicName();
        JMSConsumer own = owner.createConsumer(replies);
        JMSConsumer all =
                as("bob", JMSContext.AUTO_ACKNOWLEDGE).createConsumer(new MpregTopic("#"));
        bob.topics()
                .subscribe(
                        SubscriptionSpec.of("#", name),
                        Payload.class,
                        message -> heard.add(message.topic()));
        String queue = bob.queues().createTemporary(QueueType.FIFO).name();

        send(replies, "secret");
        bob.topics()
                .subscribe(
                        SubscriptionSpec.of("#").backlog(Duration.ofHours(1)),
                        Payload.class,
                        message -> heard.add(message.topic()));
        send(NEWS, "public");

        assertThat(drain(own)).containsExactly("secret");
        assertThat(drain(all)).containsExactly("public");
        await(() -> Collections.frequency(heard, "news") == 2);
        assertThat(heard).containsOnly("news");
        assertThatThrownBy(() -> bob.queues().bind(QueueBinding.of(queue, name)))
                .hasMessageContaining("only the connection");
    }
}
