package io.mpreg.engine.queue;

import static io.mpreg.engine.queue.StreamSteps.fromFirst;
import static io.mpreg.engine.queue.StreamSteps.group;
import static io.mpreg.engine.queue.StreamSteps.offsets;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.api.stream.StreamStart;
import io.mpreg.engine.queue.QueueFixture.Inbox;
import io.mpreg.engine.topic.TopicPattern;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The settings of a stream, its sends, and its pages. */
class StreamSendTest {

    private final StreamSteps node = new StreamSteps();

    private static void refused(String field, Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.details()).containsEntry("field", field));
    }

    @Test
    void settingsThatAStreamCannotHaveAreRefusedByField() {
        refused("type", () -> node.create(spec -> spec.type(QueueType.PRIORITY)));
        refused("maxDepth", () -> node.create(spec -> spec.maxDepth(5)));
        refused("durability", () -> node.create(spec -> spec.durability(Durability.MEMORY)));
        refused("retainBytes", () -> node.create(spec -> spec.retainBytes(0)));
        refused("retainMs", () -> node.create(spec -> spec.retainTime(Duration.ZERO)));
        node.create();
        refused(
                "maxDepth",
                () -> node.client.configure(QueueSpec.builder("s").maxDepth(5).build()));
        refused(
                "retainMs",
                () ->
                        node.client.configure(
                                QueueSpec.builder("s").retainTime(Duration.ZERO).build()));
    }

    @Test
    void aChangeOfOtherSettingsKeepsTheRetention() {
        node.create();
        node.client.configure(QueueSpec.builder("s").maxRetries(1).build());
        node.client.configure(QueueSpec.builder("s").retainBytes(9).build());
        node.crash();
        assertThat(node.queue().settings().retainTime()).contains(Duration.ofDays(7));
        assertThat(node.queue().settings().retainBytes()).hasValue(9);
    }

    @Test
    void anOrdinaryQueueRefusesAStartOtherThanNext() {
        node.client.create(QueueSpec.named("s"));
        refused("from", () -> node.holding(fromFirst("a")));
        node.holding(group("a").from(StreamPosition.NEXT));
        assertThat(node.consumer.start()).isEmpty();
        assertThat(node.client.send("s", "x").offset()).isEmpty();
    }

    @Test
    void broadcastAndQuorumAreRefusedAndFireAndForgetIsKept() {
        node.create();
        QueueMessage message = QueueMessage.of("x");
        refused("guarantee", () -> node.client.send("s", message.guarantee(Guarantee.BROADCAST)));
        refused("guarantee", () -> node.client.send("s", message.guarantee(Guarantee.QUORUM)));
        assertThat(node.client.send("s", message.guarantee(Guarantee.FIRE_AND_FORGET)).offset())
                .hasValue(0);
        assertThat(node.acking(fromFirst("a")).bodies()).containsExactly("x");
    }

    @Test
    void aBroadcastOrQuorumWithATopicIsKeptForEachGroup() {
        node.create();
        DeferredSends deferred = node.engine.deferred();

        node.client.send("s", QueueMessage.of("a").topic("t.a").guarantee(Guarantee.BROADCAST));
        deferred.send(
                List.of(
                        deferred.reserveCopy(
                                "s", encoded("b").topic("t.b").guarantee(Guarantee.QUORUM), true)),
                new byte[1],
                0,
                Durability.OS);

        assertThat(node.acking(fromFirst("g")).bodies()).containsExactly("a", "b");
        assertThat(node.acking(fromFirst("h")).bodies()).containsExactly("a", "b");
    }

    @Test
    void noLimitOfDepthOrBytesAppliesAndAStoredMessageHoldsNoCapacity() {
        StreamSteps small = new StreamSteps(QueueTestSettings.limits(10, 500, 10), 1);
        small.client.create(QueueSpec.builder("s").maxDepth(2).build());
        small.client.configure(QueueSpec.builder("s").retainBytes(1_000).build());
        small.client.configure(QueueSpec.builder("s").maxRetries(1).build());
        small.send(50);
        assertThat(small.info().nextOffset()).isEqualTo(50);
        assertThat(small.queue().load()).isZero();
        assertThat(small.stats("s").sent()).isEqualTo(50);
    }

    @Test
    void aRefusedSendTakesNoOffsetAndNoKey() {
        node.create(spec -> spec.dedupe(Dedupe.ID));
        QueueMessage message = QueueMessage.of("x").dedupeId("k");
        node.store.full = true;
        assertThatThrownBy(() -> node.client.send("s", message)).hasMessageContaining("full");
        node.store.full = false;
        SendReceipt receipt = node.client.send("s", message);
        assertThat(receipt.duplicate()).isFalse();
        assertThat(receipt.offset()).hasValue(0);
    }

    @Test
    void aKeyCountsFromTheSendAndSurvivesACrash() {
        node.create(spec -> spec.dedupeWindow(Duration.ofMinutes(1)));
        node.holding(group("a"));
        node.send(1);
        QueueMessage message = QueueMessage.of("x").guarantee(Guarantee.EXACTLY_ONCE).dedupeId("k");
        node.client.send("s", message);
        SendReceipt again = node.client.send("s", message);
        assertThat(again.duplicate()).isTrue();
        assertThat(again.offset()).hasValue(1);
        node.pass(Duration.ofSeconds(61));
        assertThat(node.client.send("s", message).offset()).as("not pinned").hasValue(2);
        node.crash();
        assertThat(node.client.send("s", message).duplicate()).isTrue();
    }

    @Test
    void aTransactionAppendsInOrderBesideItsOrdinaryMessages() {
        node.create();
        node.client.create(QueueSpec.named("q"));
        DeferredSends deferred = node.engine.deferred();
        deferred.send(
                List.of(
                        deferred.reserveCopy("s", encoded("a"), true),
                        deferred.reserveCopy("q", encoded("b"), true),
                        deferred.reserveCopy(
                                "s", encoded("c").guarantee(Guarantee.FIRE_AND_FORGET), true)),
                new byte[1],
                0,
                Durability.OS);
        assertThat(node.acking(fromFirst("g")).bodies()).containsExactly("a", "c");
        assertThat(node.acking(ConsumerSpec.of("q")).bodies()).containsExactly("b");
        refused(
                "guarantee",
                () -> deferred.reserveCopy("s", encoded("d").guarantee(Guarantee.BROADCAST), true));
    }

    private QueueMessage encoded(String body) {
        return QueueMessage.of(Payload.json('"' + body + '"')).messageId(node.ulids.next());
    }

    @Test
    void aQueueThatBecomesAStreamDeliversEachMessageOnceAndInOrder() {
        node.client.create(QueueSpec.named("s"));
        node.client.send("s", "waiting");
        var racing = node.client.sendAsync("s", QueueMessage.of("racing"));
        node.client.configure(QueueSpec.builder("s").retainBytes(100).build());
        node.client.send("s", "appended");
        node.settle();
        assertThat(racing.toCompletableFuture().join().offset()).isEmpty();
        node.crash();
        Inbox first = node.acking(group("a"));
        assertThat(first.bodies()).containsExactly("waiting", "racing", "appended");
        assertThat(offsets(first)).containsExactly(-1L, -1L, 0L);
    }

    @Test
    void theGroupsOfAQueueBeginAtZeroEvenIfACrashLosesTheirCursors() {
        node.client.create(QueueSpec.named("s"));
        node.holding(group("a"));
        node.client.configure(QueueSpec.builder("s").retainBytes(100).build());
        node.crash();
        node.send(2);
        assertThat(offsets(node.acking(group("a")))).containsExactly(0L, 1L);
    }

    @Test
    void aPositionOutsideTheRetainedMessagesBecomesTheNearestOne() {
        node.create(spec -> spec.retainBytes(3));
        long start = node.time.millis();
        for (int i = 0; i < 5; i++) {
            node.send(1);
            node.tick();
        }
        assertThat(seek(StreamPosition.FIRST)).isEqualTo(new StreamStart(2, false));
        assertThat(seek(StreamPosition.offset(1))).isEqualTo(new StreamStart(2, true));
        assertThat(seek(StreamPosition.offset(5))).isEqualTo(new StreamStart(5, false));
        assertThat(seek(StreamPosition.offset(6))).isEqualTo(new StreamStart(5, true));
        assertThat(seek(at(start + 1_999))).isEqualTo(new StreamStart(2, true));
        assertThat(seek(at(start + 2_000))).isEqualTo(new StreamStart(2, false));
        assertThat(seek(at(start + 2_001))).isEqualTo(new StreamStart(3, false));
        assertThat(seek(at(start + 4_001))).isEqualTo(new StreamStart(5, true));
    }

    private StreamStart seek(StreamPosition to) {
        return node.stream().seek("a", to);
    }

    private static StreamPosition at(long millis) {
        return StreamPosition.time(Instant.ofEpochMilli(millis));
    }

    @Test
    void aPageEndsAtItsLimitItsBytesOrAfterALongSearch() {
        node.create();
        node.send(10_500, i -> QueueMessage.of("m").topic(i % 10_400 == 1 ? "a.hit" : "a.miss"));
        StreamPage two = node.stream().read(StreamPosition.offset(3), 2, Optional.empty(), 1 << 20);
        assertThat(two.messages()).extracting(StreamMessage::offset).containsExactly(3L, 4L);
        assertThat(two.next()).isEqualTo(5);
        StreamPage tiny = node.stream().read(StreamPosition.FIRST, 9, Optional.empty(), 1);
        assertThat(tiny.messages()).hasSize(1);
        assertThat(tiny.next()).isEqualTo(1);

        Optional<TopicPattern> hits = Optional.of(TopicPattern.of("*.hit"));
        StreamPage searched = node.stream().read(StreamPosition.FIRST, 9, hits, 1 << 20);
        assertThat(searched.messages()).extracting(StreamMessage::offset).containsExactly(1L);
        assertThat(searched.next()).isEqualTo(10_000);
        StreamPage rest = node.stream().read(StreamPosition.offset(10_000), 9, hits, 1 << 20);
        assertThat(rest.messages()).extracting(StreamMessage::offset).containsExactly(10_401L);
        assertThat(rest.next()).isEqualTo(10_500);
        refused("limit", () -> node.stream().read(StreamPosition.FIRST, 0, hits, 1));
    }

    @Test
    void depthAgeAndBrowsingFollowTheSlowestGroup() {
        node.client.create(QueueSpec.named("s"));
        node.client.send("s", "old");
        node.client.configure(QueueSpec.builder("s").retainBytes(100).build());
        node.send(5);
        node.stream().seek("slow", StreamPosition.offset(2));
        node.stream().seek("fast", StreamPosition.offset(4));
        assertThat(node.stats("s").depth()).isEqualTo(1 + 3);
        assertThat(node.engine.gauges().get("s").ready()).isEqualTo(1 + 3 + 1);
        assertThat(node.client.browse("s", 3))
                .extracting(one -> one.payload().text())
                .containsExactly("\"old\"", "\"m2\"", "\"m3\"");

        node.client.purge("s");
        node.send(1);
        node.pass(Duration.ofSeconds(5));
        assertThat(node.stats("s").oldestAgeMs()).isEqualTo(5_000);
        assertThat(node.engine.gauges().get("s").oldestMs()).isEqualTo(5_000);
    }
}
