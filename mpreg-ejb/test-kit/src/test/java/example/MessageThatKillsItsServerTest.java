package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.MpregBatch;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.test.ClusterNode;
import io.mpreg.test.TestCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One message kills each server that gets it, with or without its queue. */
@Tag("slow")
class MessageThatKillsItsServerTest {
    private static volatile int culprit;
    private static final Set<Integer> DONE = ConcurrentHashMap.newKeySet();

    @Singleton
    public static class Work {
        volatile boolean dying;

        @MpregConsumer(queue = "batches")
        @MpregBatch(500)
        public void all(List<Integer> numbers) throws InterruptedException {
            if (numbers.contains(culprit)) {
                dying = true;
                new CountDownLatch(1).await();
            }
            DONE.addAll(numbers);
        }

        @MpregConsumer(queue = "singles", concurrency = 4)
        public void one(int number) throws InterruptedException {
            all(List.of(number));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "batches, 3, 30, 1",
        "batches, 1, 300, 1",
        "batches, 3, 300, 20",
        "singles, 3, 30, 20"
    })
    void itIsADeadLetterAfterElevenKillsThatCount(
            String queue, int nodes, int messages, int secondsDown) {
        culprit = messages - 13;
        DONE.clear();
        Map<String, String> keys =
                Map.of("mpreg.client.compatibility", "0.5", "mpreg.queue.replicas", "auto");
        try (TestCluster cluster = TestCluster.start(nodes, keys, Work.class)) {
            cluster.advance(Duration.ofSeconds(10));
            cluster.client().queues().pause(queue);
            IntStream.range(0, messages)
                    .forEach(number -> cluster.client().queues().send(queue, number));
            cluster.client().queues().resume(queue);
            int kills = 0;
            for (int quiet = 0; quiet < 40 && kills < 40; quiet++) {
                cluster.advance(Duration.ofMillis(500));
                for (ClusterNode node : cluster.nodes()) {
                    if (node.bean(Work.class).dying) {
                        node.kill();
                        cluster.advance(Duration.ofSeconds(secondsDown));
                        node.restart();
                        kills++;
                        quiet = 0;
                    }
                }
            }
            cluster.takeFailures();

            List<DeadLetter> dead = cluster.client().queues().deadLetters(queue, 30);
            assertThat(dead)
                    .map(letter -> letter.payload().text())
                    .containsExactly(String.valueOf(culprit));
            assertThat(DONE).hasSize(messages - 1);
            assertThat(kills).as("with the first crash of the queue's own node").isBetween(11, 12);
        }
    }
}
