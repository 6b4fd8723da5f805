package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.PublishReceipt;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.engine.RecordCopy;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.wire.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A persistent name keeps a guaranteed message until its client has acknowledged or read it. */
class AcknowledgedMessagesTest {

    private static final int CAPACITY = 300;

    private final HeapQueueDisk store = new HeapQueueDisk();
    private final SessionNode node =
            new SessionNode(
                    SessionSettings.defaults(),
                    RecordCopy.of(PubSubSettings.defaults())
                            .with("durableMessages", CAPACITY)
                            .build(),
                    MemoryBudget.unlimited(),
                    store.open());
    private final TopicClient publisher = node.localTopics();
    private final WireClient client = node.connect();
    private long published;
    private boolean continues = true;

    @AfterEach
    void stop() {
        node.close();
    }

    private Object subscribe(WireClient by, boolean acks) {
        return subscribe(by, acks, "name", "t");
    }

    private Object subscribe(WireClient by, boolean acks, String name, String pattern) {
        return by.ok(
                        "subscribe",
                        "subscription",
                        "s",
                        "patterns",
                        List.of(pattern),
                        "durable",
                        name,
                        "persistent",
                        true,
                        "acks",
                        acks,
                        "continues",
                        continues)
                .get("replayed");
    }

    private CompletableFuture<PublishReceipt> publish(Guarantee guarantee) {
        var receipt =
                publisher.publishAsync(
                        Publication.on("t").payload(published++).guarantee(guarantee));
        node.settle();
        return receipt.toCompletableFuture();
    }

    private void publish(int count) {
        for (int i = 0; i < count; i++) {
            assertThat(publish(Guarantee.AT_LEAST_ONCE)).isNotCompletedExceptionally();
        }
    }

    @Test
    void theGreetingTellsWhetherNamesCanBeShared() {
        assertThat(client.ok("hello", "features", List.of("leaving", "shared", "unknown")))
                .containsEntry("features", List.of("leaving", "shared"));
    }

    @Test
    void requestsBehindASubscriptionWaitForIt() {
        client.ask(
                "subscribe",
                "subscription",
                "s",
                "patterns",
                List.of("t"),
                "durable",
                "name",
                "persistent",
                true,
                "credit",
                0);
        String credit = client.ask("credit", "subscription", "s", "n", 1);
        client.ask("publish", "topic", "t", "payload", 7);
        node.settle();
        assertThat(client.replyTo(credit)).containsEntry("op", "ok");
        assertThat(payloads(client)).containsExactly(7L);
    }

    @Test
    void aRequestOfAClosedSessionTakesNoName() {
        WireClient former = node.connect();
        subscribe(client, true);
        former.session.frame(
                Json.write(
                        WireClient.request(
                                "1",
                                "subscribe",
                                "patterns",
                                List.of("t"),
                                "durable",
                                "name",
                                "persistent",
                                true)));
        former.session.closed("lost");
        publish(1);
        assertThat(client.pushes("subscription.ended")).isEmpty();
        assertThat(payloads(client)).containsExactly(0L);
    }

    private static List<Object> field(WireClient of, String op, String name) {
        return of.pushes(op).stream().map(push -> push.get(name)).toList();
    }

    private static List<Object> payloads(WireClient of) {
        return field(of, "message", "payload");
    }

    private static List<Object> marks(WireClient of) {
        return field(of, "subscription.mark", "mark");
    }

