package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.engine.node.SimulatedFederation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A queue of the target that is full or has no owner delays only its own messages. */
@Tag("slow")
class ArrivalLinesTest extends FederationFixture {

    private static final String SMALL = "quakes.small";

    private MpregClient pair() {
        start("b", "a");
        return start("a", "b", QUAKES);
    }

    private MpregClient toThree() {
        List.of("b-1", "b-2", "b-3").forEach(node -> start(node, "a"));
        MpregClient a = start("a", "b-1 b-2 b-3", QUAKES);
        world.advance(6_000);
        return a;
    }

    private void small(String node, String queue, int depth, int replicas) {
        world.client(node)
                .queues()
                .create(QueueSpec.builder(queue).maxDepth(depth).replicas(replicas).build());
        bind(node, queue, "quakes.#");
    }

    private List<String> holdingQueues(String node) {
        return world.client(node).queues().list().stream()
                .filter(name -> name.contains(".held."))
                .toList();
    }

    @Test
    void tenWindowsForAFullQueueDelayNeitherAnotherQueueNorASubscriber() {
        int count = 10_300;
        MpregClient a = pair();
        small("b", SMALL, 500, 1);
        bind("b", "well", "quakes.#");
        List<Integer> live = subscribe("b", "quakes.#");
        List<Integer> well = consume("b", "well");

        for (int i = 0; i < count; i++) {
            a.topics().publish(sure(i));
            world.advance(i % 100 == 0 ? 1 : 0);
        }
        world.until(() -> queued("a", "b") == 0);

        assertThat(live).isEqualTo(upTo(count));
        assertThat(well).isEqualTo(upTo(count));
        assertThat(world.link("b", "a").held()).isEqualTo(Map.of(SMALL, count - 500L));

        List<Integer> got = consume("b", SMALL);
        world.until(() -> world.link("b", "a").held().isEmpty());

        assertThat(got).isEqualTo(upTo(count));
        world.advance(62_000);
        assertThat(holdingQueues("b")).isEmpty();
    }

    @Test
    void everyKindOfSendIsHeldInOneOrder() {
        MpregClient a = pair();
        small("b", SMALL, 1, 1);
        bind("b", "well", "quakes.#");

        for (int i = 0; i < 20; i += 4) {
            a.queues().send(SMALL, i);
            a.queues().send(SMALL, QueueMessage.of(i + 1).dedupeId("d" + i));
            a.queues().sendVia("quakes.x", QueueMessage.of(i + 2), SendStrategy.FANOUT_ALL);
            a.topics().publish(sure(i + 3).guarantee(Guarantee.EXACTLY_ONCE));
        }
        world.advance(200);
        assertThat(queued("a", "b")).isZero();
        List<Integer> got = consume("b", SMALL);
        world.advance(2_000);

        assertThat(got).isEqualTo(upTo(20));
    }

    @ParameterizedTest
    @CsvSource({"b-1, 1", "b-2, 1", "b-2, 3"})
    void noMessageOvertakesOneThatASlowQueueHasRefused(String owner, int replicas) {
        MpregClient a = toThree();
        small(owner, SMALL, 3, replicas);
        List<Integer> got = consume(owner, SMALL);

        for (int i = 0; i < 300; i++) {
            a.topics().publish(sure(i));
            world.advance(i % 60 == 0 ? 700 : i % 7 / 6);
        }
        world.until(() -> got.size() >= 300);

        assertThat(got).isEqualTo(upTo(300));
    }

    @Test
    void anOwnerThatStopsAnsweringDelaysNoOtherQueueUntilItsFailureIsDetected() {
        MpregClient a = toThree();
        bind("b-2", "well", "quakes.#");
        bind("b-3", "silent", "quakes.#");
        world.network().pause("b-3");

        upTo(50).forEach(
                        i ->
                                a.queues()
                                        .sendVia(
                                                "quakes.x",
                                                QueueMessage.of(i),
                                                SendStrategy.FANOUT_ALL));
        world.advance(1_000);
        assertThat(waiting("b-2", "well")).isEqualTo(upTo(50));
        world.advance(1_000);
        assertThat(world.link("b-2", "a").held()).isEqualTo(Map.of("silent", 50L));

        world.network().resume("b-3");
        world.until(() -> world.link("b-1", "a").held().isEmpty());
        assertThat(waiting("b-3", "silent")).isEqualTo(upTo(50));
    }

    @Test
    void holdingEndsWhileMessagesKeepComing() {
        MpregClient a = pair();
        small("b", SMALL, 50, 1);
        upTo(100).forEach(i -> a.topics().publish(sure(i)));
        world.advance(100);
        List<Integer> got = consume("b", SMALL);

        for (int i = 100; i < 500; i++) {
            a.topics().publish(sure(i));
            world.advance(4);
        }

        assertThat(world.link("b", "a").held()).isEmpty();
        assertThat(got).isEqualTo(upTo(500));
    }

