package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.test.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits and timers of a node drop confirmed messages only if a user has set them. */
@Tag("slow")
class NoDefaultDropsTest {

    private static final Duration WEEKEND = Duration.ofHours(50);
    private static final SubscriptionSpec AUDIT =
            SubscriptionSpec.of("orders.#").durable("audit").persistent(true);

    private TestNode node;
    private QueueClient queues;

    private void start(String key, String value) {
        node = TestNode.start(Map.of(key, value));
        queues = node.client().queues();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private List<Integer> consume(String group) {
        List<Integer> got = new ArrayList<>();
        var consumer =
                queues.<Integer>consume(
                        ConsumerSpec.of("q").group(group).autoAck(true),
                        Integer.class,
                        delivery -> got.add(delivery.body()));
        node.settle();
        consumer.close();
        return got;
    }

    private String alerts() {
        return node.client().monitor().alerts().toString();
    }

    @ParameterizedTest
    @CsvSource({"'',1", "never,1", "1d,0"})
    void aNameKeepsItsMessages(String time, int kept) {
        start("mpreg.pubsub.durable-time", time);
        TopicClient topics = node.client().topics();
        for (var name :
                List.of(AUDIT, SubscriptionSpec.of("quiet").durable("empty").persistent(true))) {
            topics.subscribe(name, Integer.class, message -> {}).close();
        }
        topics.publish(Publication.on("orders.paid").payload(1).guarantee(Guarantee.AT_LEAST_ONCE));

        node.advance(WEEKEND);

        assertThat(queues.list()).hasSize(kept);
        List<Integer> got = new ArrayList<>();
        topics.<Integer>subscribe(AUDIT, Integer.class, message -> got.add(message.body()));
        node.settle();
        assertThat(got).hasSize(kept);
    }

    @Test
    void aGroupKeepsItsBacklogUntilItIsDeleted() {
        start("mpreg.queue.group-time", "");
        queues.create(QueueSpec.named("q"));
        List.of("weekdays", "retired", "empty").forEach(this::consume);
        queues.send("q", 1);
        consume("empty");

        node.advance(WEEKEND);

        assertThat(alerts()).contains("[retired, weekdays]", "mpreg queue rm-group");
        assertThat(queues.deleteGroup("q", "retired")).isTrue();
        assertThat(consume("weekdays")).containsExactly(1);
        assertThat(queues.info("q").orElseThrow().stats().depth()).isZero();
        assertThat(queues.deadLetters("q", 1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"never,0", "1d,1"})
    void onlyATimeDeletesAGroupWithMessages(String time, int dead) {
        start("mpreg.queue.group-time", time);
        queues.create(QueueSpec.named("q"));
        List.of("absent", "present").forEach(this::consume);
        queues.consume(
                ConsumerSpec.of("q").group("present").autoAck(true), Integer.class, delivery -> {});
        queues.send("q", 1);

        node.advance(WEEKEND);

        assertThat(queues.deadLetters("q", 9)).hasSize(dead);
        assertThat(consume("absent")).hasSize(1 - dead);
    }

    @ParameterizedTest
    @CsvSource({"never,1", "1d,0"})
    void onlyATimeDropsACallByTopic(String time, int kept) {
        start("mpreg.rpc.durable-time", time);
        FunctionSpec bill = FunctionSpec.named("bill").topics("orders.#");
        List<String> calls = new ArrayList<>();
        var provider = node.client().rpc().register(bill, call -> calls.add("early"));
        node.settle();
        provider.close();
        node.client()
                .topics()
                .publish(
                        Publication.on("orders.paid")
                                .payload(1)
                                .guarantee(Guarantee.AT_LEAST_ONCE));

        node.advance(WEEKEND);
        node.client().rpc().register(bill, call -> calls.add("late"));
        node.advance(Duration.ofMinutes(10));

        assertThat(calls).hasSize(kept).doesNotContain("early");
    }

    @ParameterizedTest
    @CsvSource({"never,0", "10000,1"})
    void onlyANumberDeletesTheOldestDeadLetters(String limit, String oldest) {
        start("mpreg.queue.max-dead-letters", limit);

        rejectAll(QueueSpec.builder("q"), 10_001);

        assertThat(queues.deadLetters("q", 1).get(0).payload().text()).isEqualTo(oldest);
    }

    private void rejectAll(QueueSpec.Builder queue, int messages) {
        queues.create(queue.build());
        queues.consume(
                "q", Integer.class, delivery -> delivery.nack(Refusal.deadLetter("no database")));
        for (int i = 0; i < messages; i++) {
            queues.send("q", i);
            node.settle();
        }
        node.advance(Duration.ofMinutes(10));
    }

    private long died() {
        return queues.info("q").orElseThrow().stats().deadLettered();
    }

    @Test
    void tooManyDeadLettersRefuseSenders() {
        start("mpreg.queue.max-dead-letters", "");
        rejectAll(QueueSpec.builder("q").maxDepth(100), 10_100);

        assertThat(queues.deadLetters("q", 1).get(0).payload().text()).isEqualTo("0");
        assertThat(alerts()).contains("dead_backlog");
        assertThatThrownBy(() -> queues.send("q", -1))
                .isInstanceOf(MpregLimitException.class)
                .hasMessageContaining("dead letters");

        queues.purgeDeadLetters("q");
        queues.send("q", -1);
        node.advance(Duration.ofMinutes(1));
        assertThat(alerts()).doesNotContain("dead_backlog");
    }

    @Test
    void tooManyDeadLettersStopAStreamsGroups() {
        start("mpreg.queue.max-dead-letters", "");
        rejectAll(QueueSpec.builder("q").retainTime(WEEKEND), 20_300);
        assertThat(died()).isEqualTo(20_000);

        queues.purgeDeadLetters("q");
        node.advance(Duration.ofSeconds(5));

        assertThat(died()).isEqualTo(20_300);
    }

    @ParameterizedTest
    @CsvSource({"'',60", "never,60", "50,50"})
    void aSendByTopicReachesEveryQueue(String limit, int reached) {
        start("mpreg.queue.max-fan-out", limit);
        for (int i = 0; i < 60; i++) {
            queues.create(QueueSpec.named("q" + i));
            queues.bind(QueueBinding.of("q" + i, "orders.#"));
        }

        assertThat(queues.sendVia("orders.paid", 1).queues()).hasSize(reached);
    }

    @Test
    void sendViaFailsForAFullQueueAndItsRepetitionDoublesNothing() {
        start("mpreg.queue.strategy", "FANOUT_ALL");
        queues.create(QueueSpec.builder("q").maxDepth(1).build());
        queues.create(QueueSpec.named("roomy"));
        List.of("q", "roomy").forEach(queue -> queues.bind(QueueBinding.of(queue, "orders")));
        queues.sendVia("orders", 1);
        QueueMessage second = QueueMessage.of(2).guarantee(Guarantee.EXACTLY_ONCE).dedupeId("2");

        assertThatThrownBy(() -> queues.sendVia("orders", second, SendStrategy.FANOUT_ALL))
                .isInstanceOfSatisfying(
                        MpregLimitException.class,
                        full ->
                                assertThat(full.details())
                                        .containsEntry("queues", List.of())
                                        .containsKey("retryAfterMs"));
        assertThat(consume("g")).containsExactly(1);
        queues.sendVia("orders", second, SendStrategy.FANOUT_ALL);
        assertThat(consume("g")).containsExactly(2);
        assertThat(queues.browse("roomy", 9)).hasSize(2);
    }
}
