package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A time to live of 0 meant no expiry in the configuration but was an error elsewhere. */
class NoLifetimeIsNoEndTest {

    private final QueueFixture node = QueueFixture.inOrder();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aMessageWithoutALifetimeOutlivesThatOfItsQueue() {
        node.client.create(QueueSpec.builder("q").timeToLive(Duration.ofSeconds(5)).build());
        node.client.send("q", QueueMessage.of("stays").timeToLive(Duration.ZERO));
        node.client.send("q", "goes");
        node.advance(Duration.ofSeconds(6));
        assertThat(node.consume("q").texts()).containsExactly("\"stays\"");
    }

    @Test
    void aQueueWithoutALifetimeHasNone() {
        node.client.create(QueueSpec.builder("q").timeToLive(Duration.ZERO).build());
        assertThat(node.client.info("q").orElseThrow().settings().timeToLive()).isEmpty();
    }

    @Test
    void lessThanAMillisecondIsNoLifetime() {
        assertThatThrownBy(
                        () ->
                                node.client.send(
                                        "q", QueueMessage.of("m").timeToLive(Duration.ofNanos(9))))
                .hasMessageContaining("ttlMs");
    }
}
