package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.api.transaction.Acknowledgement;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.journal.Journal;
import io.mpreg.engine.journal.spi.JournalSettings;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A temporary queue on a node that is alone and has a real journal. */
@Tag("slow")
class TemporaryQueueOnDiskTest {
    private static final Ulid TRANSACTION = new Ulid(1, 0);
    private static final int MESSAGE_RECORD = 2;
    private static final int MARK_RECORD = 4;

    @TempDir Path data;

    @Test
    void neitherItNorItsMessagesNorThoseOfALaterCommitSurviveARestart() {
        QueueMessage message = QueueMessage.of(Payload.json("1"));
        String name;
        try (ThreadedNode first = ThreadedNode.secured(data)) {
            MpregClient client = first.application("shop");
            name = client.queues().createTemporary(QueueType.FIFO).name();
            client.queues().send(name, message);
            client.transactions()
                    .prepare(
                            TRANSACTION,
                            List.of(new DeferredOperation.Send(new Ulid(1, 1), name, message)));
        }
        try (ThreadedNode second = ThreadedNode.secured(data)) {
            MpregClient client = second.application("shop");
            client.queues().create(QueueSpec.named("q"));
            assertThat(client.transactions().commit(TRANSACTION)).isTrue();
            OwnerSteps.fails(ErrorCode.NOT_FOUND, () -> client.queues().send(name, message));
            assertThat(client.queues().list()).containsExactly("q");
        }
        try (ThreadedNode third = ThreadedNode.secured(data)) {
            assertThat(third.application("shop").queues().browse("q", 1)).isEmpty();
            assertThat(third.node.storage().orElseThrow().liveRecords()).isOne();
        }
    }

    @Test
    void itLeavesNoMarkOfAMessageThatComesExactlyOnce() {
        QueueMessage once = QueueMessage.of(Payload.json("1")).guarantee(Guarantee.EXACTLY_ONCE);
        try (ThreadedNode first = ThreadedNode.secured(data)) {
            MpregClient client = first.application("shop");
            String name = client.queues().createTemporary(QueueType.FIFO).name();
            QueueSpec stream = QueueSpec.builder(name).retainTime(Duration.ofHours(1)).build();
            OwnerSteps.fails(ErrorCode.BAD_REQUEST, () -> client.queues().configure(stream));
            client.transactions()
                    .execute(
                            TRANSACTION,
                            new TransactionWork(
                                    LongStream.rangeClosed(1, 4)
                                            .<DeferredOperation>mapToObj(
                                                    n ->
                                                            new DeferredOperation.Send(
                                                                    new Ulid(1, n), name, once))
                                            .toList(),
                                    List.of()));
            PullConsumer<Integer> pull =
                    client.queues().openPull(ConsumerSpec.of(name).autoAck(false), Integer.class);
            pull.take(Duration.ZERO).orElseThrow().ack();
            Acknowledgement second = Acknowledgement.of(pull.take(Duration.ZERO).orElseThrow());
            client.transactions()
                    .execute(new Ulid(2, 0), new TransactionWork(List.of(), List.of(second)));
            assertThat(pull.take(Duration.ZERO)).isPresent();
            client.queues().purge(name);
        }
        List<Integer> types = new ArrayList<>();
        try (ServerPlatform threads = new ServerPlatform(WorkerSettings.defaults(), Thread::new)) {
            Journal.open(
                            data.resolve("queues"),
                            JournalSettings.defaults(),
                            threads.platform(),
                            entry -> types.add(entry.type()),
                            (from, to) -> {})
                    .close();
        }
        assertThat(types).contains(MESSAGE_RECORD).doesNotContain(MARK_RECORD);
    }
}
