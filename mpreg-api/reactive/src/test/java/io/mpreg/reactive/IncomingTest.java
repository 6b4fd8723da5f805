package io.mpreg.reactive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.spi.ThreadTransaction;
import io.mpreg.api.topic.Publication;
import io.mpreg.client.ApplicationRuntime;
import io.mpreg.client.Receivers;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Incoming channels. */
class IncomingTest extends ChannelCase {

    public record Order(int id, List<String> lines) {}

    private Downstream consume(Type type, long demand, String... attributes) {
        return consume(channels(type), demand, attributes);
    }

    private Downstream consume(Channels channels, long demand, String... attributes) {
        Downstream downstream =
                Downstream.of(channels.incoming(ChannelConfig.of(name, attributes)), demand);
        await().until(() -> !channels.missesPublications());
        return downstream;
    }

    private void send(List<?> payloads) {
        payloads.forEach(payload -> other.queues().send(name, payload));
    }

    private List<DeadLetter> deadLetters(int expected) {
        return await().until(
                        () -> other.queues().deadLetters(name, 10), all -> all.size() == expected);
    }

    @Test
    void aTransactionThatAMethodLeavesOpenIsRolledBackAndItsMessageComesAgain() {
        AtomicBoolean open = new AtomicBoolean();
        ThreadTransaction transaction =
                new ThreadTransaction() {
                    @Override
                    public boolean inTransaction() {
                        return open.get();
                    }

                    @Override
                    public void rollBack() {
                        open.set(false);
                    }
                };
        Channels channels =
                stoppedLater(
                        new Channels(
                                rig.bean(MpregClient.class),
                                any -> Set.of(int.class),
                                new ChannelMethods(),
                                new Receivers(),
                                transaction));
        channels.start(rig.bean(ApplicationRuntime.class));
        List<Boolean> foundOpen = new CopyOnWriteArrayList<>();
        Downstream method =
                new Downstream() {
                    @Override
                    public void onNext(Message<?> message) {
                        foundOpen.add(open.getAndSet(true));
                        message.ack();
                        // Only the second call commits.
                        open.set(foundOpen.size() == 1);
                    }
                };
        channels.incoming(ChannelConfig.of(name)).subscribe(method);
        method.subscription.request(9);
        other.queues().send(name, 1);

        await().until(() -> stats().acknowledged() == 1 && !open.get());
        assertThat(foundOpen).containsExactly(false, false);
    }

    @Test
    void recordsArriveInOrderWithTheirHeaders() throws Exception {
        Downstream orders = consume(Order.class, 2);
        other.queues()
                .send(name, QueueMessage.of(new Order(1, List.of("tea"))).header("region", "eu"));
        send(List.of(new Order(2, List.of())));

        Message<?> first = orders.next();

        assertThat(first.getPayload()).isEqualTo(new Order(1, List.of("tea")));
        assertThat(first.unwrap(MpregMetadata.class).headers().get("region")).contains("eu");
        assertThat(first.unwrap(Map.class).get("region")).isEqualTo("eu");
        assertThat(orders.acknowledge(1)).containsExactly(new Order(2, List.of()));
        await().until(() -> stats().acknowledged() == 1);
        first.withPayload("another").ack();
        await().until(() -> stats().acknowledged() == 2);
    }

    @Test
    void bytesArriveAsTheyAre() throws Exception {
        send(List.of(new Payload("image/png", new byte[] {0, -1}), Payload.json("{\"a\":1}")));

        assertThat(consume(byte[].class, 2).acknowledge(2))
                .containsExactly(new byte[] {0, -1}, "{\"a\":1}".getBytes(UTF_8));
    }

    @Test
    void aPayloadThatDoesNotFitWaitsForAnotherVersionAndTheChannelGoesOn() throws Exception {
        send(List.of("text", Payload.NULL, new Order(3, List.of())));

        assertThat(consume(Order.class, 1).acknowledge(1)).containsExactly(new Order(3, List.of()));
        assertThat(deadLetters(1))
                .allMatch(dead -> dead.lastError().contains("null cannot become"));
        assertThat(warnings).singleElement().asString().contains(name, "do not fit", "Order");
        assertThat(consume(String.class, 1).acknowledge(1)).containsExactly("text");
    }

    public record Unloadable(int id) {
        static final int BROKEN = Integer.parseInt("no number");
    }

    @Test
    void aTypeThatCannotBeLoadedDoesNotStallTheChannel() throws Exception {
        send(List.of(Payload.json("{\"id\":1}"), Payload.json("{\"id\":2}"), Payload.NULL));

        consume(Unloadable.class, 1);

        assertThat(deadLetters(1))
                .allMatch(dead -> dead.lastError().contains("null cannot become"));
        assertThat(warnings).singleElement().asString().contains("Unloadable");
        assertThat(consume(Order.class, 2).acknowledge(2)).hasSize(2);
    }

