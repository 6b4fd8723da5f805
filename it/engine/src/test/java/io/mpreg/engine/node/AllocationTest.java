package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.mpreg.api.Payload;
import io.mpreg.api.Value;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.codec.jsonb.JsonbCodec;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcClient;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The bytes that a message allocates on its whole way. All of it runs on the test's thread and on
 * virtual time, and the tests' JIT compiler removes no allocation, so the machine does not matter.
 * A budget is a tenth above the count, which a failure shows.
 */
@Tag("slow")
class AllocationTest {

    private static final int BURST = 100;
    private static final int BURSTS = 40;
    private static final Payload PAYLOAD = Payload.json("{\"text\":\"" + "x".repeat(116) + "\"}");

    private final SimulatedNodes nodes = new SimulatedNodes(1, Path.of("unused")).inMemory();
    private int done;

    public record Item(String article, int quantity, BigDecimal price) {}

    public record Order(long number, String customer, LocalDate delivery, List<Item> items) {}

    @AfterEach
    void stop() {
        nodes.close();
    }

    /**
     * Runs bursts of an operation, which must raise {@link #done}, and checks the median. The JVM
     * allocates on this thread too, when it loads a class or links a method in one of the bursts.
     */
    private void check(String way, long budget, Runnable operation) {
        ThreadMXBean meter = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] bytes = new long[BURSTS];
        for (int burst = 0; burst < BURSTS; burst++) {
            long before = meter.getCurrentThreadAllocatedBytes();
            done = 0;
            for (int i = 0; i < BURST; i++) {
                operation.run();
            }
            for (int millis = 0; millis < 1000 && done < BURST; millis++) {
                nodes.advance(Duration.ofMillis(1));
            }
            bytes[burst] = (meter.getCurrentThreadAllocatedBytes() - before) / BURST;
            assertThat(done).isEqualTo(BURST);
        }
        Arrays.sort(bytes);
        assertThat(bytes[BURSTS / 2]).as("the bytes of %s", way).isLessThanOrEqualTo(budget);
    }

    @ParameterizedTest
    @CsvSource({"a, 510", "b, 1580"})
    void aPublication(String receiver, long budget) {
        nodes.start("a", "b");
        nodes.client(receiver).topics().subscribe("t", Payload.class, message -> done++);
        nodes.advance(Duration.ofSeconds(1));
        TopicClient topics = nodes.client("a").topics();
        check(
                "a publication from a to " + receiver,
                budget,
                () -> topics.publishAsync(Publication.on("t").payload(PAYLOAD)));
    }

    @ParameterizedTest
    @CsvSource({"a, 1580", "b, 5800"})
    void aQueuedMessage(String owner, long budget) {
        nodes.start("a", "b");
        QueueClient at = nodes.client(owner).queues();
        at.create(QueueSpec.named("q"));
        at.<Payload>consume(ConsumerSpec.of("q").autoAck(true), Payload.class, delivery -> done++);
        nodes.advance(Duration.ofSeconds(1));
        QueueClient queues = nodes.client("a").queues();
        check(
                "a queued message from a to " + owner,
                budget,
                () -> queues.sendAsync("q", QueueMessage.of(PAYLOAD)));
    }

    @ParameterizedTest
    @CsvSource({"a, 3970", "b, 8700"})
    void aCall(String provider, long budget) {
        nodes.start("a", "b");
        nodes.client(provider).rpc().register(FunctionSpec.named("f"), call -> PAYLOAD);
        nodes.advance(Duration.ofSeconds(1));
        RpcClient rpc = nodes.client("a").rpc();
        check(
                "a call from a to " + provider,
                budget,
                () -> rpc.callAsync("f", PAYLOAD).thenRun(() -> done++));
    }

    @Test
    void aCacheHit() {
        nodes.start("a");
        CacheClient cache = nodes.client("a").cache("r");
        cache.put("k", PAYLOAD);
        check("a cache hit", 32, () -> done += cache.get("k", Payload.class).isPresent() ? 1 : 0);
    }

    @Test
    void aRecordThroughJsonb() {
        Item item = new Item("tea", 2, new BigDecimal("12.45"));
        Order order = new Order(4711, "customer", LocalDate.of(2027, 1, 31), List.of(item, item));
        try (JsonbCodec codec = new JsonbCodec()) {
            check(
                    "a record through JSON-B",
                    1500,
                    () ->
                            done +=
                                    order.equals(codec.decode(codec.encode(order), Order.class))
                                            ? 1
                                            : 0);
        }
    }

    @Test
    void aCachedRecordWithAList() {
        nodes.start("a");
        CacheClient cache = nodes.client("a").cache("r");
        Order order =
                new Order(
                        4711,
                        "customer",
                        LocalDate.of(2027, 1, 31),
                        List.of(new Item("tea", 2, BigDecimal.TEN)));
        cache.put("k", order);
        check(
                "a hit as a cached method reads it",
                280,
                () ->
                        done +=
                                order.equals(
                                                cache.getOrLoad(
                                                                "k",
                                                                Value.class,
                                                                key -> null,
                                                                PutOptions.NONE)
                                                        .as(Order.class))
                                        ? 1
                                        : 0);
    }

    @ParameterizedTest
    @CsvSource({"a, 1000", "b, 2150"})
    void aPublicationAmongAThousandSelectors(String receiver, long budget) {
        nodes.start("a", "b");
        for (int i = 0; i < 1_000; i++) {
            nodes.client(receiver)
                    .topics()
                    .subscribe(
                            SubscriptionSpec.of("t").selector("customer = 'c" + i + "'"),
                            Payload.class,
                            message -> done++);
        }
        nodes.advance(Duration.ofSeconds(1));
        TopicClient topics = nodes.client("a").topics();
        Publication publication = Publication.on("t").payload(PAYLOAD).header("customer", "c7");
        check(
                "a selected publication from a to " + receiver,
                budget,
                () -> topics.publishAsync(publication));
    }
}