    private static List<Long> numbers(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    private List<Object> nextSubscriberGets() {
        WireClient next = node.connect();
        Object replayed = subscribe(next, true);
        List<Map<String, Object>> got = next.pushes("message");
        assertThat(got).allMatch(push -> push.get("replayed").equals(true));
        assertThat(replayed).isEqualTo((long) got.size());
        return got.stream().map(push -> push.get("payload")).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSubscriberThatDiesBeforeItReadsLosesNothing(boolean acks) {
        subscribe(client, acks);
        client.cut();
        publish(CAPACITY);

        WireClient dying = node.connect();
        subscribe(dying, acks);
        assertThat(payloads(dying)).hasSize(CAPACITY);
        dying.cut();

        assertThat(nextSubscriberGets()).isEqualTo(numbers(0, CAPACITY));
    }

    @Test
    void onlyGuaranteedMessagesHaveMarksAndComeAgain() {
        subscribe(client, true);
        publish(2);
        assertThat(publish(Guarantee.FIRE_AND_FORGET)).isCompleted();
        publish(1);

        List<Map<String, Object>> frames = client.rest();
        assertThat(frames)
                .extracting(push -> push.getOrDefault("payload", "mark"))
                .containsExactly("mark", 0L, "mark", 1L, 2L, "mark", 3L);
        client.ok("subscription.ack", "durable", "name", "mark", frames.get(0).get("mark"));

        assertThat(client.probes).isEmpty();
        assertThat(store.size()).isEqualTo(2);
        assertThat(nextSubscriberGets()).containsExactly(1L, 3L);
    }

    @Test
    void anAcknowledgementCountsAfterTheUnsubscriptionButNotAfterATakeover() {
        subscribe(client, true);
        publish(4);
        List<Object> marks = marks(client);
        client.ok("unsubscribe", "subscription", "s");

        client.ok("subscription.ack", "durable", "name", "mark", marks.get(1));
        assertThat(nextSubscriberGets()).containsExactly(2L, 3L);
        client.ok("subscription.ack", "durable", "name", "mark", marks.get(3));
        client.ok("subscription.ack", "durable", "name", "mark", Long.MAX_VALUE);

        assertThat(nextSubscriberGets()).containsExactly(2L, 3L);
    }

    @Test
    void nobodyElseCanAcknowledge() {
        subscribe(client, true);
        publish(1);
        Object mark = marks(client).get(0);
        WireClient other = node.connect("ann", "mpreg-client");
        subscribe(other, true, "name", "other");

        other.ok("subscription.ack", "durable", "name", "mark", mark);
        assertThat(node.connect().error("subscription.ack", "durable", "name", "mark", mark))
                .isEqualTo("MPREG-1400");

        assertThat(store.size()).isOne();
    }

    @Test
    void unacknowledgedMessagesTakeRoom() {
        subscribe(client, true);
        publish(CAPACITY);

        assertThat(publish(Guarantee.AT_LEAST_ONCE)).isCompletedExceptionally();
        client.ok("subscription.ack", "durable", "name", "mark", marks(client).get(0));

        publish(1);
        assertThat(store.size()).isEqualTo(CAPACITY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProbeProvesWhatWasSentBeforeIt(boolean probeBlocks) {
        client.probeBlocks = probeBlocks;
        subscribe(client, false);
        publish(3);
        assertThat(client.rest()).extracting(push -> push.get("payload")).isEqualTo(numbers(0, 3));
        assertThat(store.size()).isEqualTo(3);

        answerProbe();
        assertThat(store.size()).isEqualTo(2);
        answerProbe();

        assertThat(store.size()).isZero();
        assertThat(client.probes).isEmpty();
    }

    private void answerProbe() {
        client.probes.remove().run();
        node.settle();
    }

    @Test
    void aProbeWaitsForTheMessagesInTheOutbox() {
        subscribe(client, false);
        client.reads = false;
        publish(3);
        assertThat(client.probes).isEmpty();

        client.read();
        answerProbe();

        assertThat(store.size()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsReadAfterTheClientHasLeftTheNameComesAgain(boolean replaces) {
        subscribe(client, false);
        publish(2);
        if (replaces) {
            subscribe(client, false, "another", "u");
        } else {
            client.ok("unsubscribe", "subscription", "s");
        }

        answerProbe();
        answerProbe();

        assertThat(nextSubscriberGets()).containsExactly(0L, 1L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplacementRepeatsNothingAndLosesNothing(boolean acks) {
        subscribe(client, acks);
        publish(3);
        List<Object> got = new ArrayList<>(payloads(client));

        assertThat(subscribe(client, acks)).isEqualTo(0L);
        publish(1);
        got.addAll(payloads(client));
        if (acks) {
            client.ok("subscription.ack", "durable", "name", "mark", marks(client).get(0));
        } else {
            answerProbe();
        }

        assertThat(got).isEqualTo(numbers(0, 4));
        assertThat(nextSubscriberGets()).isEqualTo(numbers(1, 4));
    }

    @Test
    void aClientThatDoesNotKnowOfItsEarlierSubscriptionGetsTheMessagesAgain() {
        subscribe(client, true);
        publish(2);
        client.rest();
        continues = false;

        assertThat(subscribe(client, true)).isEqualTo(2L);

        assertThat(payloads(client)).containsExactly(0L, 1L);
    }

    @Test
    void anAcknowledgementEndsNothingThatTheOutboxHasDiscarded() {
        subscribe(client, true, "name", "#");
        client.reads = false;
        client.ask("ping");
        var unused =
                publisher.publishAsync(
                        Publication.on("u").payload(-1).guarantee(Guarantee.AT_LEAST_ONCE));
        publish(1);
        client.ask("subscribe", "subscription", "s", "patterns", List.of("t"));
        client.reads = true;
        client.read();
        assertThat(payloads(client)).containsExactly(0L);

        client.ok("subscription.ack", "durable", "name", "mark", marks(client).get(0));

        assertThat(store.size()).isEqualTo(2);
    }

    @Test
    void otherPatternsDropTheUnacknowledgedMessagesThatTheyDoNotMatch() {
        subscribe(client, true);
        publish(2);

        assertThat(subscribe(node.connect(), true, "name", "u")).isEqualTo(0L);

        assertThat(store.size()).isZero();
    }
}
