package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.consensus.log.LogRecovery;
import io.mpreg.engine.consensus.spi.MachineImage;
import io.mpreg.wire.bin.BinaryReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The stored form of replicas. The sample has the records of a founder and of a later member. It is
 * released data: never write it anew.
 */
class ReplicaFormatTest {
    private static HeapDisk sample(String node) throws IOException {
        return new HeapDisk(16 << 10).load("/cluster/replicas-version-1.csv", node);
    }

    @Test
    void replicasOfTheFirstVersionOpen() throws IOException {
        try (ReplicaSteps lab = new ReplicaSteps(1, Map.of())) {
            lab.disks().replicas.putAll(Map.of("a", sample("a"), "d", sample("d")));
            QueueClient queues = lab.queues(lab.start("a", "d").leader());
            assertThat(lab.group().nodes()).containsExactlyInAnyOrder("a", "b", "d");
            assertThat(queues.info(QUEUE).orElseThrow().paused()).isTrue();
            assertThat(queues.deadLetters(QUEUE, 10)).hasSize(2);
            for (String key : List.of("snapshot", "log")) {
                QueueMessage again =
                        QueueMessage.of("again").guarantee(Guarantee.EXACTLY_ONCE).dedupeId(key);
                assertThat(lab.await(queues.sendAsync(QUEUE, again)).duplicate()).isTrue();
            }
            List<String> bodies = new ArrayList<>();
            queues.resume(QUEUE);
            queues.<String>consume(
                    ConsumerSpec.of(QUEUE), String.class, one -> bodies.add(one.body()));
            lab.pass(500);
            assertThat(bodies).containsExactly("snapshot", "log");
        }
    }

    @Test
    void theImageOfAGroupWithoutStreamsKeepsItsBytes() throws IOException {
        byte[] snapshot = LogRecovery.open(sample("a")).get(0).snapshotBytes();
        MachineImage released = MachineImage.read(BinaryReader.record(snapshot));
        MachineImage again =
                new LocalImage(ReplicatedState.of(released).toImage(), List.of()).toImage();
        assertThat(again.refs()).isNotEmpty().isEqualTo(released.refs());
        assertThat(again.state()).isEqualTo(released.state());
    }

    @Test
    void aLaterVersionIsRefusedAndLeftAlone() throws IOException {
        HeapDisk disk = sample("a");
        disk.append(1, new byte[] {2}, new byte[0]);
        long before = disk.liveBytes();
        assertThatThrownBy(() -> LogRecovery.open(disk)).hasMessageContaining("record version 2");
        assertThat(disk.liveBytes()).isEqualTo(before);
    }
}
