package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Payload;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.session.Session;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.MessageType;
import io.mpreg.wire.bin.QueueCodec;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The forces that the sends of one frame cost if the journal's writer is idle. */
class FrameCostTest {

    private final CrashableNode node = new CrashableNode();
    private int receipts;

    private final Channel client =
            new Channel() {
                @Override
                public void send(byte[] frame, Sent sent) {
                    BinaryReader in = new BinaryReader(frame, 0, frame.length, null);
                    for (int type = in.next(); type >= 0; type = in.next()) {
                        receipts += type == MessageType.SENT ? 1 : 0;
                    }
                    sent.sent();
                }

                @Override
                public void close(int code, String reason) {}
            };

    @BeforeEach
    void createQueues() {
        node.client.queues().create(QueueSpec.named("queue"));
        node.client.queues().create(QueueSpec.builder("stream").retainBytes(1 << 20).build());
        node.settle();
        node.disk.writeAtOnce();
    }

    private long forcesFor(List<String> queues, int sendsToEach) {
        BinaryWriter frame = new BinaryWriter();
        Payload payload = Payload.json("1");
        QueueMessage message = QueueMessage.of(payload).orderingKey("k");
        int id = 0;
        for (String queue : queues) {
            for (int i = 0; i < sendsToEach; i++) {
                QueueCodec.send(frame, ++id, new QueueCodec.Addressed(queue, message, payload));
            }
        }
        Caller caller = new Caller("test", "", Set.of(), Caller.Origin.REMOTE);
        Session session = node.node.sessions().open(caller, client, Dialect.BINARY);
        long before = node.disk.status().forces();
        session.frame(frame.toBytes());
        long forces = node.disk.status().forces() - before;
        node.settle();
        assertThat(receipts).isEqualTo(id);
        return forces;
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "stream"})
    void theSendsToOneQueueShareAForce(String queue) {
        assertThat(forcesFor(List.of(queue), 20)).isEqualTo(1);
    }

    @Test
    void noWriteWaitsForTheSendsToAnotherQueue() {
        assertThat(forcesFor(List.of("queue", "stream", "queue"), 5)).isEqualTo(3);
    }
}
