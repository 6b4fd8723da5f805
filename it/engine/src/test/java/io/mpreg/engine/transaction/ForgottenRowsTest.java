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
 * A node of 0.5.0 has not forced an outbox's message on its way to a replicated queue. So after a
 * power loss and an upgrade it can lack a row that the replicas have.
 */
class ForgottenRowsTest {
    private final OwnerSteps lab = new OwnerSteps(1);

    @BeforeEach
    void create() {
        lab.at("a").create(QueueSpec.builder("q").replicas(3).maxDepth(3).build());
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private DeferredOperation row(int value) {
        return row(QueueMessage.of(value));
    }

    private DeferredOperation row(QueueMessage message) {
        Instant now = Instant.ofEpochMilli(lab.platform("c").clock().millis());
        return new DeferredOperations(Codecs.plain(), Clock.fixed(now, ZoneOffset.UTC))
                .send("q", message);
    }

    private Map<Ulid, MpregException> deliver(DeferredOperation... rows) {
        return lab.client("c").transactions().deliver(List.of(rows));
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

    @Test
    void twoRowsWithOneMessageIdAreTwoMessages() {
        QueueMessage named = QueueMessage.of(1).messageId(row(0).id());

        assertThat(deliver(row(named))).isEmpty();
        assertThat(deliver(row(named))).isEmpty();

        assertThat(lab.waiting("a", "q")).containsExactly(1, 1);
    }
}
