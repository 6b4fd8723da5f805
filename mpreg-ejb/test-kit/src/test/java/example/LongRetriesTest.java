package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.LogLines;
import io.mpreg.api.Ulid;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The retries of annotated methods in the edition 0.5. */
@Tag("slow")
class LongRetriesTest {

    private static final String EDITION = "mpreg.client.compatibility";

    @ApplicationScoped
    public static class Failing {
        @MpregConsumer(queue = "plain")
        public void plain(int order) {
            throw new IllegalStateException("no");
        }

        @MpregConsumer(queue = "three", maxRetries = 3)
        public void three(int order) {
            throw new IllegalStateException("no");
        }

        @MpregSchedule(name = "report", every = "${every:2m}")
        public void report() {
            throw new IllegalStateException("no");
        }
    }

    @ParameterizedTest
    @CsvSource({"plain,'',20", "plain,3,4", "three,'',4"})
    void theProfileDevShortensThePausesAndAnAnnotationTheTries(
            String queue, String key, int tries) {
        try (TestNode node =
                TestNode.start(
                        Map.of(
                                EDITION,
                                "0.5",
                                "mp.config.profile",
                                "dev",
                                "mpreg.consumer.plain.max-retries",
                                key),
                        Failing.class)) {
            QueueClient queues = node.client().queues();
            queues.send(queue, 1);
            node.advance(Duration.ofSeconds(110));

            assertThat(node.takeFailures()).isNotEmpty();
            assertThat(queues.deadLetters(queue, 9))
                    .extracting(DeadLetter::attempts)
                    .containsExactly(tries);
            assertThat(queues.info(queue).orElseThrow().settings().backoff()).hasSeconds(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"120,7", "2,2"})
    void theTriesOfARunEndAtTheNextDueTime(long seconds, int tries) {
        try (TestNode node =
                TestNode.start(Map.of(EDITION, "0.5", "every", seconds + "s"), Failing.class)) {
            node.advance(Duration.ofSeconds(3 * seconds + 1));
            node.takeFailures();

            QueueClient queues = node.client().queues();
            assertThat(queues.deadLetters(MpregSchedule.QUEUES + "report", 9))
                    .hasSize(2)
                    .allSatisfy(
                            letter -> {
                                assertThat(letter.attempts()).isEqualTo(tries);
                                assertThat(letter.reason()).contains("next due time");
                                assertThat(
                                                queues.deadLetterException(
                                                        letter.queue(), letter.messageId()))
                                        .isPresent();
                            });
        }
    }

    @ParameterizedTest
    @CsvSource({"max-retries,3,4", "max-backoff,5m,20"})
    void aKeyOfTheNodeBeatsTheEditionWithTheValueOfEarlierOnes(
            String key, String value, int tries) {
        try (TestNode node =
                TestNode.start(
                        Map.of(EDITION, "0.5", "every", "1d", "mpreg.queue." + key, value),
                        Failing.class)) {
            node.client().queues().send("plain", 1);
            node.advance(Duration.ofMinutes(75));
            node.takeFailures();
            assertThat(node.client().queues().deadLetters("plain", 9))
                    .extracting(DeadLetter::attempts)
                    .containsExactly(tries);
        }
    }

    @ApplicationScoped
    public static class Persistent {
        @MpregConsumer(queue = "annotated", maxRetries = 25)
        public void annotated(int order) {
            throw new IllegalStateException("no");
        }

        @MpregConsumer(queue = "configured")
        public void configured(int order) {
            throw new IllegalStateException("no");
        }
    }

    @ParameterizedTest
    @CsvSource({"0.5, 1", "0.6, 0"})
    void moreRetriesThanTheDefaultDoNotEndEarlier(String edition, int dead) {
        try (TestNode node = TestNode.start(Map.of(EDITION, edition), Persistent.class)) {
            QueueClient queues = node.client().queues();
            queues.configure(QueueSpec.builder("configured").maxRetries(25).build());
            queues.send("annotated", 1);
            queues.send("configured", 1);

            node.advance(Duration.ofHours(2));

            node.takeFailures();
            assertThat(queues.deadLetters("annotated", 9)).hasSize(dead);
            assertThat(queues.deadLetters("configured", 9)).hasSize(dead);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, time to live", "true, retention"})
    void aFailingMessageThatReachesItsLimitLeavesItsErrorAndAnAlert(boolean stream, String limit) {
        try (TestNode node = TestNode.start(Map.of(EDITION, "0.5"));
                LogLines log = new LogLines("io.mpreg.engine.queue")) {
            QueueClient queues = node.client().queues();
            QueueSpec.Builder spec = QueueSpec.builder("q");
            Duration life = Duration.ofMinutes(2);
            queues.create((stream ? spec.retainTime(life) : spec.timeToLive(life)).build());
            queues.consume(
                    ConsumerSpec.of("q").group("g"),
                    Integer.class,
                    delivery -> delivery.nack(Refusal.requeue("no stock")));
            Ulid id = queues.send("q", 1).messageId();

            node.advance(Duration.ofMinutes(4));

            node.takeFailures();
            assertThat(log.with(id.toString()))
                    .anySatisfy(line -> assertThat(line).contains(limit, "no stock"));
            assertThat(node.client().monitor().alerts().items())
                    .anyMatch(alert -> alert.type().equals("expired_failing"));
            assertThat(queues.deadLetters("q", 9)).isEmpty();
        }
    }
}
