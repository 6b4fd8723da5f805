package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.cluster.OwnerSteps.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.api.topic.TopicClient;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.node.NodeDeparture;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import io.mpreg.engine.registry.ClusterRegistry;
import io.mpreg.engine.session.spi.ClusterAdministration;
import io.mpreg.engine.session.spi.SessionClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator drains a node. */
@Tag("slow")
class DrainTest {

    @AutoClose private final OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.hand-over-time", "0s");

    @Test
    void aDrainedNodeHasNothingLeftUntilItResumes() {
        LocalNode node = lab.node("a");
        lab.create("a", "q");
        lab.send("a", "q", 0, 10);
        lab.at("a").create(QueueSpec.builder("r").replicas(3).build());
        lab.client("a").replicas().place("r", OwnerSteps.IDS, Optional.of("a"));
        lab.pass(2_000);
        assertThat(node.departure().remains().groups()).hasSize(1);

        node.departure().drain();
        lab.pass(4_000);
        lab.create("a", "later");

        assertThat(node.departure().remains())
                .isEqualTo(
                        new NodeDeparture.Remains(
                                false, 0, Map.of(), List.of(), false, List.of(), List.of(), 0, 0));
        assertThat(node.isReady()).isFalse();
        assertThat(node.whyNotReady()).contains("it is draining");
        assertThat(lab.waiting("a", "q")).isEqualTo(numbers(0, 10));
        assertThat(lab.owner("b", "later")).isNotEqualTo("a");
        assertThat(fails(ErrorCode.CONFLICT, lab.node("b").departure()::drain))
                .hasMessageContaining("'a' is draining");

        node.departure().resume();
        lab.pass(1_000);
        lab.create("a", "again");

        assertThat(node.isReady()).isTrue();
        assertThat(lab.owner("b", "again")).isEqualTo("a");
        lab.node("b").departure().drain();
    }

    @Test
    void aServerThatResumesEndsNoDrainButARestartDoes() {
        LocalNode node = lab.node("a");
        node.departure().drain();
        lab.pass(2_000);
        node.prepareToLeave();
        node.stay();
        lab.create("a", "q");
        assertThat(lab.owner("b", "q")).isNotEqualTo("a");

        lab.stop("a");
        lab.rejoin("a");
        lab.pass(2_000);

        assertThat(lab.node("a").isReady()).isTrue();
        lab.node("b").departure().drain();
    }

    @Test
    void aSuccessorWithoutRoomTakesNoPartOfAQueue() {
        lab.create("a", "q");
        lab.send("a", "q", 0, 2_100);
        lab.disk("b").capacity = 1;

        lab.node("a").departure().drain();
        lab.pass(8_000);

        assertThat(lab.holders("q")).containsExactly("c");
        assertThat(lab.waiting("c", "q")).isEqualTo(numbers(0, 2_100));
        assertThat(lab.disk("b").size()).isZero();
    }

    @Test
    void aMemoryQueueWaitsForItsTransactions() {
        lab.at("a").create(QueueSpec.builder("q").durability(Durability.MEMORY).build());
        lab.send("a", "q", 0, 1);
        List<Delivery<Integer>> got = new ArrayList<>();
        Consumer consumer = lab.at("b").consume("q", Integer.class, got::add);
        lab.pass(100);
        QueueHolds holds = lab.node("c").queues().holds();
        HoldId id = new HoldId(new Ulid(1, 1), "c");
        HoldPart part = holds.locate(List.of(Acknowledgement.of(got.get(0)))).get(0);
        lab.await(holds.hold(Caller.local("test"), id, part));
        consumer.close();

        lab.node("a").departure().drain();
        lab.pass(7_000);
        lab.await(holds.settle(Caller.local("test"), id, part, HoldOutcome.ROLLBACK));
        lab.pass(10_000);

        assertThat(lab.owner("c", "q")).isNotEqualTo("a");
        assertThat(lab.waiting("c", "q")).containsExactly(0);
    }

