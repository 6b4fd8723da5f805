package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregTimeoutException;
import io.mpreg.api.Sender;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.MpregTopic;
import io.mpreg.api.topic.SharedSubscription;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.test.TestNode;
import jakarta.annotation.security.RolesAllowed;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The mistakes of a first week: each does what its author meant, or names its remedy once. */
class MistakesTest {

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Logger logger = Logger.getLogger("io.mpreg");
    private final Handler handler =
            new StreamHandler() {
                @Override
                public synchronized void publish(LogRecord line) {
                    if (line.getLevel().equals(Level.WARNING)) {
                        warnings.add(new SimpleFormatter().formatMessage(line));
                    }
                }
            };

    public record Order(String id, int grams) {}

    public record Refund(String invoice, int cents) {}

    @BeforeEach
    void listen() {
        logger.addHandler(handler);
    }

    @AfterEach
    void stopListening() {
        logger.removeHandler(handler);
    }

    private void assertOneWarning(String... parts) {
        assertThat(warnings)
                .filteredOn(line -> line.contains(parts[0]))
                .singleElement()
                .asString()
                .contains(parts);
    }

    @Singleton
    public static class Discounts {
        int runs;

        @MpregCached(region = "spring", key = "#customer")
        public String asInSpring(String customer) {
            runs++;
            return customer;
        }

        @MpregCached(region = "bare", key = "customer")
        public String withoutBraces(String customer) {
            return customer;
        }

        @MpregCached(region = "joined", key = "#customer + '-' + #article")
        public String joined(String customer, int article) {
            return customer + article;
        }

        @MpregCached(region = "constant", key = "today")
        public String constant(String customer) {
            return customer;
        }
    }

    @Test
    void aCacheKeyThatOnlyLooksLikeAParameterGivesNobodyAnothersValue() {
        try (TestNode node = TestNode.start(Discounts.class)) {
            Discounts bean = node.bean(Discounts.class);

            assertThat(Stream.of("ann", "ann", "bob").map(bean::asInSpring))
                    .containsExactly("ann", "ann", "bob");
            assertThat(bean.runs).isEqualTo(2);
            assertThat(Stream.of("ann", "bob").map(bean::withoutBraces))
                    .containsExactly("ann", "bob");
            assertThat(List.of(bean.joined("ann", 1), bean.joined("ann", 2), bean.joined("bob", 2)))
                    .containsExactly("ann1", "ann2", "bob2");
            assertThat(Stream.of("ann", "bob").map(bean::constant)).containsExactly("ann", "ann");
        }
        assertOneWarning("key \"#customer\" is a constant", "write \"{customer}\"");
        assertOneWarning("key \"customer\" is a constant");
        assertThat(warnings).noneMatch(line -> line.contains("today"));
    }

    @Singleton
    public static class Packing {
        final List<Order> packed = new CopyOnWriteArrayList<>();

        @MpregConsumer(queue = "packing")
        public void pack(Order order) {
            packed.add(order);
        }
    }

    @Test
    void aPublicationWithoutAGuaranteeNamesTheBoundQueueThatMissesIt() {
        try (TestNode node = TestNode.start(Packing.class)) {
            node.client().queues().bind(QueueBinding.of("packing", "orders.#"));

            for (int i = 0; i < 3; i++) {
                node.client().topics().publish("orders.placed", new Order("a", 1));
                node.advance(Duration.ofSeconds(3));
            }

            assertThat(node.bean(Packing.class).packed).isEmpty();
        }
        assertOneWarning(
                "queue 'packing' is bound to topic 'orders.placed'", "AT_LEAST_ONCE", "all = true");
    }

    @Singleton
    public static class Bookings {
        @Inject
        @MpregTopic("stays")
        Sender<String> stays;

        @MpregSubscribe("stays")
        @SubscriptionOptions(durable = "notices", persistent = true)
        @SharedSubscription
        public void notice(String stay) {}

        @MpregFunction(value = "clean", topics = "stays")
        public void clean(String stay) {}
    }

    @Test
    void aDurableMethodSaysOnceThatAPlainPublicationHasNoTransaction() {
        try (TestNode node =
                TestNode.start(Map.of("mpreg.client.compatibility", "0.5"), Bookings.class)) {
            node.bean(Bookings.class).stays.send("guaranteed");
            node.client().rpc().call("clean", "direct");
            node.settle();
            assertThat(warnings).noneMatch(line -> line.contains("plain publication"));

            node.client().topics().publish("stays", "plain");
            node.client().topics().publish("stays", "plain again");
            node.settle();
        }
        assertOneWarning("Bookings.notice", "without a transaction", "Sender");
        assertOneWarning("function 'clean'", "without a transaction", "Sender");
    }

    @Test
    void aQueueMessageAsThePayloadOfAPublicationIsNamed() {
        try (TestNode node = TestNode.start()) {
            for (int i = 0; i < 2; i++) {
                node.client().topics().publish("orders.placed", QueueMessage.of(1));
            }
        }
        assertOneWarning("a QueueMessage is sent as a payload", "Publication.on(topic)");
    }

    @Test
    void aPayloadOfAnotherTypeIsNamedAndOneWithSomeFieldsIsNot() {
        try (TestNode node = TestNode.start(Packing.class)) {
            node.client().queues().send("packing", Map.of("colour", "red", "id", "a"));
            node.settle();
            assertThat(warnings).noneMatch(line -> line.contains("has none of them"));

            node.client().queues().send("packing", new Refund("r", 5));
            node.client().queues().send("packing", new Refund("s", 6));
            node.settle();
        }
        assertOneWarning("Order has none of them", "invoice", "the same type");
    }

    @Test
    void aMisspeltQueueIsNamedWithinSeconds() {
        try (TestNode node = TestNode.start(Packing.class)) {
            for (String queue : List.of("pakcing", "packing2", "invoices")) {
                node.client().queues().send(queue, new Order("a", 1));
            }
            node.advance(Duration.ofSeconds(20));
        }
        assertOneWarning("has had no consumer", "queue 'pakcing'", "is 'packing' meant?");
    }

    @Test
    void aLockThatIsTakenTwiceSaysWhoHasIt() {
        try (TestNode node = TestNode.start();
                FencedLock held = node.client().locks().acquire("stock", Duration.ZERO)) {
            assertThatThrownBy(() -> node.client().locks().acquire(held.name(), Duration.ZERO))
                    .isInstanceOf(MpregTimeoutException.class)
                    .hasMessageContaining("this client holds it itself");
        }
    }

    @Singleton
    public static class Approval {
        @MpregConsumer(queue = "approvals")
        @RolesAllowed("clerk")
        public void approve(Order order) {}
    }

    @Test
    void aMessageWithoutAUserNamesTheKeyThatPassesOneOn() {
        try (TestNode node = TestNode.start(Approval.class)) {
            node.client().queues().send("approvals", new Order("a", 1));
            node.settle();

            assertThat(node.client().queues().deadLetters("approvals", 9))
                    .singleElement()
                    .extracting(DeadLetter::reason)
                    .asString()
                    .contains("mpreg.client.act-as=caller");
            var unused = node.takeFailures();
        }
    }

    public interface Pricing {
        @MpregFunction("price")
        int price();
    }

    @Singleton
    public static class Prices implements Pricing {
        @Override
        public int price() {
            return 1;
        }
    }

    @Test
    void anAnnotationThatOnlyAnInterfaceHasIsNamed() {
        TestNode.start(Prices.class).close();

        assertOneWarning(
                "@MpregFunction on example.MistakesTest$Pricing.price()",
                "put it on the method of that class");
    }
}
