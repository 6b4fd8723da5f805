package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.replica.ReplicaClient;
import io.mpreg.api.replica.ReplicaGroup;
import io.mpreg.engine.consensus.HeapDisk;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replicas move by command and by themselves, and their messages with them. */
@Tag("slow")
class ReplicaPlacementTest {
    private static final int MESSAGES = 100;

    private final ReplicaSteps lab =
            new ReplicaSteps(
                            2,
                            Map.of("mpreg.queue.replicas", "3", "mpreg.queue.replace-after", "20s"))
                    .start("a", "b", "c");

    @BeforeEach
    void fill() {
        lab.queues("a").create(QueueSpec.named(QUEUE));
        for (int i = 0; i < MESSAGES; i++) {
            lab.await(lab.queues(lab.leader()).sendAsync(QUEUE, QueueMessage.of("x".repeat(500))));
        }
    }

    @AfterEach
    void noMessageIsLost() {
        try (lab) {
            assertThat(lab.queues(lab.leader()).browse(QUEUE, 1_000)).hasSize(MESSAGES);
        }
    }

    @Test
    void aQueueMovesToThreeOtherNodesAndLeavesNothingBehind() {
        lab.start("d", "e", "f").replicas().place(QUEUE, List.of("d", " e", "f"), Optional.of("e"));
        lab.awaitHealth();
        assertThat(lab.group().nodes()).containsExactly("d", "e", "f");
        assertThat(lab.leader()).isEqualTo("e");
        assertThat(Stream.of("a", "b", "c"))
                .allMatch(id -> lab.disks().replicas.get(id).liveBytes() == 0);
    }

    @Test
    void aNodeThatIsGoneForGoodIsReplacedAndDropsItsReplicaIfItReturns() {
        lab.start("d").cutPower("a");
        lab.pass(15_000);
        assertThat(lab.group().behind()).containsExactly("a");
        lab.awaitHealth();
        assertThat(lab.group().nodes()).containsExactly("b", "c", "d");
        lab.start("a").pass(1_000);
        assertThat(lab.disks().replicas.get("a").liveBytes()).isZero();
    }

    @Test
    void aCommandReplacesADeadNodeAtOnce() {
        lab.start("d").cutPower("b");
        lab.pass(4_000);
        assertThat(lab.replicas().replace("b")).isEqualTo(1);
        lab.pass(5_000);
        assertThat(lab.group().nodes()).containsExactly("a", "c", "d");
    }

    @Test
    void everyNodeInTurnMayLoseItsDisk() {
        for (String id : List.of("a", "b", "c")) {
            lab.cutPower(id);
            lab.disks().replicas.remove(id);
            lab.start(id).awaitHealth();
            assertThat(lab.disks().replicas.get(id).liveBytes())
                    .as(id)
                    .isGreaterThan(MESSAGES * 500);
        }
    }

    @Test
    void rebalancingEvensOutReplicasAndLeaders() {
        IntStream.range(0, 20).forEach(i -> lab.queues("a").create(QueueSpec.named("q" + i)));
        assertThat(lab.start("d").replicas().rebalance()).isPositive();
        lab.awaitHealth();
        List<ReplicaGroup> groups = lab.replicas().groups();
        for (String id : lab.running()) {
            assertThat(groups).filteredOn(group -> group.nodes().contains(id)).hasSize(6);
            assertThat(groups)
                    .filteredOn(group -> group.leader().orElseThrow().equals(id))
                    .hasSize(2);
        }
        assertThat(lab.replicas().rebalance()).isZero();
    }

    @Test
    void aMoveEndsIfItsTargetDies() {
        lab.start("d").replicas().place(QUEUE, List.of("a", "b", "d"), Optional.empty());
        lab.cutPower("d");
        lab.awaitHealth();
        assertThat(lab.group().nodes()).containsExactly("a", "b", "c");
    }