    @Test
    void beyondTheBoundMessagesWaitAtTheirSource() {
        world.start(
                "b",
                with(
                        SimulatedFederation.linked("a"),
                        FederationMode.EXPLICIT_BRIDGING,
                        true,
                        10,
                        1 << 20));
        MpregClient a = start("a", "b", QUAKES);
        small("b", SMALL, 5, 1);
        List<Integer> live = subscribe("b", "quakes.#");

        upTo(100).forEach(i -> a.topics().publish(sure(i)));
        world.advance(400_000);

        assertThat(world.link("b", "a").held()).isEqualTo(Map.of(SMALL, 10L));
        assertThat(queued("a", "b")).isEqualTo(85);
        List<Integer> got = consume("b", SMALL);
        for (int seconds = 0; seconds < 600 && queued("a", "b") > 0; seconds++) {
            world.advance(1_000);
        }
        world.advance(1_000);
        assertThat(got).isEqualTo(upTo(100));
        assertThat(live).isEqualTo(upTo(100));
        assertThat(a.queues().deadLetters("mpreg.federation.link.b", 1)).isEmpty();
    }

    @Test
    void heldMessagesSurviveARestartAndStayAhead(@TempDir Path data) {
        String longest = "q".repeat(200);
        world.onDisk(data);
        MpregClient a = pair();
        small("b", longest, 2, 1);
        upTo(10).forEach(i -> a.topics().publish(sure(i)));
        world.until(() -> queued("a", "b") == 0);

        world.kill("b");
        a.topics().publish(sure(10));
        start("b", "a");
        world.until(() -> queued("a", "b") == 0);
        List<Integer> got = new CopyOnWriteArrayList<>();
        world.client("b")
                .queues()
                .consume(
                        longest,
                        Integer.class,
                        delivery -> {
                            got.add(delivery.body());
                            delivery.ack();
                        });
        world.until(() -> got.size() >= 11);

        assertThat(got).isEqualTo(upTo(11));
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void theMessagesOfADeletedQueueBecomeUnroutable(int replicas) {
        MpregClient a = toThree();
        small("b-2", SMALL, 2, replicas);
        upTo(5).forEach(i -> a.topics().publish(sure(i)));
        world.until(() -> queued("a", "b") == 0);

        world.client("b-2").queues().delete(SMALL);
        world.until(() -> holdingQueues("b-1").isEmpty());

        assertThat(world.client("b-2").queues().deadLetters("unroutable", 10))
                .extracting(DeadLetter::payload)
                .extracting(payload -> payload.text())
                .containsExactly("2", "3", "4");
    }

    @Test
    void theHeldMessagesOfAReplicatedQueueOutliveTheGatewayAndStayAhead() {
        MpregClient a = toThree();
        small("b-2", SMALL, 5, 3);
        upTo(40).forEach(i -> a.topics().publish(sure(i)));
        world.until(() -> queued("a", "b") == 0);

        world.kill("b-1");
        a.topics().publish(sure(40));
        world.until(() -> queued("a", "b") == 0);
        assertThat(world.link("b-2", "a").held()).isEqualTo(Map.of(SMALL, 36L));
        List<Integer> got = consume("b-2", SMALL);
        world.until(() -> got.size() >= 41);

        assertThat(got).isEqualTo(upTo(41));
    }

    @Test
    void aGatewaysCrashRepeatsNoBroadcastForANameOrABoundQueue() {
        MpregClient a = toThree();
        bind("b-3", SMALL, "quakes.#");
        List<Integer> bound = consume("b-3", SMALL);
        List<Integer> got = new ArrayList<>();
        world.client("b-3")
                .topics()
                .<Integer>subscribe(
                        SubscriptionSpec.of("quakes.#").durable("audit").persistent(true),
                        Integer.class,
                        one -> {
                            if (got.isEmpty()) {
                                world.network().isolate("b-1");
                            }
                            got.add(one.body());
                        });
        world.advance(2_000);
        a.topics().publish(sure(0).guarantee(Guarantee.BROADCAST));
        world.until(() -> !got.isEmpty());
        world.kill("b-1");
        assertThat(queued("a", "b")).isOne();
        a.topics().publish(sure(1));

        world.until(() -> got.contains(1) && bound.contains(1));

        assertThat(got).isEqualTo(bound).isEqualTo(upTo(2));
    }

    @ParameterizedTest
    @CsvSource({
        "AT_LEAST_ONCE,OFF",
        "AT_LEAST_ONCE,ID",
        "BROADCAST,OFF",
        "QUORUM,OFF",
        "QUORUM,ID"
    })
    void aGatewaysCrashRepeatsNoSend(Guarantee guarantee, Dedupe dedupe) {
        MpregClient a = toThree();
        QueueClient owner = world.client("b-3").queues();
        owner.create(QueueSpec.builder(SMALL).dedupe(dedupe).build());
        List<Integer> got = new ArrayList<>();
        owner.<Integer>consume(
                ConsumerSpec.of(SMALL).autoAck(true),
                Integer.class,
                one -> {
                    if (got.isEmpty()) {
                        world.network().isolate("b-1");
                    }
                    got.add(one.body());
                });
        world.advance(2_000);
        a.queues().send(SMALL, QueueMessage.of(0).dedupeId("same").guarantee(guarantee));
        world.until(() -> !got.isEmpty());
        world.kill("b-1");
        assertThat(queued("a", "b")).isOne();
        a.queues().send(SMALL, QueueMessage.of(1).dedupeId("same").guarantee(guarantee));

        world.until(() -> queued("a", "b") == 0);

        assertThat(got).isEqualTo(upTo(dedupe == Dedupe.ID ? 1 : 2));
    }
}
