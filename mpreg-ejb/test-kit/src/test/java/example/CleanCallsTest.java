package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.test.TestNode;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing that one call leaves on its thread reaches the next. */
@Tag("slow")
class CleanCallsTest {

    @Singleton
    public static class Careless {
        final List<String> found = new CopyOnWriteArrayList<>();
        final CompletableFuture<Boolean> allSent = new CompletableFuture<>();
        final ClassLoader foreign = new ClassLoader(Careless.class.getClassLoader()) {};

        @Inject UserTransaction transaction;

        @MpregConsumer(queue = "consumer")
        @MpregSubscribe("subscriber")
        @SuppressWarnings("ReferenceEquality") // the same instance
        public void work(int order) {
            allSent.join();
            Thread thread = Thread.currentThread();
            found.add(
                    thread.isInterrupted() || thread.getContextClassLoader() == foreign
                            ? "dirty"
                            : "clean");
            thread.setContextClassLoader(foreign);
            thread.interrupt();
        }

        @MpregSubscribe("open")
        public void open(int order) throws Exception {
            allSent.join();
            transaction.begin();
            found.add("begun");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "subscriber", "queue-listener", "topic-listener"})
    void anInterruptAndAClassLoaderEndWithTheirCall(String name) {
        try (TestNode node = TestNode.start(Careless.class)) {
            Careless bean = node.bean(Careless.class);
            MpregClient client = node.client();
            client.queues().create(QueueSpec.named("queue-listener"));
            client.queues()
                    .consume(
                            "queue-listener",
                            Integer.class,
                            delivery -> {
                                var unused = delivery.ack();
                                bean.work(0);
                            });
            client.topics().subscribe("topic-listener", Integer.class, message -> bean.work(0));
            for (int i = 0; i < 5; i++) {
                client.queues().send(name, i);
                client.topics().publish(name, i);
            }
            bean.allSent.complete(true);
            node.settle();
            assertThat(bean.found).hasSize(5).containsOnly("clean");
        }
    }

    @Test
    void anOpenTransactionIsRolledBackAndFailsItsOwnCall() {
        try (TestNode node = TestNode.start(Careless.class)) {
            Careless bean = node.bean(Careless.class);
            List.of(1, 2).forEach(order -> node.client().topics().publish("open", order));
            bean.allSent.complete(true);
            assertThat(node.takeFailures())
                    .hasSize(2)
                    .allMatch(
                            failure ->
                                    failure.cause()
                                            .getMessage()
                                            .contains("left its transaction open"));
            assertThat(bean.found).hasSize(2);
        }
    }
}
