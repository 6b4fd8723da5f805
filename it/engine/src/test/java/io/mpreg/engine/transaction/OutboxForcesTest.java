package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import io.mpreg.wire.transaction.DeliveryStamp;
import io.mpreg.wire.transaction.RelayClient;
import io.mpreg.wire.transaction.RowDelivery;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A batch of outbox rows is confirmed after one force of each disk that its queue has. */
class OutboxForcesTest {
    private static final int ROWS = 20;
    private static final int BATCHES = 3;
    private static final String QUEUE = "q";

    private final DeferredOperations deferred =
            new DeferredOperations(Codecs.plain(), Clock.systemUTC());

    private List<DeferredOperation> rows() {
        return IntStream.range(0, ROWS)
                .<DeferredOperation>mapToObj(i -> deferred.send(QUEUE, QueueMessage.of("row")))
                .toList();
    }

    /** Relays a batch that settles the one before. */
    private void relay(MpregClient node, int number) {
        DeliveryStamp stamp = new DeliveryStamp(17, number, number - 1, 0, 0);
        RowDelivery delivery = new RowDelivery(stamp, rows(), Map.of(), false);
        assertThat(((RelayClient) node.transactions()).relay(delivery)).isEmpty();
    }

    private static QueueSpec queue(int replicas, boolean stream) {
        QueueSpec.Builder spec = QueueSpec.builder(QUEUE).replicas(replicas);
        return (stream ? spec.retainTime(Duration.ofDays(1)) : spec).build();
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false"})
    void theDiskOfItsQueueIsForcedOnceBeforeTheAnswer(boolean stamped, boolean stream) {
        CrashableNode node = new CrashableNode();
        node.client.queues().create(queue(1, stream));
        // A stream needs a group, and its first message creates its file.
        node.client.queues().consume(QUEUE, String.class, one -> {}).close();
        node.client.queues().send(QUEUE, "first");
        node.settle();
        long before = forces(node);

        for (int number = 1; number <= BATCHES; number++) {
            if (stamped) {
                relay(node.client, number);
            } else {
                assertThat(node.transactions.deliver(rows())).isEmpty();
            }
            assertThat(forces(node) - before).isEqualTo(number);
        }
        node.restart();

        assertThat(node.receive(QUEUE)).hasSize(1 + BATCHES * ROWS);
    }

    private static long forces(CrashableNode node) {
        return node.disk.disk().trace().stream().filter(step -> step.startsWith("force")).count();
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true", "false, true"})
    void eachReplicaIsForcedOnceAndAMajorityBeforeTheAnswer(boolean leads, boolean stream) {
        try (OwnerSteps lab = new OwnerSteps(1)) {
            lab.at("a").create(queue(3, stream));
            lab.pass(1_000);
            String sender =
                    OwnerSteps.IDS.stream()
                            .filter(id -> id.equals(lab.owner("a", QUEUE)) == leads)
                            .findFirst()
                            .orElseThrow();

            for (int number = 1; number <= BATCHES; number++) {
                lab.pass(100);
                List<Long> before = forces(lab);
                int batch = number;
                List<Long> atAnswer =
                        lab.blocking(
                                () -> {
                                    relay(lab.client(sender), batch);
                                    return forces(lab);
                                });
                lab.pass(100);

                assertThat(growth(before, atAnswer).sum()).isGreaterThanOrEqualTo(2);
                assertThat(growth(before, forces(lab))).containsExactly(1, 1, 1);
            }
        }
    }

    private static List<Long> forces(OwnerSteps lab) {
        return lab.disks().replicas.values().stream().map(HeapDisk::flushes).toList();
    }

    private static IntStream growth(List<Long> before, List<Long> after) {
        return IntStream.range(0, before.size()).map(i -> (int) (after.get(i) - before.get(i)));
    }
}
