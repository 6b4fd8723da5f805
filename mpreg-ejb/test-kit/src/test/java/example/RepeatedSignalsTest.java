package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Retry;
import io.mpreg.api.workflow.Signal;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Receivers that signal a payment, and then fail once. */
public class RepeatedSignalsTest {
    private static final Signal<String> PAID = Signal.of("paid", String.class);

    @ApplicationScoped
    public static class Payments {
        @Inject MpregClient mpreg;
        private final AtomicInteger calls = new AtomicInteger();

        public int calls() {
            return calls.get();
        }

        @MpregConsumer(queue = "payments", concurrency = 2)
        public void consume(String payments) {
            pay(payments);
        }

        @MpregSubscribe("payments.made")
        @SubscriptionOptions(durable = "payments", persistent = true)
        public void hear(String payments) {
            pay(payments);
        }

        @MpregFunction(value = "pay", topics = "payments.due")
        public void pay(String payments) {
            Stream.of(payments.split(" "))
                    .forEach(one -> mpreg.workflows().signal("order", PAID, one));
            if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("once");
            }
        }

        @MpregConsumer(queue = "notices")
        public void notice(String payment) {
            mpreg.workflows().signal("order", PAID, payment, payment);
        }
    }

    private static TestNode start(String edition, String transactions, int waits) {
        TestNode node =
                TestNode.start(
                        Map.of(
                                "mpreg.client.compatibility",
                                edition,
                                "mpreg.client.transactions",
                                transactions),
                        Payments.class);
        Flow flow = node.client().workflows().define("shipping", "order");
        IntStream.range(0, waits).forEach(any -> flow.await(PAID, Duration.ofDays(3)));
        flow.start();
        return node;
    }

    private static String taken(TestNode node) {
        node.advance(Duration.ofMinutes(1));
        return node.client().rpc().status("order").orElseThrow().steps().stream()
                .map(step -> step.call().result().orElse("-").replace("\"", ""))
                .collect(Collectors.joining(" "));
    }

    private static void send(MpregClient mpreg, String way, String payments) {
        switch (way) {
            case "queue" -> mpreg.queues().send("payments", payments);
            case "step" ->
                    mpreg.rpc()
                            .submit(
                                    RpcRequest.of(
                                            Command.of("pay", "pay", payments)
                                                    .retry(Retry.attempts(2))));
            default ->
                    mpreg.topics()
                            .publish(
                                    Publication.on(way)
                                            .payload(payments)
                                            .guarantee(Guarantee.AT_LEAST_ONCE));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "payments.made", "payments.due", "step"})
    void aRepeatedCallRepeatsItsSignals(String way) {
        try (TestNode node = start("0.5", "IGNORE", 4)) {
            send(node.client(), way, "p1 p2");
            assertEquals("p1 p2 - -", taken(node));
            assertEquals(2, node.bean(Payments.class).calls());

            send(node.client(), way, "p3");
            assertEquals("p1 p2 p3 -", taken(node));
        }
    }

    @Test
    void aRepeatedCallGoesOnAfterTheEndOfTheWorkflow() {
        try (TestNode node = start("0.5", "IGNORE", 1)) {
            send(node.client(), "queue", "p1");

            assertEquals("p1", taken(node));
            assertEquals(2, node.bean(Payments.class).calls());
        }
    }

    @Test
    void anOlderEditionGivesNoId() {
        try (TestNode node = start("0.4", "IGNORE", 2)) {
            send(node.client(), "queue", "p1");

            assertEquals("p1 p1", taken(node));
        }
    }

    @ParameterizedTest
    @CsvSource({"0.4, IGNORE", "0.4, JOIN", "0.5, JOIN"})
    void aNoticeThatArrivesTwiceCountsOnce(String edition, String transactions) {
        try (TestNode node = start(edition, transactions, 2)) {
            List.of("p1", "p1", "p2", "p1")
                    .forEach(one -> node.client().queues().send("notices", one));

            assertEquals("p1 p2", taken(node));
            assertEquals(Optional.empty(), node.client().queues().info("unroutable"));
        }
    }

    @Test
    void twoReceiversOfOneMessageSendTwoSignals() {
        try (TestNode node = start("0.5", "IGNORE", 2)) {
            MpregClient mpreg = node.client();
            for (int i = 0; i < 2; i++) {
                mpreg.topics()
                        .subscribe(
                                "checked",
                                String.class,
                                message -> mpreg.workflows().signal("order", PAID, "ok"));
            }
            send(mpreg, "checked", "");

            assertEquals("ok ok", taken(node));
        }
    }
}
