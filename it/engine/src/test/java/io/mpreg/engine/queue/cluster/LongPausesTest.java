package io.mpreg.engine.queue.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.Refusal;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class LongPausesTest {
    @ParameterizedTest
    @CsvSource({"0.5, 0", "0.6, 1"})
    void theEditionOfAConsumerSetsThePausesOfAQueueOnAnotherNode(String edition, int dead) {
        // The long pauses are the shorter ones here, so that the test is quick.
        try (OwnerSteps lab = new OwnerSteps(1, "mpreg.queue.long-backoff", "1ms")) {
            lab.at("a")
                    .create(
                            QueueSpec.builder("q")
                                    .backoff(Duration.ofMillis(1))
                                    .maxRetries(25)
                                    .build());
            lab.send("a", "q", 0, 1);
            lab.node("c")
                    .client(
                            "test",
                            Codecs.inEdition(
                                    new ApplicationCodec.Unbound(Codecs.plain()),
                                    Edition.of(edition)))
                    .queues()
                    .<Integer>consume(
                            ConsumerSpec.of("q"),
                            Integer.class,
                            one -> one.nack(Refusal.requeue("no")));

            lab.pass(2_000);

            assertThat(lab.at("a").deadLetters("q", 9)).hasSize(dead);
        }
    }
}
