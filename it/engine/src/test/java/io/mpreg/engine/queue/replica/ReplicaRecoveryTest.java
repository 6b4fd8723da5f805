package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaLab.QUEUE;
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
    private static ReplicaLab threeReplicas() {
        ReplicaLab lab = new ReplicaLab(1, Map.of()).start("a", "b", "c");
        lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
        lab.awaitHealth();
        return lab;
    }

    private static void send(ReplicaLab lab, String node, String text) {
        lab.nodes.await(lab.queues(node).sendAsync(QUEUE, QueueMessage.of(text)));
    }

    @Test
    void aSuspendedNodeWithTheLongestLogPassesItOn() {
        try (ReplicaLab lab = threeReplicas()) {
            assertThat(lab.leader()).isEqualTo("a");
            lab.nodes.node("c").prepareToLeave();
            lab.nodes.network().cut("a", "b");
            send(lab, "a", "only on a and c");
            lab.kill("a");
            lab.until("b as leader", 5, () -> lab.group().leader().equals(Optional.of("b")));
            List<String> bodies = new ArrayList<>();
            lab.queues("b")
                    .<String>consume(
                            ConsumerSpec.of(QUEUE), String.class, one -> bodies.add(one.body()));
            lab.advance(500);
            assertThat(bodies).containsExactly("only on a and c");
        }
    }

    @Test
    void oldFailuresDoNotDelayARestart() {
        try (ReplicaLab lab = threeReplicas()) {
            HeapDisk disk = lab.disks.get(lab.follower());
            disk.failing(true);
            send(lab, lab.leader(), "long failure");
            lab.advance(20_000);
            disk.failing(false);
            lab.advance(80_000);

            disk.failing(true);
            send(lab, lab.leader(), "short failure");
            lab.advance(100);
            disk.failing(false);
            lab.advance(5_000);
            lab.errors.clear();
            assertThat(lab.group().behind()).isEmpty();
        }
    }

    @Test
    void aSuspendedNodeTakesNoLeadershipAfterAFailureOfItsReplica() {
        try (ReplicaLab lab = threeReplicas()) {
            lab.nodes.node("b").prepareToLeave();
            lab.nodes.node("c").prepareToLeave();
            lab.disks.get("c").failing(true);
            send(lab, "a", "failure");
            lab.advance(100);
            lab.disks.get("c").failing(false);
            lab.advance(5_000);
            lab.errors.clear();
            lab.kill("a");
            lab.advance(6_000);
            assertThat(lab.group().leader()).isEmpty();
            lab.nodes.node("c").stay();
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
        try (ReplicaLab lab =
                new ReplicaLab(1, Map.of("mpreg.cluster.without-majority", "serve"))
                        .start("a", "b", "c", "d")) {
            lab.nodes.network().isolate("d");
            lab.advance(8_000);
            lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
            QueueMessage once = QueueMessage.of(1).guarantee(Guarantee.EXACTLY_ONCE).dedupeId("k");
            lab.nodes.await(lab.queues("d").sendAsync(QUEUE, once));
            lab.queues("d").consume(QUEUE, Integer.class, one -> one.ack());
            lab.advance(500);
            lab.nodes.network().heal();
            lab.advance(15_000);

            lab.kill(lab.leader());
            assertThat(lab.nodes.await(lab.queues(lab.leader()).sendAsync(QUEUE, once)).duplicate())
                    .isTrue();
        }
    }
}
