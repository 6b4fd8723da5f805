package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.QueueSettings;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.QueueType;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Creating an existing queue with other settings did not report the differences. */
class QueueThatIsOtherwiseTest {

    @Test
    void theProtocolSaysWhatDiffers() {
        try (SessionNode node = new SessionNode()) {
            WireClient peer = node.connect();
            peer.ok("queue.create", "queue", "q", "maxDepth", 7, "ttlMs", 5_000);
            Map<String, Object> again =
                    peer.ok(
                            "queue.create",
                            "queue",
                            "q",
                            "type",
                            "PRIORITY",
                            "maxDepth",
                            9,
                            "ttlMs",
                            0,
                            "maxRetries",
                            3);
            assertThat(again)
                    .containsEntry("created", false)
                    .containsEntry(
                            "differs",
                            Map.of(
                                    "type",
                                    Map.of("has", "FIFO", "asked", "PRIORITY"),
                                    "maxDepth",
                                    Map.of("has", 7L, "asked", 9L),
                                    "ttlMs",
                                    Map.of("has", 5_000L, "asked", 0L)));
            assertThat(peer.ok("queue.create", "queue", "q", "maxDepth", 7))
                    .containsEntry("created", false)
                    .doesNotContainKey("differs");
        }
    }

    @Test
    void aSpecificationKnowsWhatDiffers() {
        try (QueueFixture node = QueueFixture.inOrder()) {
            node.client.create(QueueSpec.builder("q").type(QueueType.PRIORITY).build());
            QueueSettings has = node.client.info("q").orElseThrow().settings();
            assertThat(QueueSpec.named("q").differences(has)).isEmpty();
            QueueSpec other =
                    QueueSpec.builder("q").backoff(Duration.ZERO).singleActive(true).build();
            assertThat(other.differences(has)).containsOnlyKeys("backoff", "singleActive");
            assertThat(node.client.create(other)).isFalse();
        }
    }
}
