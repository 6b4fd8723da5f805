package io.mpreg.jms.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.Identity;
import io.mpreg.jms.ClientSource;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import io.mpreg.jms.destination.MpregTopic;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSSecurityRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
}
