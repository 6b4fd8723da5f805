package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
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
    void aSendDoesNotWaitForAnAcknowledgementOnAShortLink() {
        try (ReplicaSteps lab = new ReplicaSteps(1, Map.of()).start("a", "b", "c")) {
            lab.network().distance(Duration.ofMillis(1));
            lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
            lab.awaitHealth();
            QueueClient queues = lab.queues(lab.leader());
            List<Delivery<String>> got = new ArrayList<>();
            queues.<String>consume(ConsumerSpec.of(QUEUE), String.class, got::add);
            nanosOfSend(lab, queues);
            lab.pass(50);

            var acknowledged = got.get(0).ack();
            lab.advance(Duration.ofNanos(100_000));
            assertThat(acknowledged.toCompletableFuture()).isNotDone();
            // With the jitter of the network, one round trip takes 2.2 to 4 ms.
            assertThat(nanosOfSend(lab, queues)).isLessThan(4_100_000);
        }
    }

    private static long nanosOfSend(ReplicaSteps lab, QueueClient queues) {
        long began = lab.network().time().nanos();
        return lab.await(
                queues.sendAsync(QUEUE, QueueMessage.of("order"))
                        .thenApply(receipt -> lab.network().time().nanos() - began));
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