    @Test
    void wrongCommandsNameTheirCause() {
        ReplicaClient replicas = lab.replicas();
        Optional<String> any = Optional.empty();
        assertThatThrownBy(() -> replicas.place("other", List.of(), any))
                .hasMessageContaining("replicated queue");
        assertThatThrownBy(() -> replicas.place(QUEUE, List.of("a", "a", "b"), any))
                .hasMessageContaining("3 different nodes");
        assertThatThrownBy(() -> replicas.place(QUEUE, List.of("a", "b", "x"), any))
                .hasMessageContaining("'x' is not one of");
        assertThatThrownBy(() -> replicas.place(QUEUE, List.of("a", "b", "c"), Optional.of("x")))
                .hasMessageContaining("leader");
        assertThatThrownBy(() -> replicas.replace("a"))
                .hasMessageContaining("start a further node");
        assertThatThrownBy(() -> replicas.replace("x")).hasMessageContaining("'x'");
    }

    @Test
    void aFollowerThatIsRestoredFromABackupCatchesUp() {
        String id = lab.follower();
        HeapDisk backup = lab.disks().replicas.get(id).afterCrash(lab.random);
        lab.queues(lab.leader()).pause(QUEUE);
        lab.pass(100);
        lab.cutPower(id);
        lab.disks().replicas.put(id, backup);
        lab.start(id).awaitHealth();
    }

    @Test
    void theChosenLeaderLeadsOnceItHasCaughtUp() {
        String chosen = placeOnLaggingFollower();
        lab.network().heal();
        lab.awaitHealth();
        assertThat(lab.leader()).isEqualTo(chosen);
    }

    @Test
    void theMoveEndsIfTheChosenLeaderDiesFirst() {
        lab.cutPower(placeOnLaggingFollower());
        lab.until("the end of the move", 10, () -> lab.group().movingTo().isEmpty());
    }

    private String placeOnLaggingFollower() {
        String leader = lab.leader();
        String chosen = lab.follower();
        lab.network().cutOneWay(chosen, leader);
        // This entry is one that the follower cannot confirm.
        lab.client(leader).replicas().place(QUEUE, List.of("a", "b", "c"), Optional.of(leader));
        lab.pass(500);
        lab.client(leader).replicas().place(QUEUE, List.of("a", "b", "c"), Optional.of(chosen));
        lab.pass(500);
        return chosen;
    }

    @Test
    void aPausedServerGivesUpItsLeadershipUntilItResumes() {
        String id = lab.leader();
        lab.node(id).prepareToLeave();
        lab.pass(100);
        assertThat(lab.group().leader().orElseThrow()).isNotEqualTo(id);
        lab.node(id).stay();
        lab.pass(1_000);
        lab.replicas().place(QUEUE, List.of("a", "b", "c"), Optional.of(id));
        lab.awaitHealth();
        assertThat(lab.leader()).isEqualTo(id);
    }

    @Test
    void everyNodeOfALargeClusterLeadsAGroup() {
        String[] nodes = IntStream.range(0, 12).mapToObj(i -> "n" + i).toArray(String[]::new);
        try (ReplicaSteps large = new ReplicaSteps(1, Map.of()).start(nodes)) {
            for (int i = 0; i < 40; i++) {
                large.queues("n0").create(QueueSpec.builder("q" + i).replicas(3).build());
            }

            assertThat(large.replicas().groups())
                    .extracting(group -> group.leader().orElseThrow())
                    .containsExactlyInAnyOrder(nodes);
        }
    }

    @Test
    void aStoreHasItsStampBeforeItsFirstReplicaVotesSoThatEveryOldCopyIsNoticed() {
        try (ReplicaSteps fresh = new ReplicaSteps(1, Map.of()).start("a", "b", "c")) {
            fresh.queues("a").create(QueueSpec.builder("first").replicas(3).build());

            assertThat(fresh.disks().replicas.values())
                    .hasSize(3)
                    .allMatch(disk -> disk.stamp().length > 0);
        }
    }
}
