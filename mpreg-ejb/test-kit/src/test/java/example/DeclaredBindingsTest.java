package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.topic.Publication;
import io.mpreg.test.TestNode;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Bindings that annotations and the node's configuration declare. */
class DeclaredBindingsTest {

    @Singleton
    @MpregBinding(queue = "audit", patterns = "orders.#", all = true)
    public static class Orders {
        final List<String> billed = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "invoices", maxRetries = 7)
        @MpregStream(retainTime = "1d", from = "FIRST")
        @MpregBinding(patterns = "orders.*.placed")
        @MpregBinding(
                patterns = {"refunds.eu", "refunds.us"},
                priority = 2)
        public void bill(String order) {
            billed.add(order);
        }

        void start(
                @Observes @Priority(1) @Initialized(ApplicationScoped.class) Object event,
                MpregClient mpreg) {
            mpreg.topics()
                    .publish(
                            Publication.on("orders.eu.placed")
                                    .payload("first")
                                    .guarantee(Guarantee.AT_LEAST_ONCE));
        }
    }

    @MpregBinding(patterns = "a")
    @MpregBinding(queue = "q", patterns = "a*b")
    @MpregBinding(queue = "mpreg.own", patterns = "a")
    @MpregBinding(queue = "q", patterns = "twice", weight = 2)
    public static class Wrong {
        @MpregConsumer(queue = "q")
        @MpregBinding(patterns = "twice")
        @MpregBinding(queue = "other", patterns = "a")
        public void consume(String text) {}

        @MpregBinding(patterns = "a")
        public void stray(String text) {}
    }

    @Test
    void theFirstMessageOfAnApplicationFindsItsBindings() {
        try (TestNode node = TestNode.start(Orders.class)) {
            QueueClient queues = node.client().queues();
            queues.sendVia("refunds.us", "second");
            node.client().topics().publish("orders.eu.viewed", "unguaranteed");
            node.settle();
            assertThat(node.bean(Orders.class).billed).containsExactly("first", "second");
            assertThat(queues.browse("audit", 9)).hasSize(2);
            assertThat(queues.info("invoices").orElseThrow().settings().maxRetries()).isEqualTo(7);
        }
    }

    @Test
    void wrongBindingsKeepTheApplicationFromStarting() {
        assertThatThrownBy(() -> TestNode.start(Wrong.class).close())
                .hasMessageContainingAll(
                        "Wrong: queue: it is missing",
                        "'a*b'",
                        "below 'mpreg.'",
                        "binds queue 'q' to 'twice' with other options",
                        "the method consumes from 'q'",
                        "stray(String): the method is no @MpregConsumer");
    }

    @Test
    void aNodeMakesItsConfiguredBindingsAtItsStart() {
        try (TestNode node =
                TestNode.start(
                        Map.of(
                                "mpreg.queue.bindings",
                                "audit orders.#, eu orders.eu.* priority=3, off # enabled=false"))) {
            assertThat(node.client().queues().sendVia("orders.eu.placed", 1).queues())
                    .containsExactlyInAnyOrder("audit", "eu");
        }
    }

    @Test
    void aWrongRuleStopsTheStartByItsName() {
        for (String rule :
                List.of(
                        "audit",
                        "audit a*b",
                        "audit a # remark",
                        "audit a weight=0",
                        "mpreg.q a")) {
            assertThatThrownBy(
                            () ->
                                    TestNode.start(
                                                    Map.of(
                                                            "mpreg.queue.bindings",
                                                            "fine a, " + rule))
                                            .close())
                    .hasMessageContainingAll("mpreg.queue.bindings", "rule '" + rule + "'");
        }
        assertThatThrownBy(
                        () ->
                                TestNode.start(
                                                Map.of(
                                                        "mpreg.queue.bindings",
                                                        "one a, two a",
                                                        "mpreg.queue.max-queues",
                                                        "1"))
                                        .close())
                .hasMessageContaining("mpreg.queue.bindings: queue 'two' cannot be bound to 'a'");
    }
}
