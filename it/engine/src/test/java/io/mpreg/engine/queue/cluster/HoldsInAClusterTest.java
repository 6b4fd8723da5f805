package io.mpreg.engine.queue.cluster;

import static io.mpreg.engine.queue.cluster.OwnerSteps.fails;
import static io.mpreg.engine.queue.spi.client.HoldOutcome.COMMIT;
import static io.mpreg.engine.queue.spi.client.HoldOutcome.ROLLBACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.Durability;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.queue.spi.HoldId;
import io.mpreg.engine.queue.spi.client.HoldOutcome;
import io.mpreg.engine.queue.spi.client.HoldPart;
import io.mpreg.engine.queue.spi.client.QueueHolds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node b consumes from a queue of node a, and node c coordinates. */
@Tag("slow")
class HoldsInAClusterTest {
    private static final Caller CALLER = Caller.local("test");
    private static final HoldId ID = new HoldId(new Ulid(1, 1), "c");

    private final OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.replace-after", "8s");
    private final List<Delivery<Integer>> got = new ArrayList<>();

    @AfterEach
    void stop() {
        lab.close();
    }

    private QueueHolds holds(String node) {
        return lab.node(node).queues().holds();
    }

    /** Delivers the numbers 0 and 1, and holds the first. */
    private HoldPart holdFirst(int replicas) {
        return holdFirst(QueueSpec.builder("q").replicas(replicas));
    }

    private HoldPart holdFirst(QueueSpec.Builder queue) {
        lab.at("a").create(queue.build());
        lab.send("a", "q", 0, 2);
        lab.at("b").consume("q", Integer.class, got::add);
        lab.pass(100);
        HoldPart part = holds("c").locate(List.of(Acknowledgement.of(got.get(0)))).get(0);
        lab.await(holds("c").hold(CALLER, ID, part));
        return part;
    }

    private void settle(String coordinator, HoldPart part, HoldOutcome outcome) {
        lab.await(holds(coordinator).settle(CALLER, ID, part, outcome));
    }

    private List<Integer> bodies() {
        return got.stream().map(Delivery::body).toList();
    }

    private void stopInOrder(String node) {
        lab.node(node).prepareToLeave();
        lab.stop(node);
        lab.pass(2_000);
    }

    @Test
    void aHandOverWaitsForASettlement() {
        HoldPart part = holdFirst(1);
        lab.network()
                .time()
                .schedule(Duration.ofSeconds(3), () -> holds("c").settle(CALLER, ID, part, COMMIT));
        stopInOrder("a");
        assertThat(lab.owner("c", "q")).isNotEqualTo("a");
        assertThat(bodies()).containsExactly(0, 1, 1);
        assertThat(got).extracting(Delivery::redelivered).containsExactly(false, false, true);
    }

    @Test
    void aQueueWithAnUndecidedHoldWaitsForItsNode() {
        HoldPart part = holdFirst(1);
        stopInOrder("a");
        assertThat(fails(ErrorCode.UNAVAILABLE, () -> settle("c", part, ROLLBACK)))
                .hasMessageContaining("node 'a'");

        lab.rejoin("a");
        lab.pass(1_000);
        assertThat(bodies()).containsExactly(0, 1, 1);
        settle("c", part, ROLLBACK);
        lab.pass(100);
        assertThat(bodies()).containsExactly(0, 1, 1, 0);
    }

    @Test
    void aMemoryQueueMovesWithItsHeldMessages() {
        holdFirst(QueueSpec.builder("q").durability(Durability.MEMORY));
        stopInOrder("a");
        assertThat(lab.owner("c", "q")).isNotEqualTo("a");
        assertThat(bodies()).containsExactly(0, 1, 0, 1);
    }

    @Test
    void aHoldAndItsRollbackSurviveSnapshotsAndTheLossOfAllReplicas() {
        HoldPart part = holdFirst(3);
        got.get(1).ack();
        snapshotAndKillAll();
        assertThat(lab.waiting("a", "q")).isEmpty();
        settle("c", part, ROLLBACK);
        snapshotAndKillAll();
        assertThat(lab.waiting("a", "q")).containsExactly(0);
    }

    private void snapshotAndKillAll() {
        lab.pass(35_000);
        OwnerSteps.IDS.forEach(lab::kill);
        OwnerSteps.IDS.forEach(lab::launch);
        lab.pass(6_000);
    }

    @Test
    void aQueueThatCouldNotMoveGoesOnWhereItIs() {
        holdFirst(1);
        lab.node("a").queues().ownership().handOver();
        lab.send("c", "q", 2, 3);
        lab.pass(100);
        assertThat(lab.at("c").info("q").orElseThrow().paused()).isFalse();
        HoldPart next = holds("c").locate(List.of(Acknowledgement.of(got.get(2)))).get(0);
        lab.await(holds("c").hold(CALLER, ID, next));
        assertThat(lab.at("c").info("q").orElseThrow().stats().held()).isEqualTo(2);
    }

    @Test
    void aNewHomeDoesNotAnswerForTheHoldsOfTheOldOneWhoseMergeWaitsForThem() {
        HoldPart part = holdFirst(1);
        lab.lose("a");
        lab.pass(12_000);
        assertThat(lab.owner("c", "q")).isNotEqualTo("a");
        fails(ErrorCode.UNAVAILABLE, () -> settle("c", part, COMMIT));

        lab.rejoin("a");
        lab.pass(3_000);
        assertThat(holds("a").list("q")).hasSize(1);
        settle("c", part, COMMIT);
        lab.pass(3_000);
        assertThat(lab.holders("q")).hasSize(1);
        assertThat(bodies()).containsExactly(0, 1, 1);
    }

    @Test
    void aForgottenNodeBlocksNoSettlement() {
        HoldPart part = holdFirst(1);
        lab.lose("a");
        lab.pass(6_000);
        lab.node("b").repair().orElseThrow().forget("a");
        lab.pass(500);
        settle("c", part, COMMIT);
    }

    @Test
    void aHoldSurvivesItsLeaderWhichCannotSettleOnceItIsCutOff() {
        HoldPart part = holdFirst(3);
        String leader = lab.owner("c", "q");
        String other = leader.equals("c") ? "a" : "c";
        lab.network().isolate(leader);
        // This transaction is unknown there, but the next leader could know it.
        var unknown = holds(leader).settle(CALLER, new HoldId(new Ulid(2, 2), "c"), part, COMMIT);
        lab.pass(6_000);
        assertThat(!unknown.isDone() || unknown.isCompletedExceptionally()).isTrue();
        assertThat(lab.at(other).info("q").orElseThrow().stats().held()).isOne();

        lab.await(holds(other).hold(CALLER, ID, part));
        settle(other, part, COMMIT);
        lab.heal();
        assertThat(lab.at(other).info("q").orElseThrow().stats().held()).isZero();
        assertThat(bodies()).containsOnlyOnce(0);
    }

    @Test
    void aForwardedFireAndForgetDeliveryNeedsNoHold() {
        holdFirst(1);
        lab.at("c").send("q", QueueMessage.of(2).guarantee(Guarantee.FIRE_AND_FORGET));
        lab.pass(100);
        assertThat(holds("c").locate(List.of(Acknowledgement.of(got.get(2))))).isEmpty();
    }
}
