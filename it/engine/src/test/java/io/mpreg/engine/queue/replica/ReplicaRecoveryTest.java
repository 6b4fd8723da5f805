package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.consensus.log.EntryHandle;
import io.mpreg.engine.consensus.log.ReplicaLog;
import io.mpreg.engine.consensus.spi.Attachment;
import io.mpreg.engine.consensus.spi.EntryContent;
import io.mpreg.engine.consensus.spi.ReplicaId;
import io.mpreg.engine.consensus.spi.ReplicaIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Faults that kept a group of replicas from getting well again. */
class ReplicaRecoveryTest {
    private static ReplicaSteps threeReplicas() {
        ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a", "b", "c");
        lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
        lab.awaitHealth();
        return lab;
    }

    private static void send(ReplicaSteps lab, String node, String text) {
        lab.await(lab.queues(node).sendAsync(QUEUE, QueueMessage.of(text)));
    }

    @Test
    void aSuspendedNodeWithTheLongestLogPassesItOn() {
        try (ReplicaSteps lab = threeReplicas()) {
            assertThat(lab.leader()).isEqualTo("a");
            lab.node("c").prepareToLeave();
            lab.network().cut("a", "b");
            send(lab, "a", "only on a and c");
            lab.cutPower("a");
            lab.until("b as leader", 5, () -> lab.group().leader().equals(Optional.of("b")));
            List<String> bodies = new ArrayList<>();
            lab.queues("b")
                    .<String>consume(
                            ConsumerSpec.of(QUEUE), String.class, one -> bodies.add(one.body()));
            lab.pass(500);
            assertThat(bodies).containsExactly("only on a and c");
        }
    }

    @Test
    void oldFailuresDoNotDelayARestart() {
        try (ReplicaSteps lab = threeReplicas()) {
            HeapDisk disk = lab.disks().replicas.get(lab.follower());
            disk.failing(true);
            send(lab, lab.leader(), "long failure");
            lab.pass(20_000);
            disk.failing(false);
            lab.pass(80_000);

            disk.failing(true);
            send(lab, lab.leader(), "short failure");
            lab.pass(100);
            disk.failing(false);
            lab.pass(5_000);
            lab.log.errors.clear();
            assertThat(lab.group().behind()).isEmpty();
        }
    }

    @Test
    void aSuspendedNodeTakesNoLeadershipAfterAFailureOfItsReplica() {
        try (ReplicaSteps lab = threeReplicas()) {
            lab.node("b").prepareToLeave();
            lab.node("c").prepareToLeave();
            lab.disks().replicas.get("c").failing(true);
            send(lab, "a", "failure");
            lab.pass(100);
            lab.disks().replicas.get("c").failing(false);
            lab.pass(5_000);
            lab.log.errors.clear();
            lab.cutPower("a");
            lab.pass(6_000);
            assertThat(lab.group().leader()).isEmpty();
            lab.node("c").stay();
            assertThat(lab.leader()).isEqualTo("c");
        }
    }

    @Test
    void largeMessagesAfterSmallOnesDoNotSwellAFetch() {
        int large = 64 << 10;
        ReplicaId self = new ReplicaId("a", 1);
        ReplicaLog log =
                ReplicaLog.create(
                        new HeapDisk(2 * large), new ReplicaIdentity("g", self, 0, List.of(self)));
        List<Attachment> messages =
                IntStream.range(0, 64)
                        .mapToObj(i -> new Attachment(new byte[0], 0, new byte[i < 32 ? 1 : large]))
                        .toList();
        log.append(
                1,
                1,
                new EntryHandle(
                        new EntryContent(EntryContent.Kind.COMMANDS, new byte[0], messages)));
        long[] refs = LongStream.range(Attachment.ref(1, 0), Attachment.ref(1, 70)).toArray();
        assertThat(log.readFirst(refs, large)).hasSize(33);
        assertThat(log.readFirst(refs, Long.MAX_VALUE)).hasSize(64);
    }

    @Test
    void mergedDeduplicationKeysSurviveAnElection() {
        try (ReplicaSteps lab =
                new ReplicaSteps(1, Map.of("mpreg.cluster.without-majority", "serve"))
                        .start("a", "b", "c", "d")) {
            lab.network().isolate("d");
            lab.pass(8_000);
            lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
            QueueMessage once = QueueMessage.of(1).guarantee(Guarantee.EXACTLY_ONCE).dedupeId("k");
            lab.await(lab.queues("d").sendAsync(QUEUE, once));
            lab.queues("d").consume(QUEUE, Integer.class, one -> one.ack());
            lab.pass(500);
            lab.network().heal();
            lab.pass(15_000);

            lab.cutPower(lab.leader());
            assertThat(lab.await(lab.queues(lab.leader()).sendAsync(QUEUE, once)).duplicate())
                    .isTrue();
        }
    }
}
