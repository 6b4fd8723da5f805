package io.mpreg.jms.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.client.ClientThreads;
import io.mpreg.engine.declaration.DeclaredReceivers;
import io.mpreg.engine.declaration.ReceiverKeys;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;
import io.mpreg.jms.destination.MpregTopic;
import io.mpreg.jms.link.ConnectionThreads;
import jakarta.jms.JMSContext;
import jakarta.jms.MessageListener;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The durable subscriptions of message-driven beans, over the deployments of their application. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DeclaredBeansTest {

    private final RunningNode node =
            RunningNode.start(
                    Map.of("mpreg.queue.max-depth", "3", "mpreg.monitor.interval", "50ms"));
    private final ManualTimers timers = new ManualTimers();
    private final SharedClients clients = new SharedClients();
    private final Activations activations =
            new Activations(new DeclaredBeans(ConnectionThreads.of(timers)));

    private static final class ManualTimers implements ClientThreads {
        private final List<Runnable> waiting = new ArrayList<>();

        void fire() {
            List<Runnable> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(Runnable::run);
        }

        @Override
        public Executor callbacks() {
            return Runnable::run;
        }

        @Override
        public Runnable after(Duration delay, Runnable action) {
            waiting.add(action);
            return () -> waiting.remove(action);
        }

        @Override
        public long millis() {
            return 0;
        }

        @Override
        public void close() {}
    }

    /** A deployed archive, with a class loader of its own. */
    private final class Archive {
        final FakeBean bean = new FakeBean();

        Archive(String name) {
            bean.name = name + "#" + name + ".war#Billing";
            bean.type =
                    Proxy.newProxyInstance(
                                    new ClassLoader(getClass().getClassLoader()) {},
                                    new Class<?>[] {MessageListener.class},
                                    (proxy, method, arguments) -> null)
                            .getClass();
        }

        /** Activates a bean whose topic has the name of its subscription, and returns its end. */
        Runnable activate(String subscription) throws Exception {
            MpregActivationSpec spec = new MpregActivationSpec();
            spec.setDestination("events." + subscription);
            spec.setDestinationType("Topic");
            spec.setSubscriptionDurability("Durable");
            if (!subscription.equals("default")) {
                spec.setSubscriptionName(subscription);
            }
            activations.add(
                    bean,
                    spec,
                    new Activation(
                            bean,
                            spec.settings(),
                            clients,
                            new CurrentTransaction(
                                    ActivationTest.answering(
                                            TransactionSynchronizationRegistry.class, null))));
            activations.catchUp();
            return () -> activations.remove(bean, spec);
        }
    }

    @BeforeEach
    void start() {
        System.setProperty(Compatibility.KEY, "0.5");
        NodeRegistry.publish(node.node());
    }

    @AfterEach
    void stop() {
        System.clearProperty(Compatibility.KEY);
        activations.close();
        clients.close();
        NodeRegistry.withdraw(node.node());
        node.close();
    }

    private List<String> declared() {
        DeclaredReceivers all = node.node().declarations().receivers();
        return node.client("test").queues().list().stream()
                .filter(queue -> all.isDeclared(ReceiverKeys.ofGroup(queue, "")))
                .toList();
    }

    private void awaitDeclared(int count) {
        timers.fire();
        await().untilAsserted(() -> assertThat(declared()).hasSize(count));
    }

    private void awaitTheOnlyOrphan(String subscription) {
        timers.fire();
        await().untilAsserted(
                        () ->
                                assertThat(node.client("test").monitor().alerts().items())
                                        .filteredOn(alert -> alert.type().equals("orphan"))
                                        .singleElement()
                                        .matches(
                                                alert ->
                                                        alert.subject()
                                                                .startsWith(
                                                                        "jms.durable."
                                                                                + subscription)));
    }

    @Test
    void aRenamedSubscriptionIsAnOrphanThatRefusesNobody() throws Exception {
        Runnable old = new Archive("shop-1.0").activate("old");
        Runnable absent = new Archive("audit").activate("default");
        awaitDeclared(2);

        old.run();
        absent.run();
        new Archive("shop-1.1").activate("new");

        awaitTheOnlyOrphan("old");
        try (JMSContext context = new MpregConnectionFactory(node.client("test")).createContext()) {
            for (int i = 0; i < 10; i++) {
                context.createProducer().send(new MpregTopic("events.old"), "event");
            }
        }
    }

    @Test
    void aPausedBeanStaysDeclared() throws Exception {
        Runnable removed = new Archive("shop").activate("removed");
        awaitDeclared(1);
        removed.run();

        Archive next = new Archive("shop");
        next.activate("paused").run();
        next.activate("running");

        awaitTheOnlyOrphan("removed");
        awaitDeclared(2);
    }

    @Test
    void aNewNodeGetsTheDeclarationAndEdition04MakesNone() throws Exception {
        System.setProperty(Compatibility.KEY, "0.4");
        new Archive("audit").activate("early");
        System.setProperty(Compatibility.KEY, "0.5");
        new Archive("shop").activate("kept");
        awaitDeclared(1);
        String queue = declared().get(0);
        assertThat(queue).contains("kept");

        NodeRegistry.withdraw(node.node());
        node.restart();
        NodeRegistry.publish(node.node());
        timers.fire();

        await().until(
                        () ->
                                node.node()
                                        .declarations()
                                        .receivers()
                                        .isDeclared(ReceiverKeys.ofGroup(queue, "")));
    }
}
