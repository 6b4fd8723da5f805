package io.mpreg.engine.queue.replica;

import static io.mpreg.engine.queue.replica.ReplicaSteps.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueStats;
import io.mpreg.engine.cluster.SeedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A fault that meets many entries in flight: replicas at a distance, a dense burst of sends, and
 * lost requests.
 */
@Tag("slow")
class PipelineSimulationTest {
    @Test
    void noConfirmedMessageIsLostRepeatedOrReordered() {
        SeedRun.all(
                "entries in flight",
                8,
                (seed, report) -> {
                    try (ReplicaSteps lab = new ReplicaSteps(seed, Map.of()).start("a", "b", "c")) {
                        lab.network().distance(Duration.ofMillis(3L + lab.random.nextInt(20)));
                        lab.queues("a").create(QueueSpec.builder(QUEUE).replicas(3).build());
                        List<Integer> confirmed = burst(lab);
                        lab.network().heal();
                        Stream.of("a", "b", "c")
                                .filter(id -> !lab.running().contains(id))
                                .forEach(lab::launch);
                        lab.awaitHealth();

                        List<Integer> stored = drain(lab);
                        assertThat(stored).containsAll(confirmed).doesNotHaveDuplicates();
                        assertThat(stored.stream().filter(confirmed::contains).toList()).isSorted();
                        report.count("confirmed", confirmed.size());
                        report.count("terms", lab.group().term());
                    }
                });
    }

    private static List<Integer> burst(ReplicaSteps lab) {
        Random random = lab.random;
        String leader = lab.leader();
        String follower = lab.follower();
        double loss = random.nextInt(3) * 0.03;
        lab.dropRequests("burst-", () -> random.nextDouble() < loss);
        List<Integer> confirmed = new ArrayList<>();
        int strike = 10 + random.nextInt(70);
        for (int i = 0; i < 100 && lab.running().contains(leader); i++) {
            int number = i;
            var unused =
                    lab.queues(leader)
                            .sendAsync(QUEUE, QueueMessage.of(i).header("mark", "burst-" + i))
                            .thenRun(() -> confirmed.add(number));
            lab.advance(Duration.ofNanos(random.nextInt(3_000_000)));
            if (i == strike) {

                switch (random.nextInt(6)) {
                    case 0 -> lab.cutPower(leader);
                    case 1 -> lab.cutPower(leader, follower);
                    case 2 -> lab.cutPower("a", "b", "c");
                    case 3 -> lab.network().isolate(leader);
                    case 4 -> lab.network().cutOneWay(follower, leader);
                    default -> lab.stop(leader);
                }
            }
        }
        lab.pass(random.nextInt(4_000));
        return confirmed;
    }

    private static List<Integer> drain(ReplicaSteps lab) {
        List<Integer> stored = new ArrayList<>();
        QueueClient queues = lab.queues(lab.leader());
        queues.consume(
                QUEUE,
                Integer.class,
                delivery -> {
                    stored.add(delivery.body());
                    var unused = delivery.ack();
                });
        lab.until(
                "an empty queue",
                60,
                () -> {
                    QueueStats stats = queues.info(QUEUE).orElseThrow().stats();
                    return stats.depth() + stats.inFlight() == 0;
                });
        return stored;
    }
}
