package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.pubsub.spi.PubSubSettings;
import io.mpreg.engine.session.spi.SessionSettings;
import io.mpreg.engine.transport.LinkSettings;
import io.mpreg.engine.transport.OutboxSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An oversized frame is refused, and the connection and its other requests continue. */
class FrameTooLongTest {

    private static final int MOST = 100_000;

    private final MemoryBudget memory = new MemoryBudget(1_000_000, Runnable::run);
    private final SessionNode node = new SessionNode(settings(), PubSubSettings.defaults(), memory);
    private final WireClient client = node.connect();

    private static SessionSettings settings() {
        return new SessionSettings(
                MOST / 2,
                MOST,
                100,
                Duration.ofSeconds(20),
                3,
                1000,
                SessionSettings.defaults().registrations(),
                16,
                256 << 10,
                OutboxSettings.defaults(),
                LinkSettings.defaults());
    }

    @Test
    void isAnsweredUnderTheIdOfItsRequestWhileTheConnectionGoesOn() {
        Map<String, Object> refusal =
                client.reply("publish", "topic", "t", "payload", "x".repeat(MOST));
        assertThat(refusal).containsEntry("code", "MPREG-1413");
        assertThat((String) refusal.get("message")).contains("at most 100000");
        client.ok("publish", "topic", "t", "payload", "x");
        assertThat(client.closeCode).isZero();
    }

    @Test
    void isAnsweredAlsoWhenOnlyItsBeginningWasKept() {
        byte[] beginning =
                "{\"op\":\"publish\",\"id\":\"7\",\"payload\":\"xxxx"
                        .getBytes(StandardCharsets.UTF_8);
        client.session.skipped(beginning, 10_000_000_000L);
        assertThat(client.replyTo("7")).containsEntry("code", "MPREG-1413");
        client.session.skipped("[1,2,3".getBytes(StandardCharsets.UTF_8), 10_000_000_000L);
        assertThat(client.push("error"))
                .containsEntry("code", "MPREG-1413")
                .doesNotContainKey("id");
        assertThat(client.closeCode).isZero();
    }

    @Test
    void whatIsNotWholeIsPartOfTheMemoryOfTheNode() {
        assertThat(client.session.reserve(900_000)).isTrue();
        assertThat(client.session.reserve(1_100_000)).isFalse();
        assertThat(memory.used()).isEqualTo(900_000);
        client.session.skipped("{\"id\":\"8\"".getBytes(StandardCharsets.UTF_8), MOST);
        assertThat(client.replyTo("8")).containsEntry("code", "MPREG-1429");
        client.cut();
        assertThat(memory.used()).isZero();
    }

    @Test
    void everydayDocumentsFit() {
        WireClient usual = new SessionNode().connect();
        usual.ok("publish", "topic", "t", "payload", "x".repeat(10_000_000));
    }
}
