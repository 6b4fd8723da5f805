package io.mpreg.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.api.federation.HopStrategy;
import io.mpreg.api.federation.LinkStatus;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.engine.federation.spi.NeighbourSettings;
import io.mpreg.engine.node.SimulatedFederation;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class LinkQueueTest extends FederationFixture {

    @Test
    void tenCutsUnderLoadDeliverEveryMessageOnceAndInOrder() {
        MpregClient a = chain(QUAKES.to("c"));
        bind("c", "archive", "quakes.#");
        List<Integer> live = subscribe("c", "quakes.#");
        int sent = 0;
        for (int cut = 0; cut < 10; cut++) {
            for (int i = 0; i < 200; i++) {
                a.topics().publish(sure(sent++));
                world.advance(i % 2);
                if (i == 100 && cut % 3 == 2) {
                    world.silence("b", cut % 2 == 0 ? "a" : "c");
                } else if (i == 100) {
                    world.cut("b", cut % 2 == 0 ? "a" : "c");
                }
            }
            int before = live.size();
            assertThat(before).isLessThan(sent);
            world.heal();
            world.until(() -> live.size() > before);
        }
        world.until(() -> queued("a", "c") == 0);

        assertThat(live).isEqualTo(upTo(2_000));
        assertThat(waiting("c", "archive")).isEqualTo(upTo(2_000));
        assertThat(world.link("c", "b").dropped()).containsKey("duplicate");
    }

    @Test
    void aLinkThatFlapsEverySecondIsDampedAndItsDetourKeepsTheOrder() {
        MpregClient a = start("a", "b c", QUAKES.to("c").strategy(HopStrategy.LOAD_BALANCED));
        start("b", "a c");
        start("c", "a b");
        List<Integer> got = subscribe("c", "quakes.#");
        for (int i = 0; i < 100; i++) {
            a.topics().publish(sure(i));
            world.advance(i % 3);
            if (i % 10 == 0) {
                world.cut("a", "c");
                world.heal();
            }
            world.advance(100);
        }

        assertThat(world.link("a", "c").state()).isEqualTo(LinkStatus.State.DAMPED);
        world.until(() -> queued("a", "c") == 0);
        assertThat(got).isEqualTo(upTo(100));
    }

    @Test
    void messagesRulesAndArrivedIdsSurviveTheRestartOfBothSides(@TempDir Path data) {
        world.onDisk(data);
        MpregClient a = start("a", "b");
        start("b", "a");
        world.port("a").put(QUAKES);
        List<Integer> before = subscribe("b", "quakes.#");
        a.topics().publish(sure(0));
        while (world.link("b", "a").received() == 0) {
            world.advance(1);
        }
        world.silence("a", "b");
        world.until(() -> world.stateRecords("b", "arrived") > 0);
        a.topics().publish(sure(1));
        assertThat(queued("a", "b")).isEqualTo(2);
        world.close();
        world.heal();

        start("a", "b").topics().publish(sure(2));
        start("b", "a");
        List<Integer> after = subscribe("b", "quakes.#");
        world.until(() -> queued("a", "b") == 0);

        assertThat(before).containsExactly(0);
        assertThat(after).containsExactly(1, 2);
    }

    @Test
    void standbyGatewaysTakeOverOnBothSidesWithoutLossOrRepetition() {
        for (int i = 1; i <= 3; i++) {
            world.start(
                    "a-" + i,
                    with(
                            SimulatedFederation.linked("b-1 b-2"),
                            FederationMode.EXPLICIT_BRIDGING,
                            i < 3,
                            1_000,
                            1 << 20));
            world.start(
                    "b-" + i,
                    with(
                            SimulatedFederation.linked("a-2 a-1"),
                            FederationMode.EXPLICIT_BRIDGING,
                            i < 3,
                            1_000,
                            1 << 20));
        }
        world.advance(3_000);
        world.port("a-2").put(QUAKES);
        List<Integer> got = subscribe("b-3", "quakes.#");
        TopicClient topics = world.client("a-3").topics();
        for (int i = 0; i < 300; i++) {
            topics.publish(sure(i));
            world.advance(1);
            if (i == 100 || i == 200) {
                world.kill(i == 100 ? "a-1" : "b-1");
            }
            if (i % 100 == 50) {
                world.until(() -> queued("a-3", "b") == 0);
            }
        }
        world.advance(2_000);

        assertThat(got).isEqualTo(upTo(300));
        assertThat(world.port("a-3").status().gateway()).isEqualTo("a-2");
        assertThat(world.link("a-3", "b").node()).isEqualTo("b-2");
        assertThat(world.port("a-3").plan().clusters()).containsExactly("a", "b");
    }

    @Test
    void aFullLinkQueueRefusesAndLosesNothing() {
        MpregClient a =
                world.start(
                        "a",
                        with(
                                SimulatedFederation.linked("b", QUAKES),
                                FederationMode.EXPLICIT_BRIDGING,
                                true,
                                3,
                                1 << 20));
        upTo(3).forEach(
                        i ->
                                assertThat(a.topics().publish(sure(i)).queues())
                                        .containsExactly("mpreg.federation.link.b"));
        assertFails(
                ErrorCode.LIMIT_REACHED,
                "mpreg.federation.queue-depth",
                () -> a.topics().publish(sure(3)));

        start("b", "a");
        assertThat(subscribe("b", "quakes.#")).isEqualTo(upTo(3));
    }

    @Test
    void aFullLinkQueueTakesAnAdmittedCommitAndRefusesFanOutsWithoutEffect() {
        MpregClient a =
                world.start(
                        "a",
                        with(
                                SimulatedFederation.linked("b", QUAKES),
                                FederationMode.EXPLICIT_BRIDGING,
                                true,
                                1,
                                1 << 20));
        bind("a", "here", "quakes.#");
        List<Integer> heard = subscribe("a", "quakes.#");
        var rows = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        assertThat(a.transactions().deliver(List.of(rows.publish(sure(0)), rows.publish(sure(1)))))
                .isEmpty();

        assertThat(a.transactions().deliver(List.of(rows.publish(sure(2))))).hasSize(1);
        assertFails(ErrorCode.LIMIT_REACHED, "queue-depth", () -> a.topics().publish(sure(3)));
        assertFails(
                ErrorCode.LIMIT_REACHED,
                "queue-depth",
                () -> a.queues().sendVia("quakes.strong", 4));

        start("b", "a");
        assertThat(List.of(subscribe("b", "quakes.#"), heard, waiting("a", "here")))
                .containsOnly(upTo(2));
    }

    @Test
    void largeMessagesWaitInTheStoreAndKeepTheirOrder() {
        MpregClient a = start("a", "b", QUAKES);
        upTo(24).forEach(
                        i ->
                                a.topics()
                                        .publish(
                                                sure(i).payload(
                                                                new Payload(
                                                                        "x/y",
                                                                        new byte[900_000 + i]))));
        world.advance(100);
        assertThat(a.queues().info("mpreg.federation.link.b").orElseThrow().stats().inFlight())
                .isLessThan(10);

        List<Integer> got = new ArrayList<>();
        start("b", "a")
                .topics()
                .subscribe(
                        "#", Payload.class, message -> got.add(message.payload().size() - 900_000));
        world.until(() -> queued("a", "b") == 0);
        assertThat(got).isEqualTo(upTo(24));
    }

    @Test
    void aMessageThatExpiresWhileItWaitsIsNotDelivered() {
        MpregClient a = start("a", "b", QUAKES);
        a.topics().publish(sure(0).timeToLive(Duration.ofSeconds(1)));
        a.topics().publish(sure(1).timeToLive(Duration.ofHours(1)));
        world.advance(2_000);
        start("b", "a");

        assertThat(subscribe("b", "quakes.#")).containsExactly(1);
        assertThat(queued("a", "b")).isZero();
    }

    @Test
    void aQuorumWaitsForClustersOfEnoughWeight() {
        start("b", "a c");
        start("c", "b");
        TopicClient a =
                world.start(
                                "a",
                                FederationSettings.of(
                                        Map.of(
                                                "b",
                                                new NeighbourSettings(
                                                        List.of(), "", Map.of(), Map.of(), 0, 2)),
                                        List.of(QUAKES)))
                        .topics();
        List<Integer> atC = subscribe("c", "quakes.#");
        Consumer<Integer> publish =
                acks ->
                        world.await(
                                a.publishAsync(
                                        sure(acks).guarantee(Guarantee.QUORUM).requiredAcks(acks)));

        publish.accept(3);
        assertThat(atC).containsExactly(3);
        assertFails(ErrorCode.BAD_REQUEST, "weight is 3", () -> publish.accept(4));
        world.cut("b", "c");
        publish.accept(2);
        assertFails(ErrorCode.TIMED_OUT, "[b] have acknowledged", () -> publish.accept(3));
        world.heal();
        world.until(() -> atC.equals(List.of(3, 2, 3)));
    }

    @Test
    void aGatewayThatPreparesToStopSendsThroughItsSuccessor() {
        List.of("a-1", "a-2").forEach(node -> start(node, "b", QUAKES));
        start("b", "a-1 a-2");
        world.advance(4_000);
        List<Integer> got = subscribe("b", "quakes.#");

        world.node("a-1").prepareToLeave();
        world.client("a-1").topics().publish(sure(1));
        world.advance(2_000);
        assertThat(got).containsExactly(1);
        assertThat(world.link("b", "a").node()).isEqualTo("a-2");
        world.node("a-1").stay();
        world.until(() -> world.link("b", "a").node().equals("a-1"));
    }

    @ParameterizedTest
    @EnumSource(names = {"AT_LEAST_ONCE", "BROADCAST"})
    void aFullOnwardLinkRefusesAnArrivalBeforeAnyoneHasIt(Guarantee guarantee) {
        MpregClient a = start("a", "b", QUAKES.to("b"));
        world.start(
                "b",
                with(
                        SimulatedFederation.linked("a c", QUAKES.to("c")),
                        FederationMode.EXPLICIT_BRIDGING,
                        true,
                        2,
                        1 << 20));
        List<Integer> heard = subscribe("b", "quakes.#");
        upTo(5).forEach(i -> a.topics().publish(sure(i).guarantee(guarantee)));
        // The window of the deduplication passes meanwhile.
        world.advance(400_000);
        assertThat(heard).isEqualTo(upTo(2));

        start("c", "b");
        List<Integer> beyond = subscribe("c", "quakes.#");
        world.until(() -> queued("a", "b") + queued("b", "c") == 0);
        assertThat(List.of(heard, beyond)).containsOnly(upTo(5));
    }
}
