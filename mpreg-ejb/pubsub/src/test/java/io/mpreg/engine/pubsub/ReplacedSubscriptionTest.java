package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Message;
import io.mpreg.api.NodeInfo;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.topic.GroupChoice;
import io.mpreg.api.topic.MessageListener;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SlowConsumerPolicy;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Gate;
import io.mpreg.engine.gate.GateSettings;
import io.mpreg.engine.monitor.Monitor;
import io.mpreg.engine.route.UnifiedRouter;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.UlidSource;
import io.mpreg.engine.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replacing a subscription lost its pending messages and those published meanwhile. */
class ReplacedSubscriptionTest {

    private static final NodeInfo NODE = new NodeInfo("n", "c", "test");

    private final VirtualTime time = new VirtualTime();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Exchange exchange =
            new Exchange(
                    PubSubTestSettings.buffer(100_000),
                    NODE,
                    new Platform(time, time, Runnable::run, Thread::new),
                    new UlidSource(time, new Random(1)),
                    new UnifiedRouter(NODE),
                    Monitor.OFF);
    private final TopicClient client =
            exchange.client(
                    new ClientContext(
                            Caller.local("test"),
                            Codecs.plain(),
                            new Gate(GateSettings.defaults()),
                            tasks::add));
    private final List<String> got = new ArrayList<>();

    @AfterEach
    void close() {
        exchange.close();
    }

    private Subscription subscribe(SubscriptionSpec spec) {
        return client.<Payload>subscribe(spec, Payload.class, this::note);
    }

    private void note(Message<Payload> message) {
        got.add(message.payload().text() + (message.replayed() ? " replayed" : ""));
    }

    private void settle() {
        Runnable task;
        while ((task = tasks.poll()) != null) {
            task.run();
        }
    }

    private static SubscriptionSpec to(String... patterns) {
        return SubscriptionSpec.of(patterns).id("s");
    }

    @Test
    void keepsPendingMessages() {
        subscribe(to("a"));
        client.publish("a", 1);
        subscribe(to("a", "b"));
        client.publish("b", 2);
        client.publish("a", 3);
        settle();
        assertThat(got).containsExactly("1", "2", "3");
        assertThat(exchange.statistics().subscriptions()).isEqualTo(1);
    }

    @Test
    void dropsWhatItDoesNotWantAnyMore() {
        subscribe(to("a", "b"));
        client.publish("a", 1);
        client.publish("b", 2);
        subscribe(to("b", "c"));
        client.publish("a", 3);
        client.publish("c", 4);
        settle();
        assertThat(got).containsExactly("2", "4");
    }

    @Test
    void getsItsBacklogOnce() {
        client.publish("b", 0);
        subscribe(to("a"));
        client.publish("a", 1);
        client.publish("b", 2);
        Subscription made = subscribe(to("a", "b").backlog(Duration.ofMinutes(1)));
        assertThat(made.replayed()).isEqualTo(3);
        client.publish("a", 3);
        settle();
        assertThat(got).containsExactly("0 replayed", "1 replayed", "2 replayed", "3");
    }

    @Test
    void goesOnIntoAGroupAndOutOfIt() {
        subscribe(to("a"));
        client.publish("a", 1);
        subscribe(to("a", "b").group("g", GroupChoice.ROUND_ROBIN));
        client.publish("b", 2);
        subscribe(to("b", "c").group("g", GroupChoice.ROUND_ROBIN));
        client.publish("c", 3);
        subscribe(to("b", "c"));
        client.publish("c", 4);
        settle();
        assertThat(got).containsExactly("2", "3", "4");
    }

    @Test
    void passesPendingMessagesToADurableName() {
        subscribe(to("b").id("t").durable("d")).close();
        client.publish("b", 0);
        subscribe(to("a", "b"));
        client.publish("a", 1);
        client.publish("b", 2);
        subscribe(to("a", "b").durable("d"));
        client.publish("a", 3);
        settle();
        assertThat(got).containsExactly("0 replayed", "1 replayed", "2 replayed", "3");
        got.clear();
        client.publish("a", 4);
        subscribe(to("a").durable("e"));
        client.publish("a", 5);
        settle();
        // Earlier messages wait for the next subscriber under the name.
        assertThat(got).containsExactly("5");
        subscribe(to("a", "b").id("t").durable("d"));
        settle();
        assertThat(got).startsWith("5", "4 replayed", "5 replayed");
    }

    @Test
    void mayBeReplacedByItsListener() {
        MessageListener<Payload> first =
                message -> {
                    note(message);
                    subscribe(to("a", "b").credit(2));
                };
        client.subscribe(to("a"), Payload.class, first);
        for (int i = 0; i < 5; i++) {
            client.publish("a", i);
        }
        settle();
        assertThat(got).containsExactly("0", "1", "2");
    }

    @Test
    void isNotEndedByTheHandleOfTheOneBefore() {
        Subscription before = subscribe(to("a").credit(1));
        Subscription made = subscribe(to("a").credit(1));
        before.request(10);
        assertThat(before.unsubscribe()).isFalse();
        assertThat(before.ended().toCompletableFuture()).isCompleted();
        client.publish("a", 1);
        client.publish("a", 2);
        settle();
        assertThat(got).containsExactly("1");
        assertThat(made.unsubscribe()).isTrue();
        assertThat(exchange.statistics().subscriptions()).isZero();
    }

    @Test
    void keepsItsPolicyAndItsPlace() {
        subscribe(to("a").onSlow(SlowConsumerPolicy.DROP_NEWEST));
        client.publish(Publication.on("a").payload(1).header("k", "x"));
        subscribe(to("a").onSlow(SlowConsumerPolicy.COALESCE).keyHeader("k"));
        client.publish(Publication.on("a").payload(2).header("k", "y"));
        client.publish(Publication.on("a").payload(3).header("k", "y"));
        settle();
        assertThat(got).containsExactly("1 replayed", "3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void losesNothingWhilePublishersAreAtWork(boolean grouped) throws Exception {
        int messages = 20_000;
        ExecutorService threads = Executors.newFixedThreadPool(2);
        TopicClient busy =
                exchange.client(
                        new ClientContext(
                                Caller.local("busy"),
                                Codecs.plain(),
                                new Gate(GateSettings.defaults()),
                                threads));
        List<Integer> numbers = new ArrayList<>();
        CountDownLatch all = new CountDownLatch(messages);
        MessageListener<Payload> listener =
                message -> {
                    synchronized (numbers) {
                        numbers.add(Integer.valueOf(message.payload().text()));
                    }
                    all.countDown();
                };
        SubscriptionSpec spec = to("a");
        busy.subscribe(spec, Payload.class, listener);
        Thread publisher =
                new Thread(
                        () -> {
                            for (int i = 0; i < messages; i++) {
                                client.publish("a", i);
                            }
                        });
        publisher.start();
        for (int i = 0; publisher.isAlive(); i++) {
            SubscriptionSpec next = i % 2 == 0 ? to("a", "b") : to("a");
            boolean member = grouped && i % 3 == 0;
            busy.subscribe(
                    member ? next.group("g", GroupChoice.ROUND_ROBIN) : next,
                    Payload.class,
                    listener);
        }
        assertThat(all.await(30, TimeUnit.SECONDS)).isTrue();
        threads.shutdown();
        assertThat(threads.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        assertThat(numbers).hasSize(messages).isSorted();
    }
}
