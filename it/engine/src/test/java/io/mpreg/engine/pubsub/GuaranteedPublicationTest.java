package io.mpreg.engine.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.mpreg.api.Correlation;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Priority;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.WaitingMessage;
import io.mpreg.api.route.Explanation;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.Subscription;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.engine.system.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every publication was fire and forget, whatever its guarantee said. */
@Tag("slow")
class GuaranteedPublicationTest {

    private static final int TIMEOUT_S = 30;

    @TempDir Path data;

    private ThreadedNode node;
    private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

    @BeforeEach
    void start() {
        node = ThreadedNode.withClients(data, GuaranteedPublicationTest::small);
    }

    /** At most four messages under a durable name. */
    private static NodeSettings small(NodeSettings all) {
        return RecordCopy.of(all)
                .with("pubSub", PubSubTestSettings.durable(4, Duration.ofHours(1)))
                .build();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private MpregClient client(boolean bridged) {
        return bridged ? node.bridged : node.direct;
    }

    private void queue(String name, int depth) {
        node.direct.queues().create(QueueSpec.builder(name).maxDepth(depth).build());
        node.direct.queues().bind(QueueBinding.of(name, "orders.#"));
    }

    private Subscription durable(MpregClient client, String name) {
        return client.topics()
                .subscribe(
                        SubscriptionSpec.of("orders.#").durable(name).persistent(true),
                        Integer.class,
                        message -> heard.add(message.body()));
    }

    private List<Object> waiting(String queue) {
        return node.direct.queues().browse(queue, 100).stream()
                .map(WaitingMessage::payload)
                .<Object>map(payload -> Integer.valueOf(payload.text()))
                .toList();
    }

    private static Publication order(int number, Guarantee guarantee) {
        return Publication.on("orders.placed").payload(number).guarantee(guarantee);
    }

    private Object next() throws InterruptedException {
        return heard.poll(TIMEOUT_S, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reachesBoundQueuesAndPersistentNamesAndNamesThem(boolean bridged) throws Exception {
        queue("a", 10);
        queue("b", 10);
        durable(node.direct, "d").close();
        for (Guarantee guarantee : Guarantee.values()) {
            PublishReceipt receipt =
                    client(bridged).topics().publish(order(guarantee.ordinal(), guarantee));
            boolean kept = guarantee != Guarantee.FIRE_AND_FORGET;
            assertThat(receipt.isKept()).isEqualTo(kept);
            assertThat(receipt.queues())
                    .containsExactlyInAnyOrder(kept ? new String[] {"a", "b"} : new String[0]);
            assertThat(receipt.durables()).isEqualTo(kept ? List.of("d") : List.of());
            assertThat(receipt.duplicate()).isFalse();
        }
        assertThat(waiting("a")).containsExactlyInAnyOrder(1, 2, 3, 4);
        assertThat(waiting("b")).containsExactlyInAnyOrder(1, 2, 3, 4);
        // The capacity is four, so the message without a guarantee is dropped.
        durable(node.direct, "d");
        assertThat(List.of(next(), next(), next(), next())).containsExactly(1, 2, 3, 4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saysThatNobodyKeepsIt(boolean bridged) {
        node.direct.topics().subscribe("orders.#", Integer.class, message -> {});
        PublishReceipt receipt =
                client(bridged).topics().publish(order(1, Guarantee.AT_LEAST_ONCE));
        assertThat(receipt.matched()).isEqualTo(1);
        assertThat(receipt.isKept()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void isOneMessageForAllReceiversIfItIsToComeExactlyOnce(boolean bridged) throws Exception {
        queue("a", 10);
        durable(node.direct, "d").close();
        node.direct.topics().subscribe("orders.#", Integer.class, message -> heard.add("live"));
        Ulid id = new Ulid(1, 2);
        Publication once = order(7, Guarantee.EXACTLY_ONCE).messageId(id);
        for (int i = 0; i < 3; i++) {
            PublishReceipt receipt = client(bridged).topics().publish(once);
            assertThat(receipt.messageId()).isEqualTo(id);
            assertThat(receipt.duplicate()).isEqualTo(i > 0);
            assertThat(receipt.queues()).containsExactly("a");
            assertThat(receipt.durables()).containsExactly("d");
            assertThat(receipt.matched()).isEqualTo(2);
        }
        // The queue also recognizes the id when it comes through sendVia.
        node.direct
                .queues()
                .sendVia(
                        "orders.placed",
                        io.mpreg.api.queue.QueueMessage.of(7)
                                .messageId(id)
                                .guarantee(Guarantee.EXACTLY_ONCE),
                        io.mpreg.api.queue.SendStrategy.FANOUT_ALL);
        assertThat(waiting("a")).containsExactly(7);
        assertThat(next()).isEqualTo("live");
        client(bridged).topics().publish("orders.last", 8);
        assertThat(next()).isEqualTo("live");
        durable(node.direct, "d");
        assertThat(List.of(next(), next())).containsExactly(7, 8);
        assertThat(heard).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesTheFullDestinationAndReachesNoOther(boolean bridged) {
        queue("full", 1);
        queue("roomy", 10);
        node.direct.queues().send("full", 0);
        Publication order = order(1, Guarantee.EXACTLY_ONCE).messageId(new Ulid(3, 4));
        assertThatThrownBy(() -> client(bridged).topics().publish(order))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> {
                            assertThat(e.code()).isEqualTo(ErrorCode.LIMIT_REACHED);
                            assertThat(e).hasMessageContainingAll("'full'", "capacity");
                            assertThat(e.details())
                                    .containsEntry("queues", List.of())
                                    .containsEntry("refused", Map.of("full", "MPREG-1429"))
                                    .containsKeys("retryAfterMs", "messageId");
                        });
        assertThatThrownBy(
                        () ->
                                client(bridged)
                                        .topics()
                                        .publishAsync(order)
                                        .toCompletableFuture()
                                        .join())
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(MpregException.class);
        assertThat(waiting("roomy")).isEmpty();
        node.direct.queues().purge("full");
        assertThat(client(bridged).topics().publish(order).queues())
                .containsExactlyInAnyOrder("full", "roomy");
        assertThat(waiting("full")).containsExactly(1);
        assertThat(waiting("roomy")).containsExactly(1);
    }

    @Test
    void dropsNothingFromADurableNameThatWasConfirmed() throws Exception {
        durable(node.direct, "d").close();
        for (int i = 0; i < 4; i++) {
            node.direct.topics().publish(order(i, Guarantee.AT_LEAST_ONCE));
        }
        Publication more = order(4, Guarantee.EXACTLY_ONCE).messageId(new Ulid(5, 6));
        assertThatThrownBy(() -> node.direct.topics().publish(more))
                .hasMessageContainingAll("durable name 'd'", "capacity of 4");
        node.direct.topics().publish("orders.placed", 5);
        durable(node.direct, "d");
        assertThat(List.of(next(), next(), next(), next())).containsExactly(0, 1, 2, 3);
        await().until(
                        () ->
                                node.node
                                        .exchange()
                                        .subscriptionViews()
                                        .allMatch(view -> view.pending() == 0));
        assertThat(node.direct.topics().publish(more).durables()).containsExactly("d");
        assertThat(next()).isEqualTo(4);
        assertThat(heard).isEmpty();
    }

    @Test
    void survivesTheNode() throws Exception {
        queue("a", 10);
        durable(node.direct, "d").close();
        node.bridged.topics().publish(order(1, Guarantee.AT_LEAST_ONCE));
        node.close();
        node = ThreadedNode.withClients(data);
        assertThat(waiting("a")).containsExactly(1);
        durable(node.direct, "d");
        assertThat(next()).isEqualTo(1);
    }

    @Test
    void hasItsGuaranteeInTheQueues() throws Exception {
        queue("a", 10);
        for (int i = 0; i < 3; i++) {
            node.direct
                    .queues()
                    .consume(
                            ConsumerSpec.of("a").id("c" + i),
                            Integer.class,
                            delivery -> {
                                heard.add(delivery.body());
                                delivery.ack();
                            });
        }
        node.bridged.topics().publish(order(1, Guarantee.BROADCAST));
        assertThat(List.of(next(), next(), next())).containsExactly(1, 1, 1);
        node.bridged.topics().publish(order(2, Guarantee.QUORUM).requiredAcks(3));
        assertThat(List.of(next(), next(), next())).containsExactly(2, 2, 2);
        node.bridged.topics().publish(order(3, Guarantee.AT_LEAST_ONCE));
        assertThat(next()).isEqualTo(3);
        assertThat(heard.poll(50, TimeUnit.MILLISECONDS)).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void passesPriorityAndTimeToLiveToQueues(boolean bridged) {
        queue("a", 10);
        client(bridged)
                .topics()
                .publish(
                        order(1, Guarantee.AT_LEAST_ONCE)
                                .priority(Priority.CRITICAL)
                                .timeToLive(Duration.ofMillis(1)));
        client(bridged).topics().publish(order(2, Guarantee.AT_LEAST_ONCE).priority(Priority.BULK));
        List<WaitingMessage> all = node.direct.queues().browse("a", 10);
        assertThat(all.get(all.size() - 1).priority()).isEqualTo(-2);
        assertThatThrownBy(
                        () ->
                                client(bridged)
                                        .topics()
                                        .publish(order(3, Guarantee.BROADCAST).requiredAcks(2)))
                .hasMessageContaining("requiredAcks");
        assertThatThrownBy(
                        () ->
                                client(bridged)
                                        .topics()
                                        .publish(
                                                order(3, Guarantee.BROADCAST)
                                                        .timeToLive(Duration.ofSeconds(-1))))
                .hasMessageContaining("ttlMs");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inheritsThePublishersCorrelationId(boolean bridged) throws Exception {
        queue("a", 10);
        client(bridged)
                .topics()
                .<Integer>subscribe(
                        "first",
                        Integer.class,
                        message ->
                                heard.add(
                                        client(bridged)
                                                .topics()
                                                .publish(order(1, Guarantee.AT_LEAST_ONCE))
                                                .correlationId()));
        PublishReceipt first = client(bridged).topics().publish("first", 1);
        assertThat(next()).isEqualTo(first.correlationId());
        client(bridged).topics().publish(Publication.on("first").correlationId("mine"));
        assertThat(next()).isEqualTo("mine");
        assertThat(node.direct.queues().browse("a", 10))
                .extracting(message -> message.headers().correlationId().orElse(""))
                .containsExactly(first.correlationId(), "mine");
        assertThat(Correlation.current()).isEmpty();
    }

    @Test
    void doesNotMakeAQueueAgainThatWasDeleted() {
        queue("a", 10);
        node.direct.queues().delete("a");
        assertThat(node.direct.topics().publish(order(1, Guarantee.AT_LEAST_ONCE)).isKept())
                .isFalse();
        assertThat(node.direct.queues().list()).doesNotContain("a");
    }

    private void restart() {
        node.close();
        node = ThreadedNode.withClients(data);
    }

    @Test
    void keepsItsPayloadWhenTheNameStopsBeingPersistent() throws Exception {
        String large = "x".repeat(2_000);
        durable(node.direct, "d").close();
        node.direct.topics().publish(order(0, Guarantee.AT_LEAST_ONCE).payload(large));
        restart();
        node.direct
                .topics()
                .subscribe(
                        SubscriptionSpec.of("orders.#").durable("d"),
                        Payload.class,
                        message -> heard.add(message.payload().text()));
        assertThat(next()).isEqualTo('"' + large + '"');
    }

    @Test
    void displacesAnUnguaranteedMessageBehindAGuaranteedOne() throws Exception {
        durable(node.direct, "d").close();
        node.direct.topics().publish(order(0, Guarantee.AT_LEAST_ONCE));
        for (int i = 1; i < 4; i++) {
            node.direct.topics().publish(order(i, Guarantee.FIRE_AND_FORGET));
        }
        node.direct.topics().publish(order(4, Guarantee.AT_LEAST_ONCE));
        durable(node.direct, "d");
        assertThat(List.of(next(), next(), next(), next())).containsExactly(0, 2, 3, 4);
    }

    @Test
    void displacesAnExpiredMessage() throws Exception {
        durable(node.direct, "d").close();
        for (int i = 0; i < 4; i++) {
            node.direct
                    .topics()
                    .publish(order(i, Guarantee.AT_LEAST_ONCE).timeToLive(Duration.ofMillis(1)));
        }
        assertThat(heard.poll(20, TimeUnit.MILLISECONDS)).isNull();
        node.direct.topics().publish(order(4, Guarantee.AT_LEAST_ONCE));
        durable(node.direct, "d");
        assertThat(next()).isEqualTo(4);
    }

    @Test
    void isStoredOnceIfItIsRepeatedAfterARestart() throws Exception {
        durable(node.direct, "d").close();
        Publication once = order(1, Guarantee.EXACTLY_ONCE).messageId(new Ulid(7, 8));
        node.direct.topics().publish(once);
        restart();
        assertThat(node.direct.topics().publish(once).durables()).containsExactly("d");
        node.direct.topics().publish("orders.last", 2);
        durable(node.direct, "d");
        assertThat(List.of(next(), next())).containsExactly(1, 2);
    }

    @Test
    void reachesQueuesByThePolicyOfItsOwnPriority() {
        queue("a", 10);
        node.direct
                .routing()
                .put(
                        RoutePolicy.of("strict", "orders.#")
                                .priorities(Priority.NORMAL)
                                .maxLatency(Duration.ofMillis(1)));
        Publication order = order(1, Guarantee.AT_LEAST_ONCE);
        assertThat(node.direct.topics().publish(order).queues()).isEmpty();
        assertThat(node.direct.topics().publish(order.priority(Priority.HIGH)).queues())
                .containsExactly("a");
    }

    @Test
    void isNotAssumedWhenAControlTopicIsExplained() {
        queue("a", 10);
        node.direct.queues().bind(QueueBinding.of("a", "#"));
        Explanation explained = node.direct.explain("mpreg.pubsub.subscription.s.created");
        assertThat(explained.receivers()).isEmpty();
        assertThat(explained.excluded())
                .extracting(Explanation.Exclusion::reason)
                .containsExactly("control events do not reach queues");
    }
}
