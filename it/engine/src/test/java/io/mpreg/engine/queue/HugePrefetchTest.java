package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.engine.session.SessionNode;
import io.mpreg.engine.session.WireClient;
import org.junit.jupiter.api.Test;

/** A prefetch of a billion was accepted without a limit. */
class HugePrefetchTest {

    @Test
    void thePrefetchHasALimitAndTheReplyTellsIt() {
        try (SessionNode node = new SessionNode()) {
            WireClient peer = node.connect();
            peer.ok("queue.create", "queue", "q");
            assertThat(peer.ok("queue.consume", "queue", "q", "prefetch", 1_000_000_000))
                    .containsEntry("prefetch", (long) ConsumerSpec.MAX_PREFETCH);
            assertThat(peer.ok("queue.consume", "queue", "q", "prefetch", 5))
                    .containsEntry("prefetch", 5L);
        }
    }

    @Test
    void theNodeHoldsToIt() {
        try (QueueFixture node = QueueFixture.inOrder()) {
            for (int i = 0; i <= ConsumerSpec.MAX_PREFETCH; i++) {
                node.client.send("q", i);
            }
            assertThat(node.consume(ConsumerSpec.of("q").prefetch(1_000_000_000)).got)
                    .hasSize(ConsumerSpec.MAX_PREFETCH);
        }
    }
}
