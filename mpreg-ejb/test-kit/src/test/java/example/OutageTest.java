package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.CommandOutcome;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.test.TestNode;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscribers, listeners and functions while a service behind them is away. */
@Tag("slow")
class OutageTest {

    @Singleton
    public static class Shop {
        final List<Integer> done = new CopyOnWriteArrayList<>();
        final Queue<Runnable> background = new ConcurrentLinkedQueue<>();
        volatile RuntimeException outage = new CircuitBreakerOpenException();

        @Inject MpregClient mpreg;

        @MpregSubscribe("plain")
        @MpregFunction("work")
        public void work(int order) {
            if (outage != null) {
                throw outage;
            }
            done.add(order);
        }

        @MpregSubscribe("persistent")
        @SubscriptionOptions(durable = "shop", persistent = true)
        public void persistent(int order) {
            work(order);
        }

        @MpregSubscribe("failed-stage")
        @SubscriptionOptions(durable = "failed-stage", persistent = true)
        public CompletionStage<Void> failedStage(int order) {
            return CompletableFuture.runAsync(() -> work(order), Runnable::run);
        }

        @MpregSubscribe("stage")
        @SubscriptionOptions(durable = "stage", persistent = true)
        public CompletionStage<Void> stage(int order) {
            return CompletableFuture.runAsync(() -> work(order), background::add);
        }

        @MpregSubscribe("future")
        @SubscriptionOptions(durable = "future", persistent = true)
        public Future<?> future(int order) {
            FutureTask<?> task = new FutureTask<>(() -> work(order), null);
            background.add(task);
            return task;
        }
    }

    private final TestNode node = TestNode.start(Shop.class);
    private final Shop shop = node.bean(Shop.class);

    @AfterEach
    void stop() {
        var unused = node.takeFailures();
        node.close();
    }

    private void publish(String topic, int... orders) {
        for (int order : orders) {
            node.client()
                    .topics()
                    .publish(
                            Publication.on(topic)
                                    .payload(order)
                                    .guarantee(Guarantee.AT_LEAST_ONCE));
        }
        node.settle();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            while (!shop.background.isEmpty()) {
                shop.background.remove().run();
            }
            node.advance(Duration.ofSeconds(1));
        }
    }

    private void recover() {
        shop.outage = null;

        pass(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"persistent", "failed-stage", "stage", "future", "listener"})
    void aPersistentSubscriberLosesNothingToAnOpenBreaker(String topic) {
        shop.mpreg
                .topics()
                .<Integer>subscribe(
                        SubscriptionSpec.of("listener").durable("own").persistent(true),
                        Integer.class,
                        message -> shop.work(message.body()));
        publish(topic, 1, 2, 3);
        pass(1);
        publish(topic, 4);
        recover();
        assertThat(shop.done).containsExactlyInAnyOrder(1, 2, 3, 4);
    }

    @Test
    void onlyAPersistentNameWaitsForItsDatabase() {
        shop.outage = new IllegalStateException(new SQLException("refused", "08001"));
        publish("plain", 9);
        publish("persistent", 1, 2, 3);
        recover();
        assertThat(shop.done).containsExactly(1, 2, 3);
    }

    @Test
    void aPersistentNameDoesNotRepeatTheMessagesOwnFailure() {
        shop.outage = new IllegalStateException(new SQLException("duplicate", "23505"));
        publish("persistent", 1);
        recover();
        publish("persistent", 2);
        assertThat(shop.done).containsExactly(2);
    }

    @Test
    void aListenerThatIsClosedWhileItWaitsLeavesItsMessageToTheNext() {
        SubscriptionSpec spec = SubscriptionSpec.of("listener").durable("own").persistent(true);
        Subscription first =
                shop.mpreg.topics().subscribe(spec, Integer.class, message -> shop.work(-1));
        publish("listener", 1);
        first.close();
        recover();
        shop.mpreg
                .topics()
                .<Integer>subscribe(spec, Integer.class, message -> shop.work(message.body()));
        pass(1);
        assertThat(shop.done).containsExactly(1);
    }

    @Test
    void theListenerOfAQueueUsesNoAttempt() {
        List.of(1, 2, 3).forEach(order -> node.client().queues().send("orders", order));
        shop.mpreg
                .queues()
                .consume(
                        "orders",
                        Integer.class,
                        delivery -> {
                            shop.work(delivery.body());
                            var unused = delivery.ack();
                        });
        pass(30);
        recover();
        assertThat(shop.done).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void aCallerGetsTheExceptionOfTheBreaker() {
        CommandOutcome.Error error =
                node.client()
                        .rpc()
                        .execute(RpcRequest.of(Command.of("step", "work", 1)))
                        .outcomes()
                        .get("step")
                        .error()
                        .orElseThrow();
        assertThat(error.code()).isEqualTo("MPREG-1003");
        assertThat(error.type()).isEqualTo(CircuitBreakerOpenException.class.getName());
    }

    @Test
    void storedCallsWaitForTheBreaker() {
        shop.mpreg
                .rpc()
                .register(
                        FunctionSpec.named("registered").topics("trigger"),
                        call -> {
                            shop.work(2);
                            return null;
                        });
        node.client().rpc().submit(RpcRequest.of(Command.of("step", "work", 1)));
        publish("trigger", 2);
        pass(30);
        recover();
        pass(30);
        assertThat(shop.done).containsExactlyInAnyOrder(1, 2);
    }
}
