package io.mpreg.engine.queue.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Headers;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.consensus.HeapDisk;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.spi.client.NodeQueueClient;
import io.mpreg.engine.queue.spi.client.RecordQueue;
import io.mpreg.engine.queue.spi.client.RecordQueue.Item;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replicated queue of records. */
@Tag("slow")
class ReplicatedRecordsTest {

    /** A name that the node's durable requests leave alone. */
    private static final String QUEUE = "mpreg.rpc.test.calls";

    private static final List<String> ABC = List.of("a", "b", "c");

    private final ReplicaSteps lab = new ReplicaSteps(1, Map.of());
    private int ids;

    @AfterEach
    void stop() {
        lab.close();
    }

    private NodeQueueClient own(String id) {
        LocalNode node = lab.node(id);
        return node.queues()
                .client(new ClientContext(Caller.NODE, Codecs.plain(), node.gate(), Runnable::run));
    }

    private void form(List<String> nodes) {
        lab.start(nodes.toArray(String[]::new));
        lab.blocking(() -> own(nodes.get(0)).create(QueueSpec.builder(QUEUE).replicas(3).build()));
    }

    private Optional<String> serving(List<String> among) {
        return among.stream()
                .filter(id -> own(id).records(QUEUE).filter(RecordQueue::isCurrent).isPresent())
                .findAny();
    }

    private String leader(List<String> among) {
        lab.until("a leader", 30, () -> serving(among).isPresent());
        return serving(among).orElseThrow();
    }

    private RecordQueue records(List<String> among) {
        return own(leader(among)).records(QUEUE).orElseThrow();
    }

    private Item item(String text) {
        return new Item(new Ulid(1, ++ids), Headers.of("kind", "step"), Payload.json(text));
    }

    private long append(RecordQueue records, String text) {
        return lab.await(records.append(item(text)));
    }

    private static List<String> found(RecordQueue records) {
        return Arrays.stream(records.recovered())
                .mapToObj(ref -> records.read(ref).payload().text())
                .toList();
    }

    @Test
    void theNextLeaderFindsTheRecordsAndTheDeposedOneWritesNothing() {
        form(ABC);
        String first = leader(ABC);
        RecordQueue old = records(ABC);
        Item one = item("one");
        long kept = lab.await(old.append(one));
        for (int i = 0; i < 20; i++) {
            long ref = append(old, "x".repeat(4_000));
            lab.await(old.remove(ref));
            lab.await(old.remove(ref));
        }
        append(old, "two");
        assertThat(old.read(kept)).isEqualTo(one);

        lab.network().isolate(first);
        CompletableFuture<Long> unconfirmed = old.append(item("lost"));
        RecordQueue next = records(ABC.stream().filter(id -> !id.equals(first)).toList());
        assertThat(old.isCurrent()).isFalse();
        lab.network().heal();
        lab.pass(10_000);

        assertThat(found(next)).containsExactly("one", "two");
        assertThatThrownBy(unconfirmed::join).hasMessageContaining("no longer leads");
        assertThatThrownBy(old.remove(kept)::join).hasMessageContaining("no longer serves");
        assertThatThrownBy(() -> old.read(kept)).hasMessageContaining("no longer serves");
    }

    @Test
    void aSecondUserOfAPeriodGetsANewOneWithTheWritesOfTheFirst() {
        form(ABC);
        RecordQueue first = records(ABC);
        assertThat(found(first)).isEmpty();
        append(first, "confirmed");
        CompletableFuture<Long> underWay = first.append(item("under way"));

        assertThatThrownBy(first::recovered).hasMessageContaining("try again");

        assertThat(found(records(ABC))).containsExactly("confirmed", "under way");
        assertThat(underWay).isCompleted();
    }

    @Test
    void aRecordOf16MiBReachesTheReplicas() {
        ABC.forEach(id -> lab.disks().replicas.put(id, new HeapDisk((32 << 20) - 4_352)));
        form(ABC);
        String first = leader(ABC);
        append(records(ABC), "x".repeat(16 << 20));

        lab.cutPower(first);

        RecordQueue next = records(List.copyOf(lab.running()));
        assertThat(next.read(next.recovered()[0]).payload().size()).isEqualTo(16 << 20);
    }

    @Test
    void whenTwoClustersMergeANewPeriodHasTheRecordsOfBoth() {
        List<String> def = List.of("d", "e", "f");
        lab.network().seeds("a");
        form(ABC);
        ABC.forEach(one -> def.forEach(other -> lab.network().cut(one, other)));
        lab.network().seeds("d");
        form(def);
        List<RecordQueue> both = List.of(records(ABC), records(def));
        for (RecordQueue records : both) {
            append(records, "request " + both.indexOf(records));
            lab.await(records.remove(append(records, "removed")));
            append(records, "step " + both.indexOf(records));
        }

        lab.network().heal();
        lab.pass(60_000);

        assertThat(both).noneMatch(RecordQueue::isCurrent);
        assertThat(found(records(Stream.concat(ABC.stream(), def.stream()).toList())))
                .hasSize(4)
                .containsSequence("request 0", "step 0")
                .containsSequence("request 1", "step 1");
    }
}
