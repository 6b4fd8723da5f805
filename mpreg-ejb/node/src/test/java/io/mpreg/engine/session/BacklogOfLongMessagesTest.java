package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A consumer that met a backlog of long messages was cut off for being too slow. */
class BacklogOfLongMessagesTest {

    private static final String LONG = "m".repeat(1_000_000);
    private static final int MESSAGES = 70;

    @Test
    void aConsumerGetsThemAsFastAsItsConnectionTakesThem() {
        try (SessionNode node = new SessionNode()) {
            WireClient sender = node.connect();
            for (int i = 0; i < MESSAGES; i++) {
                sender.ok("queue.send", "queue", "q", "payload", i + LONG);
            }
            WireClient slow = node.connectSlow();
            slow.ask("queue.consume", "queue", "q", "prefetch", MESSAGES);
            node.settle();
            assertThat(slow.closeCode).isZero();
            slow.reads = true;
            while (slow.read()) {
                node.settle();
            }
            List<Map<String, Object>> got = slow.pushes("delivery");
            assertThat(got).hasSize(MESSAGES);
            for (int i = 0; i < MESSAGES; i++) {
                assertThat(Objects.toString(got.get(i).get("payload"))).startsWith(i + "m");
            }
            Object first = got.get(0).get("delivery");
            assertThat(slow.ok("queue.ack", "delivery", first)).containsEntry("acknowledged", 1L);
            slow.ok("queue.cancel", "consumer", got.get(0).get("consumer"));
        }
    }

    @Test
    void whatACancelledConsumerWasNotSentIsForOthers() {
        try (SessionNode node = new SessionNode()) {
            WireClient sender = node.connect();
            for (int i = 0; i < 9; i++) {
                sender.ok("queue.send", "queue", "q", "payload", i + LONG);
            }
            WireClient slow = node.connectSlow();
            slow.ask("queue.consume", "queue", "q", "consumer", "k");
            node.settle();
            slow.ask("queue.cancel", "consumer", "k");
            node.settle();
            slow.reads = true;
            while (slow.read()) {
                node.settle();
            }
            int sent = slow.pushes("delivery").size();
            sender.ok("queue.consume", "queue", "q");
            assertThat(sender.pushes("delivery")).hasSize(9 - sent);
        }
    }
}
