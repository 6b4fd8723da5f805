package io.mpreg.api.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.cdi.fake.MemoryNode;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.wire.topic.ListenerStop;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Unmanaged;
import jakarta.inject.Inject;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** A stopping application notifies its node, which then releases the application's classes. */
class StoppedApplicationTest {

    @ApplicationScoped
    public static class Shop {
        @MpregSubscribe("orders")
        public void order(String text) {}
    }

    @ApplicationScoped
    public static class Billing {
        @MpregSubscribe("bills")
        @SubscriptionOptions(durable = "billing", persistent = true)
        @SharedSubscription
        public void bill(String text) {}
    }

    @Test
    void onlyAMethodWithAPersistentNameDeclinesAMessageAfterTheStop() throws Exception {
        try (MemoryNode node = MemoryNode.published("n")) {
            Runnable plain;
            Runnable persistent;
            SeContainer container = Container.of(Shop.class, Billing.class);
            try (container) {
                node.awaitRegistration();
                node.awaitRegistration();
                assertThat(node.topics.spec("bills").shared()).isTrue();
                assertThat(node.topics.spec("orders").shared()).isFalse();
                plain = node.topics.lateMessage("orders", Payload.json("\"late\""));
                persistent = node.topics.lateMessage("bills", Payload.json("\"late\""));
            }
            plain.run();
            assertThat(node.topics.failures).isEmpty();
            persistent.run();
            assertThat(node.topics.failures).singleElement().isInstanceOf(ListenerStop.class);
        }
    }

    @Test
    void theNodeIsNotifiedOnceAfterTheLastRegistrationHasEnded() throws Exception {
        try (MemoryNode node = MemoryNode.published("n")) {
            try (SeContainer container = Container.of(Shop.class)) {
                node.awaitRegistration();
                container
                        .select(MpregClient.class)
                        .get()
                        .topics()
                        .subscribe("a", String.class, m -> {});
                assertThat(node.stopped).isEmpty();
            }
            assertThat(node.stopped).containsExactly("application with registrations []");
        }
    }

    /** A class whose instances the container makes on demand, as it does for EJBs. */
    public static class Helper {
        @Inject BeanManager manager;
    }

    @ApplicationScoped
    public static class Late {
        static final Semaphore RUNS = new Semaphore(0);

        @Inject BeanManager manager;

        @MpregSubscribe("late")
        public void call(String text) throws InterruptedException {
            MemoryNode node = (MemoryNode) NodeRegistry.current().orElseThrow();
            RUNS.release();
            node.awaitRemoval();
            new Unmanaged<>(manager, Helper.class).newInstance().produce();
            node.stopped.add("call");
        }
    }

    @Test
    void aRunningCallCanCreateInstancesWhileTheStopWaitsForIt() throws Exception {
        try (MemoryNode node = MemoryNode.published("n")) {
            Thread call = new Thread(() -> node.topics.publish("late", Payload.json("\"a\"")));
            SeContainer container = Container.of(Late.class);
            try (container) {
                node.awaitRegistration();
                call.start();
                Late.RUNS.acquire();
            }
            call.join();

            assertThat(node.stopped).containsExactly("call", "application with registrations []");
        }
    }

    /** WildFly's wrapper of an observer in an EAR calls that form. */
    @Test
    void theOlderFormOfNotifyStopsTheMethods() throws Exception {
        try (MemoryNode node = MemoryNode.published("n");
                SeContainer container = Container.of(Billing.class)) {
            node.awaitRegistration();
            Runnable late = node.topics.lateMessage("bills", Payload.json("\"late\""));
            Object event = new Object();

            container
                    .getBeanManager()
                    .resolveObserverMethods(event, BeforeDestroyed.Literal.APPLICATION)
                    .forEach(observer -> observer.notify(event));

            late.run();
            assertThat(node.topics.failures).singleElement().isInstanceOf(ListenerStop.class);
        }
    }
}
