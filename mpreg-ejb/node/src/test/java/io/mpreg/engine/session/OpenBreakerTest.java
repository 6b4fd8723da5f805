package io.mpreg.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An open circuit breaker refuses requests. */
class OpenBreakerTest {

    private final SessionNode node = new SessionNode();
    private final WireClient client = node.connect();

    private void fail(int times) {
        node.broken = true;
        for (int i = 0; i < times; i++) {
            assertThat(client.error("queue.list")).isEqualTo("MPREG-1500");
        }
        node.broken = false;
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i += 10) {
            node.time.advance(Duration.ofSeconds(10));
            client.session.pong();
            node.settle();
        }
    }

    @Test
    void refusesWithAdviceWhileItIsOpen() {
        fail(5);
        pass(10);
        Map<String, Object> refusal = client.reply("queue.list");
        assertThat(refusal).containsEntry("code", "MPREG-1429");
        assertThat(refusal.get("details").toString())
                .contains("retryAfterMs=50000", "breaker=OPEN");
        assertThat(client.error("publish", "topic", "t")).isEqualTo("MPREG-1429");
        assertThat(node.connect().ok("publish", "topic", "t")).containsKey("messageId");
    }

    @Test
    void letsThroughWhatEndsWorkThatWasBegun() {
        client.ok("subscribe", "subscription", "s", "patterns", List.of("t"));
        client.ok("queue.create", "queue", "q");
        client.ok("queue.consume", "queue", "q", "consumer", "c");
        client.ok("queue.send", "queue", "q", "payload", 1);
        Object delivery = client.push("delivery").get("delivery");
        fail(5);
        client.ok("ping");
        client.ok("queue.ack", "delivery", delivery);
        client.ok("queue.cancel", "consumer", "c");
        client.ok("unsubscribe", "subscription", "s");
        client.ok("monitor.health");
        assertThat(client.error("queue.list")).isEqualTo("MPREG-1429");
    }

    @Test
    void closesAfterProbesThatWentWellAndOpensAgainAfterOneThatDidNot() {
        fail(5);
        pass(60);
        fail(1);
        assertThat(client.error("queue.list")).isEqualTo("MPREG-1429");
        pass(60);
        client.ok("queue.list");
        client.ok("queue.list");
        client.ok("queue.list");
        fail(1);
        client.ok("queue.list");
    }

    @Test
    void mistakesOfTheClientNeverOpenIt() {
        for (int i = 0; i < 100; i++) {
            assertThat(client.error("queue.info", "queue", "none")).isEqualTo("MPREG-1404");
            assertThat(client.error("publish", "topic", "a..b")).isEqualTo("MPREG-1400");
        }
        client.ok("queue.list");
    }

    @Test
    void signsOfLifeProveNothing() {
        fail(4);
        client.ok("ping");
        fail(1);
        assertThat(client.error("queue.list")).isEqualTo("MPREG-1429");
        pass(60);
        client.ok("ping");
        client.ok("ping");
        client.ok("ping");
        fail(1);
        assertThat(client.error("queue.list")).isEqualTo("MPREG-1429");
    }
}
