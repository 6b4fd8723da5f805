package io.mpreg.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.engine.queue.cluster.OwnerLab;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A temporary queue on a node that is alone and has a real journal. */
class TemporaryQueueOnDiskTest {
    private static final Ulid TRANSACTION = new Ulid(1, 0);

    @TempDir Path data;

    @Test
    void neitherItNorItsMessagesNorThoseOfALaterCommitSurviveARestart() {
        QueueMessage message = QueueMessage.of(Payload.json("1"));
        String name;
        try (RuledNode first = new RuledNode(data)) {
            MpregClient client = first.application("shop");
            name = client.queues().createTemporary(QueueType.FIFO).name();
            client.queues().send(name, message);
            client.transactions()
                    .prepare(
                            TRANSACTION,
                            List.of(new DeferredOperation.Send(new Ulid(1, 1), name, message)));
        }
        try (RuledNode second = new RuledNode(data)) {
            MpregClient client = second.application("shop");
            client.queues().create(QueueSpec.named("q"));
            assertThat(client.transactions().commit(TRANSACTION)).isTrue();
            OwnerLab.fails(ErrorCode.NOT_FOUND, () -> client.queues().send(name, message));
            assertThat(client.queues().list()).containsExactly("q");
        }
        try (RuledNode third = new RuledNode(data)) {
            assertThat(third.application("shop").queues().browse("q", 1)).isEmpty();
            assertThat(third.node.storage().orElseThrow().liveRecords()).isOne();
        }
    }
}