    @Test
    void aRejectedMessageIsRepeatedUntilItIsADeadLetter() throws Exception {
        send(List.of(1));
        Downstream downstream = consume(int.class, 10);

        for (int attempt = 1; attempt <= 4; attempt++) {
            Message<?> message = downstream.next();
            assertThat(message.unwrap(MpregMetadata.class).attempt()).isEqualTo(attempt);
            message.nack(new RuntimeException(new IllegalStateException("no paper")));
        }

        assertThat(deadLetters(1).get(0).lastError()).contains("IllegalStateException: no paper");
    }

    @Test
    void theStrategyDeadLetterRepeatsNothing() throws Exception {
        send(List.of(1));

        consume(int.class, 10, "failure-strategy=dead-letter").next().nack(new Exception("no"));

        assertThat(deadLetters(1).get(0).attempts()).isEqualTo(1);
    }

    @Test
    void theQueueKeepsWhatExceedsThePrefetch() throws Exception {
        send(numbers(0, 500));
        Downstream downstream = consume(int.class, Long.MAX_VALUE, "prefetch=8");

        await().until(() -> downstream.arrived.size() == 8);
        assertThat(other.queues().browse(name, 1000)).hasSize(492);
        assertThat(downstream.acknowledge(500)).isEqualTo(numbers(0, 500));
    }

    @Test
    void slowMessagesOutlastTheTimeoutOfTheirQueue() throws Exception {
        other.queues().create(QueueSpec.builder(name).ackTimeout(Duration.ofSeconds(1)).build());
        send(numbers(0, 2));
        Downstream downstream = consume(int.class, 1, "prefetch=2");
        Message<?> slow = downstream.next();
        await().until(() -> stats().inFlight() == 2);
        // The timeout of a later delivery shows that the time of the first two has passed.
        send(List.of(2));
        assertThat(other.queues().take(name, Integer.class, Duration.ofSeconds(20))).isPresent();
        await().until(() -> stats().requeued() > 0);

        slow.ack();
        downstream.subscription.request(1);

        assertThat(downstream.next().unwrap(MpregMetadata.class).attempt()).isEqualTo(1);
        await().until(() -> stats().acknowledged() == 1);
        assertThat(stats().requeued()).isEqualTo(1);
    }

    @Test
    void aMessageThatIsNeverSettledDoesNotStopTheChannel() throws Exception {
        other.queues().create(QueueSpec.builder(name).ackTimeout(Duration.ofMillis(200)).build());
        send(List.of(1));
        Channels channels =
                stoppedLater(
                        rig.channels(
                                int.class, rig.bean(MpregClient.class), Duration.ofMillis(100)));
        Downstream downstream = consume(channels, 10, "prefetch=1");

        downstream.next();

        assertThat(downstream.next().unwrap(MpregMetadata.class).attempt()).isEqualTo(2);
    }

    @Test
    void aStopReturnsAllUnsettledMessagesWithoutAnAttempt() throws Exception {
        send(numbers(0, 10));
        Channels channels = channels(int.class);
        Downstream downstream = consume(channels, 2);
        downstream.next();
        downstream.next();

        channels.stop(Duration.ZERO);

        downstream.ended.get();
        await().until(() -> other.queues().browse(name, 100).size() == 10);
        Downstream successor = consume(int.class, 10);
        for (int i = 0; i < 10; i++) {
            Message<?> message = successor.next();
            assertThat(message.getPayload()).isEqualTo(i);
            assertThat(message.unwrap(MpregMetadata.class).attempt()).isEqualTo(1);
        }
    }

    @Test
    void aStopWaitsForTheMessageInHand() throws Exception {
        send(numbers(0, 2));
        Channels channels = channels(int.class);
        Downstream downstream = consume(channels, 1);
        Message<?> inHand = downstream.next();

        var stop = CompletableFuture.runAsync(() -> channels.stop(Duration.ofHours(1)));
        downstream.ended.get();
        inHand.ack();

        stop.get();
        await().until(() -> stats().acknowledged() == 1 && stats().inFlight() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "topic"})
    void aStopDoesNotOutwaitItsGraceForAMethodThatHangs(String kind) throws Exception {
        name += kind;
        Channels channels = channels(int.class);
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> leave = new CompletableFuture<>();
        Downstream hanging =
                new Downstream() {
                    @Override
                    public void onNext(Message<?> message) {
                        entered.complete(null);
                        leave.join();
                    }
                };
        channels.incoming(ChannelConfig.of(name, kind + "=" + name)).subscribe(hanging);
        hanging.subscription.request(1);
        await().until(() -> !channels.missesPublications());
        send(List.of(1));
        other.topics().publish(name, 1);
        entered.get();

        channels.stop(Duration.ZERO);

        await().until(() -> other.queues().browse(name, 10).size() == 1);
        leave.complete(null);
        hanging.ended.get();
    }

