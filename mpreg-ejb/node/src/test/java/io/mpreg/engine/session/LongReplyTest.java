package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.transport.LinkSettings;
import io.mpreg.engine.transport.OutboxSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Oversized replies become errors instead of exhausting the heap or ending the connection. */
class LongReplyTest {

    private static final String LONG = "x".repeat(400_000);

    private final MemoryBudget memory = new MemoryBudget(6_000_000, Runnable::run);

    private SessionNode node(long outboxBytes) {
        SessionSettings settings =
                new SessionSettings(
                        500_000,
                        2_000_000,
                        100,
                        Duration.ofSeconds(20),
                        3,
                        1000,
                        SessionSettings.defaults().registrations(),
                        16,
                        256 << 10,
                        new OutboxSettings(1000, outboxBytes, 64 << 10),
                        LinkSettings.defaults());
        SessionNode node = new SessionNode(settings, PubSubSettings.defaults(), memory);
        WireClient sender = node.connect();
        sender.ok("queue.create", "queue", "q");
        for (int i = 0; i < 10; i++) {
            sender.ok("queue.send", "queue", "q", "payload", LONG);
        }
        return node;
    }

    @Test
    void aReplyThatIsTooLongBecomesAnErrorThatSaysWhatToAskInstead() {
        WireClient client = node(64 << 20).connect();
        for (int i = 0; i < 10; i++) {
            client.ok("publish", "topic", "long." + i, "payload", LONG);
        }
        Map<String, Object> reply = client.reply("latest", "pattern", "long.*");
        assertThat(reply).containsEntry("code", "MPREG-1413");
        assertThat((String) reply.get("message")).contains("at most 2000000", "'limit'");
        assertThat(client.closeCode).isZero();
        assertThat((List<?>) client.ok("latest", "pattern", "long.*", "limit", 4).get("messages"))
                .hasSize(4);
    }

    @Test
    void whatWaitsForConnectionsIsBookedAndGivenBack() {
        SessionNode node = node(64 << 20);
        WireClient slow = node.connectSlow();
        slow.ask("ping");
        for (int i = 0; i < 3; i++) {
            slow.ask("queue.browse", "queue", "q", "limit", 4);
            node.settle();
        }
        assertThat(memory.usedByAccount().get("connections")).isBetween(4_500_000L, 5_000_000L);
        String refused = slow.ask("queue.browse", "queue", "q", "limit", 4);
        node.settle();
        slow.reads = true;
        while (slow.read()) {
            node.settle();
        }
        Map<String, Object> reply = slow.replyTo(refused);
        assertThat(reply).containsEntry("code", "MPREG-1413");
        assertThat(reply.get("details").toString()).doesNotContain("retryAfterMs");
        assertThat(slow.closeCode).isZero();
        assertThat(memory.used()).isZero();
        slow.ok("queue.browse", "queue", "q", "limit", 4);
    }

    @Test
    void whatAClosedConnectionLeavesIsGivenBack() {
        SessionNode node = node(64 << 20);
        WireClient slow = node.connectSlow();
        slow.ask("ping");
        slow.ask("queue.browse", "queue", "q", "limit", 4);
        node.settle();
        assertThat(memory.used()).isPositive();
        slow.cut();
        assertThat(memory.used()).isZero();
    }

    @Test
    void aReplyThatDoesNotFitBehindOthersIsNoReasonToCutTheConnection() {
        SessionNode node = node(2_500_000);
        WireClient slow = node.connectSlow();
        slow.ask("ping");
        slow.ask("queue.browse", "queue", "q", "limit", 4);
        String second = slow.ask("queue.browse", "queue", "q", "limit", 4);
        node.settle();
        assertThat(slow.closeCode).isZero();
        slow.reads = true;
        while (slow.read()) {
            node.settle();
        }
        assertThat(slow.replyTo(second)).containsEntry("code", "MPREG-1413");
    }
}
