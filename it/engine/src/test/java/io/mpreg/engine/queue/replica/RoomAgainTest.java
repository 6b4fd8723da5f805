package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.consensus.JournalDisk;
import io.mpreg.engine.journal.SimDisk;
import io.mpreg.engine.journal.SimReplicaFolder;
import io.mpreg.engine.journal.spi.JournalSettings;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node a is away, so the group needs the replica on c, whose disk has been full. */
@Tag("slow")
class RoomAgainTest {

    private static final int SEGMENT = 256 << 10;
    private static final int PER_SEGMENT = 16;

    private final ReplicaSteps lab = new ReplicaSteps(1, Map.of());
    private SimDisk files = new SimDisk();

    @AfterEach
    void stop() {
        lab.close();
    }

    private void create() {
        lab.start("a", "b", "c");
        lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
        lab.lead("b");
    }

    private CompletableFuture<?> send(String queue) {
        return lab.queues("b")
                .sendAsync(queue, QueueMessage.of("x".repeat(SEGMENT / PER_SEGMENT - 1_000)))
                .toCompletableFuture();
    }

    private void fill(String queue, int segments) {
        for (int i = 0; i < segments * PER_SEGMENT; i++) {
            lab.await(send(queue));
            lab.pass(50);
        }
    }

    @Test
    void aJournalLeavesTheSpaceOfFinishedMessagesToAStreamThatCatchesUp() {
        lab.inMemory(
                id ->
                        id.equals("c")
                                ? new JournalDisk(
                                        new SimReplicaFolder(files, lab.platform(id)),
                                        JournalSettings.defaults().sizes(SEGMENT, 0))
                                : new HeapDisk(SEGMENT / 4));
        create();
        lab.queues("a")
                .create(
                        QueueSpec.builder("events")
                                .replicas(3)
                                .retainTime(Duration.ofDays(1))
                                .build());
        fill(QUEUE, 6);
        lab.queues("a").purge(QUEUE);
        lab.pass(45_000);
        long used = Long.MAX_VALUE - files.free();
        files.capacity(used);
        fill("events", 4);
        files = files.afterKill();
        lab.kill("c");
        lab.start("c").pass(5_000);
        lab.leave("a");

        files.capacity(used + 2 * SEGMENT);
        lab.pass(45_000);

        lab.await(send("events"));
        lab.await(send(QUEUE));
    }

    @Test
    void aReplicaThatHasUsedUpTheReserveDoesNotWaitOutItsPause() {
        create();
        HeapDisk disk = lab.disks().replicas.get("c");
        lab.cutPower("a");
        disk.capacity(0);
        disk.failing(true);
        var unused = send(QUEUE);
        lab.until(
                "the longest pause",
                120,
                () -> lab.log.errors.stream().anyMatch(line -> line.contains("in 64 s")));
        lab.log.errors.clear();

        disk.failing(false);
        disk.capacity(Long.MAX_VALUE);

        lab.await(send(QUEUE));
    }

    @Test
    void aSendIsAnsweredAlthoughTheReplicaCannotCatchUp() {
        create();
        HeapDisk disk = lab.disks().replicas.get("c");
        disk.capacity(0);
        fill(QUEUE, 1);
        lab.pass(15_000);
        lab.cutPower("a");

        CompletableFuture<?> admitted = send(QUEUE);
        lab.until("an answer", 40, admitted::isDone);

        assertThat(admitted).isCompletedExceptionally();
        assertThat(lab.log.warnings).anyMatch(line -> line.contains("node 'c' is full"));
        disk.capacity(Long.MAX_VALUE);
        lab.leader();
        lab.await(send(QUEUE));
    }
}
