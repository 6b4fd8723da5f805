package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.engine.node.ThreadedNode;
import io.mpreg.engine.queue.QueueFixture.Deliveries;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** "For ever" wrapped around to the past: messages were lost, and others waited for a day. */
class TimesWithoutEndInQueuesTest {

    private final QueueFixture node = QueueFixture.inOrder();

    static List<Duration> forEver() {
        return List.of(Duration.ofMillis(Long.MAX_VALUE), ChronoUnit.FOREVER.getDuration());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @MethodSource("forEver")
    void aMessageThatLivesForEverStays(Duration forEver) {
        node.client.send("q", QueueMessage.of("stays").timeToLive(forEver));
        node.client.send("q", QueueMessage.of("late").delay(Duration.ofSeconds(1)));
        node.advance(Duration.ofSeconds(2));
        assertThat(node.consume("q").texts()).containsExactly("\"stays\"", "\"late\"");
    }

    @ParameterizedTest
    @MethodSource("forEver")
    void aMessageThatWaitsForEverHoldsUpNoOther(Duration forEver) {
        node.client.send("q", QueueMessage.of("never").delay(forEver));
        node.client.send("q", QueueMessage.of("never").deliverAt(Instant.MAX));
        node.client.send("q", QueueMessage.of("late").delay(Duration.ofSeconds(1)));
        Deliveries inbox = node.consume("q");
        assertThat(inbox.got).isEmpty();
        node.advance(Duration.ofSeconds(1));
        assertThat(inbox.texts()).containsExactly("\"late\"");
        assertThat(node.stats("q").depth()).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("forEver")
    void everySettingOfAQueueMayHaveNoEnd(Duration forEver) {
        node.client.create(
                QueueSpec.builder("q")
                        .ackTimeout(forEver)
                        .timeToLive(forEver)
                        .dedupe(Dedupe.ID)
                        .dedupeWindow(forEver)
                        .maxRetries(0)
                        .build());
        node.client.send("q", QueueMessage.of("m").dedupeId("d"));
        Deliveries inbox = node.consume(ConsumerSpec.of("q").prefetch(1));
        node.advance(Duration.ofMinutes(10));
        assertThat(node.client.send("q", QueueMessage.of("m").dedupeId("d")).duplicate()).isTrue();
        assertThat(node.stats("q").inFlight()).isEqualTo(1);
        inbox.last().extend(forEver);
        node.advance(Duration.ofMinutes(10));
        inbox.last().nack("refused");
        node.runAll();
        assertThat(node.client.redrive("q", RedriveSpec.all())).isEqualTo(1);
        node.runAll();
        assertThat(inbox.texts()).containsExactly("\"m\"", "\"m\"");
    }

    @ParameterizedTest
    @MethodSource("forEver")
    void aRemoteClientSaysSoToo(Duration forEver, @TempDir Path data) throws Exception {
        try (ThreadedNode bridge = ThreadedNode.withClients(data)) {
            QueueClient remote = bridge.bridged.queues();
            remote.create(QueueSpec.builder("q").timeToLive(forEver).ackTimeout(forEver).build());
            remote.send("q", QueueMessage.of("m").timeToLive(forEver));
            CompletableFuture<Boolean> extended = new CompletableFuture<>();
            remote.consume(
                    "q",
                    String.class,
                    delivery -> delivery.extend(forEver).thenAccept(extended::complete));
            assertThat(extended.get(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("forEver")
    void aQueueMayDelayForEver(Duration forEver) {
        node.client.create(QueueSpec.builder("q").delay(forEver).backoff(forEver).build());
        node.client.send("q", QueueMessage.of("never"));
        node.client.send("q", QueueMessage.of("late").delay(Duration.ofSeconds(1)));
        Deliveries inbox = node.consume("q");
        node.advance(Duration.ofSeconds(1));
        assertThat(inbox.texts()).containsExactly("\"late\"");
        inbox.last().nack("not yet");
        node.advance(Duration.ofMinutes(10));
        assertThat(inbox.got).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("forEver")
    void aBroadcastThatLivesForEverWaitsForThoseWhoAreAway(Duration forEver) {
        Deliveries inbox = node.consume(ConsumerSpec.of("q").id("a"));
        node.client.send(
                "q", QueueMessage.of("all").guarantee(Guarantee.BROADCAST).timeToLive(forEver));
        node.runAll();
        assertThat(inbox.texts()).containsExactly("\"all\"");
    }
}
