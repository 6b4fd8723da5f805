package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Only binary clients heard that their node stops. */
class LeavingOverJsonTest {
    @Test
    void aNodeTellsTheClientsThatAskAndWaitsForThem() {
        try (SessionNode node = new SessionNode()) {
            WireClient asking = node.connect();
            WireClient other = node.connect();
            asking.ok("hello", "features", List.of("leaving", "unknown"));
            other.ok("hello");

            CompletableFuture<Void> drained = node.sessions.drain();
            node.time.advance(Duration.ofSeconds(1));
            asking.ok("ping");
            assertThat(asking.pushes("node.leaving")).hasSize(1);
            assertThat(other.pushes("node.leaving")).isEmpty();
            assertThat(drained).isNotDone();

            asking.cut();
            node.time.advance(Duration.ofMillis(100));
            assertThat(drained).isDone();
        }
    }
}
