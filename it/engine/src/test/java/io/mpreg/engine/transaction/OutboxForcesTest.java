package io.mpreg.engine.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregException;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.queue.cluster.HeapQueueDisk;
import io.mpreg.engine.queue.cluster.OwnerSteps;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An outbox's message for a replicated queue waits only for the force of the replicas, because its
 * row stays until then. With the commits of sender and consumer, that makes three forces in a row.
 */
class OutboxForcesTest {
    private final OwnerSteps lab = new OwnerSteps(1);

    @BeforeEach
    void create() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).maxDepth(3).build());
        lab.at("a").create(QueueSpec.named("single"));
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private DeferredOperation row(String queue, QueueMessage message, Duration lead) {
        Instant now = Instant.ofEpochMilli(lab.platform("c").clock().millis());
        return new DeferredOperations(Codecs.plain(), Clock.fixed(now.plus(lead), ZoneOffset.UTC))
                .send(queue, message);
    }

    private DeferredOperation row(int value) {
        return row("q", QueueMessage.of(value), Duration.ZERO);
    }

    private Map<Ulid, MpregException> deliver(DeferredOperation... rows) {
        return lab.client("c").transactions().deliver(List.of(rows));
    }

    private int forces(DeferredOperation... rows) {
        HeapQueueDisk disk = lab.disks().queues.get("c");
        int before = disk.forcedBatches;
        deliver(rows);
        return disk.forcedBatches - before;
    }

    @Test
    void theSendersNodeForcesNothingForAReplicatedQueue() {
        assertThat(forces(row(0), row(1))).isZero();
        assertThat(lab.waiting("a", "q")).containsExactly(0, 1);
    }

    @Test
    void itForcesWhatItAloneHas() {
        assertThat(forces(row(0), row("single", QueueMessage.of(1), Duration.ZERO))).isOne();
        assertThat(forces(row(1), row(2), row(3))).as("a message that stays parked").isOne();
    }

    @Test
    void itForcesWhatTheReplicasCouldNotRecogniseLater() {
        assertThat(forces(row("q", QueueMessage.of(0), Duration.ofHours(1)))).isOne();
        QueueMessage named = QueueMessage.of(1).messageId(row(0).id());
        assertThat(forces(row("q", named, Duration.ZERO), row("q", named, Duration.ZERO))).isOne();
        assertThat(lab.waiting("a", "q")).containsExactly(0, 1, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 24})
    void aRowThatAPowerLossHasMadeTheNodeForgetIsNotDoubled(int hoursAway) {
        deliver(row(0));
        lab.pass(70_000);
        HeapQueueDisk forced = lab.disks().queues.get("c").copy();
        DeferredOperation forgotten = row(1);
        assertThat(deliver(forgotten)).isEmpty();
        lab.lose("c");
        lab.disks().queues.put("c", forced);
        lab.launch("c", Duration.ofHours(hoursAway));
        lab.pass(10_000);

        assertThat(deliver(forgotten, row(2))).isEmpty();
        assertThat(lab.waiting("a", "q")).containsExactly(0, 1, 2);
    }
}