    @Test
    void persistentNamesMoveWithTheirMessages() {
        List<SubscriptionSpec> names =
                numbers(0, 20).stream()
                        .map(n -> SubscriptionSpec.of("t").durable("d" + n).persistent(true))
                        .toList();
        TopicClient topics = lab.client("a").topics();
        names.forEach(name -> topics.subscribe(name, Integer.class, one -> {}).close());
        lab.pass(100);

        lab.node("a").departure().drain();
        for (int n = 0; n < 30; n++) {
            topics.publish("t", n);
            lab.pass(100);
        }
        assertThat(lab.node("a").departure().remains().queues()).isEmpty();
        lab.lose("a");

        for (SubscriptionSpec name : names) {
            List<Integer> got = new ArrayList<>();
            lab.client("b")
                    .topics()
                    .<Integer>subscribe(name, Integer.class, one -> got.add(one.body()));
            lab.pass(200);
            assertThat(got).isEqualTo(numbers(0, 30));
        }
    }

    @Test
    void theLastNodeSaysWhyItsQueuesStay() {
        lab.create("a", "q");
        lab.node("b").queues().ownership().announceLeaving();
        lab.node("c").queues().ownership().announceLeaving();

        lab.node("a").departure().drain();
        lab.pass(3_000);

        assertThat(lab.node("a").departure().remains().queues())
                .containsEntry("q", "no other node takes queues");
    }

    @Test
    void aNodeMayStopOnlyIfTheRegistryKeepsItsMajority() {
        lab.node("a").departure().drain();
        lab.pass(4_000);
        ClusterAdministration cluster = ((SessionClient) lab.client("a")).clusterAdministration();
        assertThat(cluster.reasonsToStay("a")).isEmpty();
        String leader = cluster.registry().leader().orElseThrow();

        lab.kill(leader.equals("b") ? "c" : "b");
        for (int i = 0;
                i < 5_000 && lab.node("a").cluster().orElseThrow().members().size() == 3;
                i++) {
            lab.pass(1);
        }
        for (int i = 0; i < 500 && !cluster.reasonsToStay("a").isEmpty(); i++) {
            lab.pass(20);
        }

        assertThat(cluster.registry().voters()).containsExactly(leader);
        assertThat(cluster.reasonsToStay("a")).isEmpty();
    }

    @Test
    void theOriginalServesAgainIfTheNodeOfItsCopyIsGivenUp() {
        lab.send("a", "p", 0, 3);
        // Node c leads the registry, so it learns of the switch before node b.
        List<ClusterRegistry> followers =
                Stream.of("a", "b").map(id -> lab.node(id).registry().orElseThrow()).toList();
        followers.forEach(ClusterRegistry::leave);
        followers.forEach(ClusterRegistry::stay);
        lab.pass(3_000);
        LocalNode node = lab.node("a");
        crashAtTheSwitch();
        node.departure().drain();
        lab.pass(500);
        lab.kill("b");
        node.departure().resume();
        lab.pass(8_000);

        assertThat(node.repair().orElseThrow().forget("b").emptied()).containsExactly("p");
        lab.pass(3_000);

        assertThat(lab.owner("c", "p")).isEqualTo("a");
        assertThat(lab.waiting("c", "p")).isEqualTo(numbers(0, 3));
    }

    private void crashAtTheSwitch() {
        if (lab.node("c").queues().ownership().ownedBy("b").isEmpty()) {
            lab.network().time().schedule(Duration.ofNanos(100_000), this::crashAtTheSwitch);
        } else {
            lab.crash("b");
        }
    }

    @Test
    void aStopDuringADrainHandsTheRestOver() {
        try (OwnerSteps usual = new OwnerSteps(1)) {
            usual.send("a", "q", 0, 3);
            usual.at("c").consume("q", Integer.class, unsettled -> {});
            usual.pass(100);
            usual.node("a").departure().drain();
            usual.pass(1_000);

            usual.stop("a");
            usual.pass(1_000);

            assertThat(usual.disk("a").size()).isZero();
            assertThat(usual.disk(usual.owner("c", "q")).size()).isEqualTo(3);
        }
    }
}
