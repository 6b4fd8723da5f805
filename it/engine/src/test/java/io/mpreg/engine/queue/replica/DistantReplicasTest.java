package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The round trips of replicated sends, counted on virtual time. */
class DistantReplicasTest {
    private static final long ROUND_TRIP_MS = 40;

    /**
     * Sends at a fixed rate, and returns the number of round trips that the slowest send has taken.
     */
    private static double slowest(ReplicaSteps lab, int sends, Duration gap) {
        QueueClient queues = lab.queues(lab.leader());
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < sends; i++) {
            long began = lab.network().time().nanos();
            var unused =
                    queues.sendAsync(QUEUE, QueueMessage.of("order " + i))
                            .thenRun(() -> waits.add(lab.network().time().nanos() - began));
            lab.advance(gap);
        }
        lab.until("all receipts", 10, () -> waits.size() == sends);
        return Collections.max(waits) / 1e6 / ROUND_TRIP_MS;
    }

    private static ReplicaSteps distant() {
        ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a", "b", "c");
        lab.network().distance(Duration.ofMillis(ROUND_TRIP_MS / 2));
        lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
        lab.awaitHealth();
        return lab;
    }

    @Test
    void aSendBehindOtherWritesTakesOneRoundTrip() {
        try (ReplicaSteps lab = distant()) {
            assertThat(slowest(lab, 2, Duration.ofMillis(1))).isBetween(1.0, 1.1);
            assertThat(slowest(lab, 1_000, Duration.ofNanos(500_000))).isBetween(1.0, 1.15);
        }
    }

    @Test
    void aDroppedRequestIsRepeatedWithoutWaitingForATimer() {
        try (ReplicaSteps lab = distant()) {

            lab.cutPower(lab.follower());
            lab.pass(5_000);
            AtomicInteger frames = new AtomicInteger();
            lab.dropRequests("order", () -> frames.incrementAndGet() == 50);

            assertThat(slowest(lab, 300, Duration.ofMillis(1))).isBetween(2.0, 3.5);
        }
    }
}
