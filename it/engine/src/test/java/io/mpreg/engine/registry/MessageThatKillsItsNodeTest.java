package io.mpreg.engine.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Delivery;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One message kills the node at once, while slower ones of two queues are in flight. */
@Tag("slow")
class MessageThatKillsItsNodeTest {
    private static final int POISON = 2;
    private static final List<String> QUEUES = List.of("other", "q");

    private final RegistrySteps lab = new RegistrySteps(1).form("a", "b", "c");
    private final Set<Integer> finished = new HashSet<>();
    private boolean killed;

    @AfterEach
    void stop() {
        lab.close();
    }

    @ParameterizedTest
    @CsvSource({
        "1,false,AT_LEAST_ONCE",
        "3,false,AT_LEAST_ONCE",
        "1,true,AT_LEAST_ONCE",
        "3,true,AT_LEAST_ONCE",
        "1,false,BROADCAST"
    })
    void itEndsAsTheOnlyDeadLetter(int replicas, boolean stream, Guarantee guarantee) {
        for (String queue : QUEUES) {
            QueueSpec.Builder spec = QueueSpec.builder(queue).replicas(replicas).maxRetries(0);
            lab.at("a").create((stream ? spec.retainTime(Duration.ofDays(1)) : spec).build());
            lab.drain("a", queue, "readers");
        }
        for (int n = 0; n < 8; n++) {
            lab.send("a", n < 5 ? "q" : "other", QueueMessage.of(n).guarantee(guarantee));
        }

        int crashes = 0;
        while (crashes < 20 && isKilled()) {
            crashes++;
        }

        assertThat(crashes).isBetween(11, 12);
        assertThat(finished).containsExactlyInAnyOrder(0, 1, 3, 4, 5, 6, 7);
        assertThat(lab.at("b").deadLetters("q", 9))
                .singleElement()
                .asString()
                .contains("its node was lost");
        assertThat(lab.at("b").deadLetters("other", 9)).isEmpty();
    }

    /** Consumes at the owner of the poison's queue, and restarts it if it dies. */
    private boolean isKilled() {
        String node = lab.at("a").info("q").orElseThrow().leader().orElseThrow();
        killed = false;
        for (String queue : QUEUES) {
            lab.at(node)
                    .<Integer>consume(
                            ConsumerSpec.of(queue).group("readers"),
                            Integer.class,
                            delivery -> process(node, delivery));
        }
        for (int millis = 0; millis < 10_000 && !killed; millis++) {
            lab.pass(1);
        }
        if (killed) {
            lab.cutPower(node);
            lab.start(node).pass(6_000);
        }
        return killed;
    }

    private void process(String node, Delivery<Integer> delivery) {
        killed |= delivery.body() == POISON;
        lab.platform(node)
                .timers()
                .schedule(
                        Duration.ofMillis(500),
                        () -> {
                            finished.add(delivery.body());
                            delivery.ack();
                        });
    }
}
