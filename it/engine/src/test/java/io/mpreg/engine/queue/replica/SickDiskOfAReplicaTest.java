package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregStorageException;
import io.mpreg.api.monitor.Alert;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.stream.StreamMessage;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.engine.journal.spi.JournalState;
import io.mpreg.engine.journal.spi.JournalStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stream files of one replica are damaged, or have no space. */
class SickDiskOfAReplicaTest {
    private final ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a", "b", "c");
    private final List<String> delivered = new ArrayList<>();

    @BeforeEach
    void fill() {
        lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).retainBytes(1 << 30).build());
        lab.lead("a");
        for (int i = 0; i < 6; i++) {
            send("order " + i);
            lab.pass(10);
        }
        lab.pass(3_000);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private void send(String body) {
        lab.queues("a").send(QUEUE, body);
    }

    private List<Long> read(long from, int limit) {
        return lab.queues("a").read(QUEUE, StreamPosition.offset(from), limit).messages().stream()
                .map(StreamMessage::offset)
                .toList();
    }

    private void consume() {
        lab.queues("a")
                .<String>consume(
                        ConsumerSpec.of(QUEUE).group("g").from(StreamPosition.FIRST).autoAck(true),
                        String.class,
                        one -> delivered.add(one.body() + ", missed " + one.missed()));
        lab.pass(3_000);
    }

    @Test
    void onlyAMessageThatEveryReplicaHasLostIsMissed() {
        List.of(1, 2, 3, 4).forEach(lost -> lab.damage("a", "order " + lost));
        List.of(1, 3).forEach(lost -> lab.damage("b", "order " + lost));
        List.of(2, 3).forEach(lost -> lab.damage("c", "order " + lost));

        assertThat(read(0, 10)).containsExactly(0L, 1L, 2L, 4L, 5L);
        assertThat(read(1, 1)).containsExactly(1L);
        consume();
        assertThat(delivered)
                .containsExactly(
                        "order 0, missed 0",
                        "order 1, missed 0",
                        "order 2, missed 0",
                        "order 4, missed 1",
                        "order 5, missed 0");
    }

    @Test
    void aSeekByTimeFindsAMessageThatTheLeaderHasLost() {
        List<StreamMessage> all = lab.queues("a").read(QUEUE, StreamPosition.FIRST, 10).messages();
        List.of(1, 2, 3).forEach(lost -> lab.damage("a", "order " + lost));

        assertThat(all).hasSize(6);
        for (StreamMessage one : all) {
            StreamPosition time = StreamPosition.time(one.timestamp());
            assertThat(lab.queues("a").seek(QUEUE, "g", time).offset()).isEqualTo(one.offset());
        }
    }

    @Test
    void readersWaitForTheOnlyReplicaThatMayHaveAMessage() {
        lab.damage("a", "order 1");
        lab.damage("b", "order 1");
        lab.stop("c");

        assertThatThrownBy(() -> read(1, 10))
                .isInstanceOf(MpregStorageException.class)
                .hasMessageContaining("node 'c'");
        assertThat(read(2, 10)).containsExactly(2L, 3L, 4L, 5L);
        consume();
        assertThat(delivered).hasSize(1);

        lab.start("c").pass(5_000);
        assertThat(delivered).hasSize(6).allMatch(one -> one.endsWith("missed 0"));
    }

    @Test
    void aFollowerRaisesTheAlertForAFileThatNoReplicaHasWhole() {
        lab.running().forEach(id -> lab.damage(id, "order 1"));
        read(0, 10);
        lab.lead("b");
        lab.pass(70_000);

        assertThat(lab.node("a").monitor().alerts().active())
                .map(Alert::message)
                .anyMatch(text -> text.contains(QUEUE) && text.contains("0000.stream"));
    }

    @Test
    void aFollowerReportsItsStorageAsFullWhileItsStreamFilesHaveNoSpace() {
        lab.disks().replicas.get("c").reportStatus();
        lab.disks().replicas.get("c").streamDisk().capacity(0);
        send("x".repeat(8_000));
        lab.pass(2_000);
        assertThat(storage().state()).isEqualTo(JournalState.FULL);
        assertThat(storage().reason()).contains("the disk is full");

        lab.disks().replicas.get("c").streamDisk().capacity(Long.MAX_VALUE);
        lab.pass(2_000);
        assertThat(storage().state()).isEqualTo(JournalState.OK);
    }

    private JournalStatus storage() {
        return lab.node("c").storage().orElseThrow();
    }
}