    @Test
    void aCancelledSubscriberLeavesItsPrefetchToOthers() throws Exception {
        send(numbers(0, 10));
        Downstream first = consume(int.class, 1);
        first.acknowledge(1);

        first.subscription.cancel();

        // The prefetched message returns on another thread, and has no ordering key.
        assertThat(consume(int.class, 9).acknowledge(9))
                .containsExactlyInAnyOrderElementsOf(numbers(1, 10));
    }

    @Test
    void aDeletedQueueIsMadeAgain() throws Exception {
        send(List.of(1));
        Downstream downstream = consume(int.class, 2);
        downstream.acknowledge(1);

        other.queues().delete(name);

        await().until(() -> other.queues().list().contains(name));
        send(List.of(2));
        assertThat(downstream.acknowledge(1)).containsExactly(2);
    }

    @Test
    void aSelectorLeavesTheOtherMessagesInTheQueue() throws Exception {
        send(List.of(1));
        other.queues().send(name, QueueMessage.of(2).header("region", "eu"));

        assertThat(consume(int.class, 2, "selector=region = 'eu'").acknowledge(1))
                .containsExactly(2);
        assertThat(other.queues().browse(name, 10)).hasSize(1);
    }

    @Test
    void aSelectorThatTheNodeRefusesIsLogged() {
        consume(int.class, 1, "topic=" + name, "selector=region =");

        await().untilAsserted(
                        () ->
                                assertThat(warnings)
                                        .singleElement()
                                        .asString()
                                        .contains(name, "MPREG-1422"));
    }

    @Test
    void eachGroupReadsAStreamFromItsStart() throws Exception {
        other.queues().create(QueueSpec.builder(name).retainTime(Duration.ofDays(1)).build());
        send(numbers(0, 3));

        for (String group : List.of("a", "b")) {
            assertThat(consume(int.class, 3, "from=first", "group=" + group).acknowledge(3))
                    .isEqualTo(numbers(0, 3));
        }
    }

    @Test
    void aDurableNameCollectsWhileTheApplicationIsAway() throws Exception {
        String[] attributes = {
            "topic=kept.a.#, kept.b", "durable=" + name, "selector=skip IS NULL"
        };
        Channels before = channels(int.class);
        consume(before, 1, attributes);
        before.stop(Duration.ZERO);

        other.topics().publish("kept.a.x", 1);
        other.topics().publish(Publication.on("kept.b").payload(0).header("skip", "yes"));
        other.topics()
                .publish(Publication.on("kept.b").payload(2).guarantee(Guarantee.AT_LEAST_ONCE));

        Downstream after = consume(int.class, 2, attributes);
        assertThat(after.next().unwrap(MpregMetadata.class).topic()).contains("kept.a.x");
        assertThat(after.acknowledge(1)).containsExactly(2);
    }

    @Test
    void aTopicReachesEachInstanceAndOneMemberOfAGroup() throws Exception {
        Downstream all = consume(int.class, 10, "topic=" + name + ".*");
        Downstream one = consume(int.class, 10, "topic=" + name + ".*", "group=g");
        Downstream two = consume(int.class, 10, "topic=" + name + ".*", "group=g");

        numbers(0, 10).forEach(number -> other.topics().publish(name + ".x", number));

        assertThat(all.acknowledge(10)).isEqualTo(numbers(0, 10));
        List<Object> shared = new ArrayList<>(one.acknowledge(5));
        shared.addAll(two.acknowledge(5));
        assertThat(shared).containsExactlyInAnyOrderElementsOf(numbers(0, 10));
    }

    @Test
    void aSlowChannelOfATopicHasABoundAndLogsItsLoss() throws Exception {
        Downstream downstream =
                consume(int.class, 1, "topic=" + name, "prefetch=4", "on-slow=drop-newest");

        numbers(0, 1000).forEach(number -> other.topics().publish(name, number));

        await().untilAsserted(
                        () ->
                                assertThat(warnings)
                                        .singleElement()
                                        .asString()
                                        .contains(name, "too slow", "durable"));
        downstream.subscription.request(Long.MAX_VALUE);
        assertThat(downstream.acknowledge(100)).isEqualTo(numbers(0, 100));
        other.topics().publish(name, -1);
        int more = 0;
        while (!downstream.next().getPayload().equals(-1)) {
            more++;
        }
        assertThat(more).as("beyond the node's buffer").isLessThanOrEqualTo(5);
    }

    @Test
    void aTopicLogsTheMessagesThatAreRejectedOrDoNotFit() throws Exception {
        Channels channels = channels(int.class);
        Downstream downstream = consume(channels, 1, "topic=" + name);
        other.topics().publish(name, "line\nbreak");
        other.topics().publish(name, 1);

        downstream.next().nack(new Exception("no\npaper"));
        channels.stop(Duration.ZERO);

        assertThat(warnings).hasSize(2).noneMatch(line -> line.contains("\n"));
        assertThat(warnings.get(1)).contains("2 so far", "paper");
    }
}
