package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.consensus.HeapDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** MicroRaft went on after an {@link Error} of its store or transport, and damaged the log. */
class ErrorInAReplicaTest {

    private static final int ENTRY = 3;

    private final ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a", "b", "c");

    @BeforeEach
    void create() {
        lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
        lab.awaitHealth();
    }

    @AfterEach
    void stop() {
        lab.log.errors.clear();
        lab.close();
    }

    private void send(String from, int n) {
        lab.await(lab.queues(from).sendAsync(QUEUE, QueueMessage.of(n)));
    }

    private void assertOneCleanFailure() {
        lab.pass(3_000);
        assertThat(lab.log.errors)
                .filteredOn(line -> line.contains("MPREG-3001"))
                .singleElement()
                .asString()
                .contains("starts again in 1 s", "OutOfMemoryError");
        lab.log.errors.clear();
    }

    private void restart(String node) {
        lab.stop(node);
        lab.start(node).awaitHealth();
    }

    @Test
    void entriesWithoutMessagesAreNotStoredTwice() {
        String leader = lab.leader();
        String follower = lab.follower();
        List<Delivery<Integer>> got = new ArrayList<>();
        lab.queues(leader).<Integer>consume(QUEUE, Integer.class, got::add);
        IntStream.range(0, 3).forEach(n -> send(leader, n));
        lab.pass(1_000);
        lab.cutPower(follower);
        got.forEach(delivery -> lab.await(delivery.ack()));

        lab.disks().replicas.get(follower).runOutOfMemory(ENTRY, 2);
        lab.start(follower).awaitHealth();
        restart(follower);
        assertOneCleanFailure();
    }

    @Test
    void anEntryWithAMessageFailsOnce() {
        String follower = lab.follower();
        lab.disks().replicas.get(follower).runOutOfMemory(ENTRY, 1);
        send(lab.leader(), 1);

        assertOneCleanFailure();
        lab.awaitHealth();
        assertThat(lab.log.errors).isEmpty();
        restart(follower);
    }

    /* The transport asks the disk too, whether it is full. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void anErrorInAnyCallbackEndsTheRunAndLosesNothing(boolean onLeader) {
        int rounds = 8;
        for (int n = 1; n <= rounds; n++) {
            String node = onLeader ? lab.leader() : lab.follower();
            HeapDisk disk = lab.disks().replicas.get(node);
            var sent =
                    lab.queues(lab.leader())
                            .sendAsync(QUEUE, QueueMessage.of(n).guarantee(Guarantee.EXACTLY_ONCE));
            disk.runOutOfMemory(0, n);
            lab.until("the error", 10, () -> !disk.awaitsError());
            assertOneCleanFailure();
            lab.await(sent);
            restart(node);
        }
        assertThat(lab.queues("a").browse(QUEUE, 100)).hasSize(rounds);
    }
}
